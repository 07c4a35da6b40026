-- No table changes. Polls need the function `exchange_v2`, which `loom migrate` installs.
SELECT 1;
