-- name: runnable
-- plain executions of one workflow without an owner, after (:at, :head) and up to :latest, either with a delay or without one
SELECT * FROM heads
 WHERE namespace = :namespace AND queue = :queue AND workflow = :workflow AND code_version = :code_version
   AND (quarantined_at IS NOT NULL) = :quarantined
   AND (not_before IS NOT NULL) = :delayed AND ifnull(not_before, created_at) <= :latest
   AND (ifnull(not_before, created_at), head) > (:at, :head)
   AND status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL
   AND "group" IS NULL AND priority IS NULL
   AND unfenced = 0 AND unknown_tail = 0 AND (:replay IS NULL OR replay <= :replay)
 ORDER BY ifnull(not_before, created_at), head LIMIT :limit;

-- name: lost
-- executions whose owner's lease has expired or is from an older epoch
SELECT * FROM heads
 WHERE namespace = :namespace AND queue = :queue AND status = 'running' AND queue IS NOT NULL
   AND grant_hash IS NOT NULL AND (lease_until <= :now OR token < :least_token)
 ORDER BY head LIMIT :limit;

-- name: held
-- the executions that the same poll claimed before and still owns
SELECT * FROM heads WHERE grant_hash = :grant_hash AND lease_until > :now ORDER BY head;

-- name: executions
-- newest first; :statuses and :states are null or JSON arrays, :tags is one, every other filter null or a value
SELECT * FROM heads
 WHERE namespace = :namespace AND head < :before
   AND (:statuses IS NULL OR status IN (SELECT value FROM json_each(:statuses)))
   AND (:workflow IS NULL OR workflow = :workflow)
   AND (rerun_as IS NULL OR :statuses IS NULL OR :id_prefix IS NOT NULL)
   AND (:id_prefix IS NULL OR substr(execution_id, 1, length(:id_prefix)) = :id_prefix)
   AND (:ended_before IS NULL
        OR ended_at < :ended_before AND status IN ('completed', 'failed', 'cancelled', 'continued'))
   AND (NOT :by_meta OR EXISTS (
        SELECT 1 FROM metas
         WHERE metas.head = heads.head AND (:name IS NULL OR name = :name)
           AND NOT EXISTS (SELECT value FROM json_each(:tags) EXCEPT SELECT value FROM json_each(metas.tags))
           AND (:states IS NULL OR state IN (SELECT value FROM json_each(:states)))))
 ORDER BY head DESC LIMIT :limit;

-- name: greatest_head
SELECT coalesce(max(head), 0) FROM heads;

-- name: move_head
-- for changes that concern no index, such as an append or a renewal; it writes fewer pages than `write_head`.
-- Every column is either set or compared, so that no change is lost.
UPDATE heads SET
    token = :token, owner = :owner, lease_until = :lease_until, last_seq = :last_seq, last_position = :last_position,
    claims_without_progress = :claims_without_progress, failures = :failures, failure = :failure, archived_seq = :archived_seq,
    log_bytes = :log_bytes, lease_ms = :lease_ms, delay_ms = :delay_ms
 WHERE head = :head AND namespace IS :namespace AND execution_id IS :execution_id AND incarnation IS :incarnation
   AND chain IS :chain AND link IS :link AND unfenced IS :unfenced AND grant_hash IS :grant_hash
   AND status IS :status AND park_seq IS :park_seq AND waits IS :waits AND wake_at IS :wake_at
   AND unknown_tail IS :unknown_tail AND workflow IS :workflow AND code_version IS :code_version AND queue IS :queue
   AND deadline_at IS :deadline_at AND parent_head IS :parent_head AND parent_incarnation IS :parent_incarnation
   AND parent_key IS :parent_key AND root IS :root AND cancel_requested_at IS :cancel_requested_at
   AND cancel_seq IS :cancel_seq AND cancel_deadline IS :cancel_deadline AND created_at IS :created_at
   AND status_at IS :status_at AND ended_at IS :ended_at AND final_status IS :final_status AND result_digest IS :result_digest
   AND postponed_until IS :postponed_until AND deletion IS :deletion AND rerun_of IS :rerun_of AND rerun_as IS :rerun_as
   AND traceparent IS :traceparent AND replay IS :replay AND rules IS :rules AND subject IS :subject AND note IS :note
   AND not_before IS :not_before AND quarantined_at IS :quarantined_at AND "group" IS :group AND priority IS :priority
   AND shares_slot IS :shares_slot;

