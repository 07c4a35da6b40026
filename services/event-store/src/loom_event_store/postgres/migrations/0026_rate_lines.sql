-- The end of the line of each priority at a rate, as a JSON object.

ALTER TABLE rates ADD COLUMN ends_us text;
