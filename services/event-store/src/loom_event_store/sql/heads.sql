-- Heads, the rows with the current state of each execution.

-- name: head_of
SELECT * FROM own.heads WHERE incarnation = :incarnation;

-- name: shorten_lock_waits (postgres)
-- until the end of the transaction
SELECT set_config('lock_timeout', '20ms', true);

-- name: lock_heads (postgres)
-- locks in order of `head`: waits for transactions that write these heads, then returns the rows as they left them
SELECT * FROM own.heads
 WHERE (namespace, execution_id) IN (SELECT * FROM unnest(:namespaces::text[], :ids::text[]))
 ORDER BY head
   FOR UPDATE;

-- name: count_heads (postgres)
-- doesn't wait for locks
SELECT count(*) FROM own.heads
 WHERE (namespace, execution_id) IN (SELECT * FROM unnest(:namespaces::text[], :ids::text[]));

-- name: heads_of (postgres)
SELECT * FROM own.heads WHERE incarnation = ANY (:incarnations::bigint[]);

-- name: head_named (postgres)
SELECT * FROM own.heads_named_v1(ARRAY[:namespace], ARRAY[:execution_id]);

-- name: head_named (sqlite)
SELECT * FROM own.heads WHERE namespace = :namespace AND execution_id = :execution_id;

-- name: heads_with_edges (postgres)
SELECT h.*, own.awaited_edges_v1(h) AS edges FROM own.heads_named_v1(:namespaces, :ids) AS h;

-- name: heads_with_ends (postgres)
SELECT h.*, own.terminal_event_v1(h) AS terminal_event FROM own.heads_named_v1(:namespaces, :ids) AS h;

-- name: heads_with_last_events (postgres)
SELECT h.*, own.last_event_v1(h) AS last_event FROM own.heads_named_v1(:namespaces, :ids) AS h;

-- name: heads_with_inboxes (postgres)
SELECT h.*, own.short_inbox_v1(h) AS inbox FROM own.heads_named_v1(:namespaces, :ids) AS h;

-- name: heads_with_metas (postgres)
SELECT h.*, own.meta_of_v1(h) AS meta FROM own.heads_named_v1(:namespaces, :ids) AS h;

-- name: next_heads (postgres)
-- the row ids of new heads
SELECT nextval(pg_get_serial_sequence('own.heads', 'head')) AS id FROM generate_series(1, :count::integer);

-- name: apply_change (postgres)
SELECT own.apply_change_v1(:rows::jsonb, :now);

-- name: greatest_head (sqlite)
SELECT coalesce(max(head), 0) FROM heads;

-- name: move_head (sqlite)
-- for changes that concern no index, such as an append or a renewal; it writes fewer pages than `write_head`.
-- Every column is either set or compared, so that no change is lost.
UPDATE heads SET
    token = :token, owner = :owner, lease_until = :lease_until, last_seq = :last_seq, last_position = :last_position,
    claims_without_progress = :claims_without_progress, failures = :failures, failure = :failure, archived_seq = :archived_seq,
    log_bytes = :log_bytes, lease_ms = :lease_ms, delay_ms = :delay_ms, debts = :debts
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
   AND shares_slot IS :shares_slot AND successor IS :successor AND inbox_mark IS :inbox_mark AND budgets IS :budgets
   AND debt_list IS :debt_list AND skips_unawaited IS :skips_unawaited AND heir IS :heir
   AND debt_kinds IS :debt_kinds AND item_tally IS :item_tally AND has_total IS :has_total;

-- name: write_head (sqlite)
INSERT INTO heads (
    head, namespace, execution_id, incarnation, chain, link, unfenced, token, grant_hash, owner, lease_until,
    status, last_seq, last_position, park_seq, waits, wake_at, unknown_tail, workflow, code_version, queue,
    not_before, deadline_at, parent_head, parent_incarnation, parent_key, root, cancel_requested_at, cancel_seq,
    cancel_deadline, claims_without_progress, postponed_until, deletion, rerun_of, rerun_as,
    archived_seq, log_bytes, created_at, status_at, ended_at, final_status,
    result_digest, traceparent, replay, note, failures, failure, quarantined_at, lease_ms,
    delay_ms, rules, subject, "group", priority, shares_slot, successor, inbox_mark, budgets, debts, debt_list,
    skips_unawaited, heir, debt_kinds, item_tally, has_total
) VALUES (
    :head, :namespace, :execution_id, :incarnation, :chain, :link, :unfenced, :token, :grant_hash, :owner,
    :lease_until, :status, :last_seq, :last_position, :park_seq, :waits, :wake_at, :unknown_tail, :workflow,
    :code_version, :queue, :not_before, :deadline_at, :parent_head, :parent_incarnation, :parent_key, :root,
    :cancel_requested_at, :cancel_seq, :cancel_deadline, :claims_without_progress, :postponed_until, :deletion,
    :rerun_of, :rerun_as,
    :archived_seq, :log_bytes, :created_at,
    :status_at, :ended_at, :final_status, :result_digest, :traceparent, :replay, :note, :failures, :failure, :quarantined_at,
    :lease_ms, :delay_ms, :rules, :subject, :group, :priority, :shares_slot, :successor, :inbox_mark, :budgets,
    :debts, :debt_list, :skips_unawaited, :heir, :debt_kinds, :item_tally, :has_total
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
    "group" = excluded."group", priority = excluded.priority, shares_slot = excluded.shares_slot,
    has_total = excluded.has_total,
    successor = excluded.successor, inbox_mark = excluded.inbox_mark, budgets = excluded.budgets,
    debts = excluded.debts, debt_list = excluded.debt_list, skips_unawaited = excluded.skips_unawaited,
    heir = excluded.heir, debt_kinds = excluded.debt_kinds, item_tally = excluded.item_tally;
