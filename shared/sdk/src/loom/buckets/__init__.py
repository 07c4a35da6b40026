"""Locations for objects outside the event store: a folder, or a bucket of S3. They store archives and large values."""
