-- The history of ownership: grants and refusals.

-- name: grants
SELECT * FROM own.grants WHERE head = :head ORDER BY token;

-- name: refusals (postgres)
-- the latest refusal last
SELECT * FROM own.refusals WHERE head = :head ORDER BY refusal;

-- name: refusals (sqlite)
-- the latest refusal last
SELECT * FROM refusals WHERE head = :head ORDER BY rowid;

-- name: write_refusal (postgres)
-- adds :count to the row of this head, token and surface, and makes it the newest
INSERT INTO own.refusals AS there (head, token, surface, code, current_token, count, first_at, last_at)
VALUES (:head, :token, :surface, :code, :current_token, :count, :first_at, :last_at)
ON CONFLICT (head, token, surface) DO UPDATE SET
    refusal = excluded.refusal, code = excluded.code, current_token = excluded.current_token,
    count = there.count + excluded.count, last_at = excluded.last_at;

-- name: write_refusal (sqlite)
-- adds :count to the row of this head, token and surface, and makes it the newest
INSERT OR REPLACE INTO refusals (head, token, surface, code, current_token, count, first_at, last_at)
SELECT :head, :token, :surface, :code, :current_token, :count + coalesce(max(count), 0), coalesce(min(first_at), :first_at),
       :last_at
  FROM refusals WHERE head = :head AND token = :token AND surface = :surface;

-- name: trim_refusals (postgres)
-- keeps the newest :kept rows of this head
DELETE FROM own.refusals
 WHERE head = :head
   AND refusal <= (SELECT refusal FROM own.refusals WHERE head = :head ORDER BY refusal DESC LIMIT 1 OFFSET :kept);

-- name: trim_refusals (sqlite)
-- keeps the newest :kept rows of this head
DELETE FROM refusals
 WHERE head = :head
   AND rowid <= (SELECT rowid FROM refusals WHERE head = :head ORDER BY rowid DESC LIMIT 1 OFFSET :kept);

-- name: write_grant (sqlite)
INSERT INTO grants (
    head, token, rule, owner, at
) VALUES (
    :head, :token, :rule, :owner, :at
)
ON CONFLICT (head, token) DO UPDATE SET
    rule = excluded.rule, owner = excluded.owner, at = excluded.at;

-- name: trim_grants (sqlite)
-- keeps the newest :kept rows of this head
DELETE FROM grants
 WHERE head = :head
   AND token <= (SELECT token FROM grants WHERE head = :head ORDER BY token DESC LIMIT 1 OFFSET :kept);
