-- The fence. Every function that writes for an owner calls it, with the head locked. `authorize` in the kernel has the
-- same rule, and gives the reason for a refusal.

-- Return true if a credential is that of the head's current grant, from this epoch, and its lease hasn't expired.
-- Postgres inlines it, as long as it has no SET clause and gets the epoch and the time as arguments.
-- IS TRUE keeps Postgres from looking for the head in the indexes of these columns (H56).
CREATE OR REPLACE FUNCTION event_store.holds_grant(
    h event_store.heads, incarnation bigint, token bigint, grant_hash text, epoch bigint, now bigint
) RETURNS boolean
LANGUAGE sql IMMUTABLE AS $$
    SELECT (
        h.incarnation = incarnation AND h.token = token AND h.grant_hash = grant_hash
        AND h.token >= epoch << 32 AND h.lease_until > now
    ) IS TRUE
$$;
