-- name: open_approval
-- in place of one from before a rerun
INSERT OR REPLACE INTO approvals (
    head, namespace, execution_id, incarnation, chain, workflow, key, show, schema, "by", problem, status,
    requested_at, expires_at
) VALUES (
    :head, :namespace, :execution_id, :incarnation, :chain, :workflow, :key, :show, :schema, :by, :problem, :status,
    :requested_at, :expires_at
);

-- name: close_approval
UPDATE approvals
   SET status = :status, closed_at = :closed_at, decision = :decision, decided_by = :decided_by, batch_id = :batch_id
 WHERE chain = :chain AND key = :key;

-- name: close_approvals
-- those that are open when their run ends
UPDATE approvals SET status = 'ended', closed_at = :at WHERE head = :head AND status = 'open';

-- name: remove_approvals
DELETE FROM approvals WHERE head = :head;
