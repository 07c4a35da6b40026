-- The starts of runs, which have their inputs. Only a head with an `inbox_mark` may be debounced. All its starts precede
-- its first step or park, so the rest of its log isn't read.

-- name: last_starts (postgres)
-- the first start, and as many after it as fit into a page; reads no other payloads, and only :chars of these
SELECT substr(payload, 1, :chars::integer) FROM (
    SELECT *, sum(size) OVER (ORDER BY head DESC) AS bytes FROM (
        SELECT heads.head, coalesce(start.payload, '') AS payload,
               least(coalesce(octet_length(start.payload), 0), 4 * :chars::bigint) AS size
          FROM own.heads AS heads LEFT JOIN LATERAL (
            SELECT payload FROM own.events
             WHERE head = heads.head AND kind IN ('EXECUTION_STARTED', 'EXECUTION_DEBOUNCED')
               AND seq <= CASE WHEN heads.inbox_mark IS NULL THEN 1 ELSE coalesce((
                   SELECT seq FROM own.events
                    WHERE head = heads.head AND kind IN ('STEP_STARTED', 'EXECUTION_SUSPENDED') ORDER BY seq LIMIT 1
               ), heads.last_seq) END
             ORDER BY seq DESC LIMIT 1
          ) AS start ON true
         WHERE heads.head = ANY (:heads::bigint[])
    ) AS starts
) AS page
 WHERE bytes <= :page_bytes OR bytes = size ORDER BY head DESC;

-- name: last_starts (sqlite)
SELECT coalesce((
    SELECT substr(payload, 1, :chars) FROM events
     WHERE head = heads.head AND kind IN ('EXECUTION_STARTED', 'EXECUTION_DEBOUNCED')
       AND seq <= CASE WHEN heads.inbox_mark IS NULL THEN 1 ELSE coalesce((
           SELECT seq FROM events
            WHERE head = heads.head AND kind IN ('STEP_STARTED', 'EXECUTION_SUSPENDED') ORDER BY seq LIMIT 1
       ), heads.last_seq) END
     ORDER BY seq DESC LIMIT 1
), '') FROM heads WHERE head IN (SELECT value FROM json_each(:heads)) ORDER BY head DESC;
