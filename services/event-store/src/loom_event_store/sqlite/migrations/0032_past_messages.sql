-- The messages that earlier links of a chain have consumed. `PastMessage` describes the columns.

CREATE TABLE past_messages (
    namespace    TEXT NOT NULL,
    chain        INTEGER NOT NULL,
    incarnation  INTEGER NOT NULL,
    digest       TEXT,
    message_id   TEXT NOT NULL,
    inbox_seq    INTEGER NOT NULL,
    name         TEXT NOT NULL,
    key          TEXT,
    sender       TEXT,
    resumed      INTEGER NOT NULL,
    consumed_at  INTEGER NOT NULL,
    reply_status TEXT,
    reply        TEXT,
    reply_types  TEXT,
    PRIMARY KEY (chain, message_id)
) STRICT;

CREATE INDEX past_messages_by_age ON past_messages (chain, consumed_at);
CREATE INDEX past_messages_in_order ON past_messages (chain, inbox_seq);
