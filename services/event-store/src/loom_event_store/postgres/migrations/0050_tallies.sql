-- The counts of a run's items (`loom.kernel.model.tallies`).

ALTER TABLE heads ADD COLUMN item_tally text;
ALTER TABLE edges ADD COLUMN tally text;
