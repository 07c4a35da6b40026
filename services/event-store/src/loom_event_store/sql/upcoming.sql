-- Work that waits for its time. The filters :workflow and :id_prefix are null or a value. A page begins after the time
-- :after_at and the row :after_head. No statement locks a row.

-- name: delayed_heads (postgres)
-- No index has the delayed starts by their time, so this reads all those of the namespace, through `heads_delayed`.
-- Only the times are sorted, and not the whole rows.
SELECT heads.* FROM (
    SELECT head FROM own.heads
     WHERE namespace = :namespace AND status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL
       AND lease_ms IS NULL AND not_before > :now AND (not_before, head) > (:after_at::bigint, :after_head::bigint)
       AND (:workflow::text IS NULL OR workflow IN (:workflow, :step_workflow))
       AND (:id_prefix::text IS NULL OR starts_with(execution_id, :id_prefix))
     ORDER BY not_before, head LIMIT :limit
) AS found JOIN own.heads AS heads USING (head)
 ORDER BY not_before, head;

-- name: delayed_heads (sqlite)
-- SQLite has no index of delayed starts, so this reads all executions of the namespace that aren't parked or ended.
SELECT * FROM heads WHERE head IN (
    SELECT head FROM heads INDEXED BY heads_runnable
     WHERE namespace = :namespace AND status IN ('pending', 'running') AND queue IS NOT NULL
       AND lease_ms IS NULL AND not_before > :now AND (not_before, head) > (:after_at, :after_head)
       AND (:workflow IS NULL OR workflow IN (:workflow, :step_workflow))
       AND (:id_prefix IS NULL OR substr(execution_id, 1, length(:id_prefix)) = :id_prefix)
     ORDER BY not_before, head LIMIT :limit
) ORDER BY not_before, head;

-- name: heads_with_timers (postgres)
-- The limit counts after the filters. Otherwise the sleeps of another namespace would hide this one's retries.
SELECT * FROM own.heads
 WHERE status = 'parked' AND wake_at IS NOT NULL AND (wake_at, head) > (:after_at::bigint, :after_head::bigint)
   AND namespace = :namespace AND (:workflow::text IS NULL OR workflow IN (:workflow, :step_workflow))
   AND (:id_prefix::text IS NULL OR starts_with(execution_id, :id_prefix))
 ORDER BY wake_at, head LIMIT :limit;

-- name: heads_with_timers (sqlite)
SELECT * FROM heads INDEXED BY heads_overdue
 WHERE status = 'parked' AND wake_at IS NOT NULL AND (wake_at, head) > (:after_at, :after_head)
   AND namespace = :namespace AND (:workflow IS NULL OR workflow IN (:workflow, :step_workflow))
   AND (:id_prefix IS NULL OR substr(execution_id, 1, length(:id_prefix)) = :id_prefix)
 ORDER BY wake_at, head LIMIT :limit;

-- name: last_retries (postgres)
-- :searches is a JSON array of [head, after_seq, text]
SELECT found.* FROM jsonb_array_elements(:searches::jsonb) AS given (search) CROSS JOIN LATERAL (
    SELECT * FROM own.events
     WHERE head = (search ->> 0)::bigint AND seq > (search ->> 1)::bigint
       AND kind = 'STEP_RETRIED' AND strpos(payload, search ->> 2) > 0
     ORDER BY seq DESC LIMIT 1
) AS found;

-- name: last_retries (sqlite)
-- :searches is a JSON array of [head, after_seq, text]
SELECT events.* FROM json_each(:searches) AS given CROSS JOIN events
    ON events.head = json_extract(given.value, '$[0]') AND events.seq = (
    SELECT seq FROM events
     WHERE head = json_extract(given.value, '$[0]') AND seq > json_extract(given.value, '$[1]')
       AND kind = 'STEP_RETRIED' AND instr(payload, json_extract(given.value, '$[2]')) > 0
     ORDER BY seq DESC LIMIT 1
);
