-- Changes no table. Services now need the functions in reads_v1.sql and start_children_v1.sql, which `loom migrate`
-- creates after the migrations. This number keeps them from getting traffic if it hasn't run yet.

SELECT 1;
