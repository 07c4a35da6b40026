-- No table changes. The number keeps new services unready until `loom migrate` has installed `close_gaps`.

SELECT 1;
