-- No table changes. The number keeps new services unready until `loom migrate` has installed the `replay_rules` that
-- knows the gate `replay-12`.

SELECT 1;
