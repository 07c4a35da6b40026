-- No table changes. The number keeps new services unready until `loom migrate` has installed `append_with_metas_v1`,
-- `meta_of_v1` and `write_heads`.

SELECT 1;
