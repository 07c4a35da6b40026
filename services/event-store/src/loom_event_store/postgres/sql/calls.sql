-- The functions that make calls. `:calls` is an array of the function's type, and each row has its call's `item`.

-- name: make_starts
SELECT * FROM own.start_v4(:calls);

-- name: make_children
SELECT * FROM own.start_children_v3(:calls);

-- name: make_claims
SELECT item, (claimed).* FROM own.claim_v2(:calls);

-- name: make_acquisitions
SELECT item, (claimed).* FROM own.acquire_if_parked_v2(:calls);

-- name: make_renewals
SELECT * FROM own.renew_v2(:calls);

-- name: make_releases
SELECT * FROM own.release_v2(:calls);

-- name: make_appends
SELECT * FROM own.append_v4(:calls);

-- name: make_consumptions
SELECT * FROM own.consume_v1(:calls);

-- name: make_parks
SELECT * FROM own.park_v2(:calls);

-- name: make_resumes
SELECT * FROM own.resume_v2(:calls);

-- name: make_sends
SELECT * FROM own.send_v3(:calls);
