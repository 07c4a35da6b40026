-- Turn on every feature gate of this version. A new file has no older nodes that couldn't read the new data.
UPDATE store SET kept_off = '[]', features = '["flow-control","redrives","replay-10","replay-11","replay-12","replay-2","replay-3","replay-4","replay-5","replay-6","replay-7","replay-8","replay-9","schedules","shards","unawaited-steps","workflow-policies"]';
