-- The gates of 0.10.0 are always on.
UPDATE store SET kept_off = '[]', features = '["flow-control","redrives","replay-10","replay-11","replay-12","replay-2","replay-3","replay-4","replay-5","replay-6","replay-7","replay-8","replay-9","schedules","shards","unawaited-steps","workflow-policies"]';

-- Each rank of a rate has its own waitlist.
UPDATE rates SET ends_us = json_object('0', booked_us) WHERE ends_us IS NULL;
ALTER TABLE rates DROP COLUMN booked_us;
