-- `loom needs` finds the runs with failed items, and `loom why` adds up the parts of a batch.
-- `loom migrate` builds the indexes beforehand, without delaying calls.

CREATE INDEX IF NOT EXISTS heads_with_failed_items ON heads (ended_at) WHERE substr(item_tally, 2, 1) <> '0' AND rerun_as IS NULL;
CREATE INDEX IF NOT EXISTS edges_counted ON edges (parent_incarnation) WHERE tally IS NOT NULL;
