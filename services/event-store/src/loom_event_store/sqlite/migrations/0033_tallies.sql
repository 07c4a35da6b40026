-- The counts of a run's items (`loom.kernel.model.tallies`).

ALTER TABLE heads ADD COLUMN item_tally TEXT;
ALTER TABLE edges ADD COLUMN tally TEXT;

CREATE INDEX heads_with_failed_items ON heads (ended_at) WHERE substr(item_tally, 2, 1) <> '0' AND rerun_as IS NULL;
CREATE INDEX edges_counted ON edges (parent_incarnation) WHERE tally IS NOT NULL;
