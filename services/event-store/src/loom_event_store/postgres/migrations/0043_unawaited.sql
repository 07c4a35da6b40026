-- The runs that have begun without the gate `unawaited-steps`.

ALTER TABLE heads ADD COLUMN skips_unawaited boolean;
