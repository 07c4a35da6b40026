-- Pins, which keep an execution from being deleted.

-- name: pins
SELECT * FROM own.pins WHERE head = :head ORDER BY owner;

-- name: pins_of (postgres)
SELECT * FROM own.pins WHERE head = ANY (:heads::bigint[]) ORDER BY head, owner;

-- name: write_pin (sqlite)
INSERT INTO pins (
    head, owner, reason, expiry
) VALUES (
    :head, :owner, :reason, :expiry
)
ON CONFLICT (head, owner) DO UPDATE SET
    reason = excluded.reason, expiry = excluded.expiry;

-- name: remove_pin (sqlite)
DELETE FROM pins WHERE head = :head AND owner = :owner;
