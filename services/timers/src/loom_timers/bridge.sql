-- Changes no table. Release ce5583b made the schema of migration 1 with two migrations, so only the record differs.

SELECT 1;
