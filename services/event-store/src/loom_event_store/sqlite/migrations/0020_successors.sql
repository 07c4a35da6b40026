-- Runs that use an id one after another, the messages that wait for the next one, and the keys of recent calls.

ALTER TABLE heads ADD COLUMN successor INTEGER;
ALTER TABLE heads ADD COLUMN inbox_mark TEXT;
ALTER TABLE inbox ADD COLUMN next_start TEXT;

CREATE TABLE seen_keys (
    namespace    TEXT NOT NULL,
    execution_id TEXT NOT NULL,
    key          TEXT NOT NULL,
    incarnation  INTEGER NOT NULL,
    digest       TEXT,
    response     TEXT,
    seen_at      INTEGER NOT NULL,
    PRIMARY KEY (namespace, execution_id, key)
) STRICT;

CREATE INDEX seen_keys_by_age ON seen_keys (seen_at);
