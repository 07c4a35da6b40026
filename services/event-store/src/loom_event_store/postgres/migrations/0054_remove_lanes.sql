-- No table changes. Deletions need the function `remove_lanes`, which `loom migrate` installs.
SELECT 1;
