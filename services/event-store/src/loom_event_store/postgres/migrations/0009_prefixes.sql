-- Lists by the prefix of an id skip other executions in the index, without reading their rows.
--
-- Calls are `busy` while the index is built. It is dropped first, because taking that stronger lock later could
-- deadlock.

DROP INDEX heads_by_status;
CREATE INDEX heads_by_status ON heads (namespace, status, (-head), execution_id) WHERE head > 0;
