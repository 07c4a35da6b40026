-- Runs that use an id one after another, the messages that wait for the next one, and the keys of recent calls.

ALTER TABLE heads ADD COLUMN successor bigint, ADD COLUMN inbox_mark text;
ALTER TABLE inbox ADD COLUMN next_start text;

CREATE TABLE seen_keys (
    namespace    text COLLATE "C" NOT NULL,
    execution_id text COLLATE "C" NOT NULL,
    key          text COLLATE "C" NOT NULL,
    incarnation  bigint NOT NULL,
    digest       text,
    response     text,
    seen_at      bigint NOT NULL,
    PRIMARY KEY (namespace, execution_id, key)
);

CREATE INDEX seen_keys_by_age ON seen_keys (seen_at);