-- name: write_head
INSERT INTO heads (
    head, namespace, execution_id, incarnation, chain, link, unfenced, token, grant_hash, owner, lease_until,
    status, last_seq, last_position, park_seq, waits, wake_at, unknown_tail, workflow, code_version, queue,
    not_before, deadline_at, parent_head, parent_incarnation, parent_key, root, cancel_requested_at, cancel_seq,
    cancel_deadline, claims_without_progress, postponed_until, deletion, rerun_of, rerun_as,
    archived_seq, log_bytes, created_at, status_at, ended_at, final_status,
    result_digest, traceparent, replay, note, failures, failure, quarantined_at, lease_ms,
    delay_ms, rules, subject, "group", priority, shares_slot
) VALUES (
    :head, :namespace, :execution_id, :incarnation, :chain, :link, :unfenced, :token, :grant_hash, :owner,
    :lease_until, :status, :last_seq, :last_position, :park_seq, :waits, :wake_at, :unknown_tail, :workflow,
    :code_version, :queue, :not_before, :deadline_at, :parent_head, :parent_incarnation, :parent_key, :root,
    :cancel_requested_at, :cancel_seq, :cancel_deadline, :claims_without_progress, :postponed_until, :deletion,
    :rerun_of, :rerun_as,
    :archived_seq, :log_bytes, :created_at,
    :status_at, :ended_at, :final_status, :result_digest, :traceparent, :replay, :note, :failures, :failure, :quarantined_at,
    :lease_ms, :delay_ms, :rules, :subject, :group, :priority, :shares_slot
)
ON CONFLICT (head) DO UPDATE SET
    namespace = excluded.namespace, execution_id = excluded.execution_id, incarnation = excluded.incarnation,
    chain = excluded.chain, link = excluded.link, unfenced = excluded.unfenced, token = excluded.token,
    grant_hash = excluded.grant_hash, owner = excluded.owner, lease_until = excluded.lease_until,
    status = excluded.status, last_seq = excluded.last_seq, last_position = excluded.last_position,
    park_seq = excluded.park_seq, waits = excluded.waits, wake_at = excluded.wake_at,
    unknown_tail = excluded.unknown_tail, workflow = excluded.workflow, code_version = excluded.code_version,
    queue = excluded.queue, not_before = excluded.not_before, deadline_at = excluded.deadline_at,
    parent_head = excluded.parent_head, parent_incarnation = excluded.parent_incarnation,
    parent_key = excluded.parent_key, root = excluded.root, cancel_requested_at = excluded.cancel_requested_at,
    cancel_seq = excluded.cancel_seq, cancel_deadline = excluded.cancel_deadline,
    claims_without_progress = excluded.claims_without_progress, archived_seq = excluded.archived_seq,
    log_bytes = excluded.log_bytes, created_at = excluded.created_at, status_at = excluded.status_at,
    ended_at = excluded.ended_at, final_status = excluded.final_status, result_digest = excluded.result_digest,
    postponed_until = excluded.postponed_until, deletion = excluded.deletion,
    rerun_of = excluded.rerun_of, rerun_as = excluded.rerun_as,
    traceparent = excluded.traceparent, replay = excluded.replay, note = excluded.note,
    failures = excluded.failures, failure = excluded.failure, quarantined_at = excluded.quarantined_at,
    lease_ms = excluded.lease_ms, delay_ms = excluded.delay_ms, rules = excluded.rules, subject = excluded.subject,
    "group" = excluded."group", priority = excluded.priority, shares_slot = excluded.shares_slot;

-- name: head_named
SELECT * FROM own.heads WHERE namespace = :namespace AND execution_id = :execution_id;
