-- The limit for the start of a time, the zone's offset at the next time, and the execution that has yielded to one.

ALTER TABLE schedules ADD COLUMN start_within_ms bigint;
ALTER TABLE schedules ADD COLUMN next_offset_s bigint;
ALTER TABLE schedules ADD COLUMN yielded_id text;
