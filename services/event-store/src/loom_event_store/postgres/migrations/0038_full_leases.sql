-- No table changes. The number keeps new services unready until `loom migrate` has installed `append_v5`.

SELECT 1;
