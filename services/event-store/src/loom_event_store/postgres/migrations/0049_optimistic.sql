-- Changes no table. Services now need the functions in optimistic_v1.sql, which `loom migrate` creates after the
-- migrations. This number keeps them from getting traffic if it hasn't run yet.

SELECT 1;
