-- name: remove_events
DELETE FROM events WHERE head = :head;

-- name: remove_metas
DELETE FROM metas WHERE head = :head;

-- name: remove_blobs
DELETE FROM blobs WHERE head = :head;

-- name: remove_reports
DELETE FROM reports WHERE head = :head;

-- name: remove_inbox
DELETE FROM inbox WHERE head = :head;

-- name: remove_grants
DELETE FROM grants WHERE head = :head;

-- name: remove_refusals
DELETE FROM refusals WHERE head = :head;

-- name: remove_pins
DELETE FROM pins WHERE head = :head;

-- name: remove_edges
DELETE FROM edges WHERE parent_head = :head AND parent_incarnation = :parent_incarnation;

-- name: forget_tombstones
-- a limited number at a time
DELETE FROM heads WHERE head IN (
    SELECT head FROM heads WHERE status = 'deleted' AND status_at < :before ORDER BY status_at LIMIT :limit
);
