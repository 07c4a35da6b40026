-- `loom needs` finds executions with debts, and parents that wait for cancelled children.
-- `loom migrate` builds the indexes beforehand, without delaying calls.

CREATE INDEX IF NOT EXISTS heads_in_debt ON heads (debt_list, namespace, head) WHERE debt_list IS NOT NULL;
CREATE INDEX IF NOT EXISTS heads_unwinding ON heads (namespace, head)
    WHERE status = 'parked' AND waits @? '$[*].id ? (@ like_regex "~cancelled children")';
