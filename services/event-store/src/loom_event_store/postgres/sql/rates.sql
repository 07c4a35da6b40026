-- name: make_permits
SELECT * FROM own.request_permits_v1(:calls);

-- name: lock_rate
-- waits for a transaction that decides about this key
SELECT pg_advisory_xact_lock(own.rate_lock(:namespace, :rate, :key));

-- name: held_heads
SELECT * FROM own.heads WHERE status = 'parked' AND waits @? '$[*].id ? (@ starts with "~rate ")'
   AND namespace BETWEEN :first AND :last
 ORDER BY namespace DESC, wake_at DESC, head DESC LIMIT :limit;
