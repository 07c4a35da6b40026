-- The gates that are off on purpose. `unawaited-steps` is split from `replay-8`, so it begins in the same position.
ALTER TABLE store ADD COLUMN kept_off TEXT NOT NULL DEFAULT '[]';
UPDATE store SET kept_off = '["unawaited-steps"]' WHERE NOT instr(features, '"replay-8"');
UPDATE store SET features = json_insert(features, '$[#]', 'unawaited-steps') WHERE instr(features, '"replay-8"');

-- The runs that have begun without that gate.
ALTER TABLE heads ADD COLUMN skips_unawaited INTEGER;

-- `loom needs` finds the runs that have returned, and wait for a step.
CREATE INDEX blobs_unawaited ON blobs (head) WHERE ref = 'loom/unawaited';
