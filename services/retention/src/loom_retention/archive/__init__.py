"""The archive: copies of deleted executions in a folder or a bucket, and the catalogue by which they are found."""

from __future__ import annotations

from loom_retention.archive.writing import Altered, Archive

__all__ = ["Altered", "Archive"]
