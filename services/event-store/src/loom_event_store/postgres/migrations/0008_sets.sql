-- Changes no table. Services now need the functions that take arrays of calls, which `loom migrate` creates after the
-- migrations. The functions that they replace stay in the database, for earlier services during an upgrade.

SELECT 1;
