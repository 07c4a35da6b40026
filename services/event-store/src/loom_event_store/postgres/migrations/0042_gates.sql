-- The gates that are off on purpose. `unawaited-steps` is split from `replay-8`, so it begins in the same position.

ALTER TABLE store ADD COLUMN kept_off text[] NOT NULL DEFAULT '{}';
UPDATE store SET kept_off = '{unawaited-steps}' WHERE 'replay-8' <> ALL (features);
