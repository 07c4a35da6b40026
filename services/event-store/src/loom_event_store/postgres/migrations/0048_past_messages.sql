-- The messages that earlier links of a chain have consumed. `PastMessage` describes the columns.

CREATE TABLE past_messages (
    namespace    text COLLATE "C" NOT NULL,
    chain        bigint NOT NULL,
    incarnation  bigint NOT NULL,
    digest       text,
    message_id   text COLLATE "C" NOT NULL,
    inbox_seq    bigint NOT NULL,
    name         text COLLATE "C" NOT NULL,
    key          text COLLATE "C",
    sender       text,
    resumed      boolean NOT NULL,
    consumed_at  bigint NOT NULL,
    reply_status text,
    reply        text,
    reply_types  text,
    PRIMARY KEY (chain, message_id)
);

CREATE INDEX past_messages_by_age ON past_messages (chain, consumed_at);
CREATE INDEX past_messages_in_order ON past_messages (chain, inbox_seq);
