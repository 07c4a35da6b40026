-- A pointer stays until retention has deleted its object, so the purge of other values must not have to skip pointers.

CREATE INDEX large_values_to_purge ON large_values (unused_since)
    WHERE unused_since IS NOT NULL AND CAST(substr(bytes, 1, 11) AS text) <> 'loom.object';
CREATE INDEX large_values_of_objects ON large_values (unused_since, digest)
    WHERE unused_since IS NOT NULL AND CAST(substr(bytes, 1, 11) AS text) = 'loom.object';
DROP INDEX large_values_unused;
