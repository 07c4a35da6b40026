-- The executions beside which a run of a schedule was forced, separated by spaces.

ALTER TABLE schedules ADD COLUMN overlapped_ids text;
