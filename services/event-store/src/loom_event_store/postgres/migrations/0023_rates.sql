-- The last permit and the end of the line of each key of a rate, and the executions that a rate holds.

CREATE TABLE rates (
    namespace   text COLLATE "C" NOT NULL,
    rate        text COLLATE "C" NOT NULL,
    key         text COLLATE "C" NOT NULL,
    last_us     bigint NOT NULL,
    interval_us bigint NOT NULL,
    booked_us   bigint NOT NULL,
    written_at  bigint NOT NULL,
    expires_at  bigint NOT NULL,
    PRIMARY KEY (namespace, rate, key)
);

CREATE INDEX rates_expiring ON rates (expires_at);

CREATE INDEX IF NOT EXISTS heads_held ON heads (namespace, wake_at, head)
    WHERE status = 'parked' AND waits @? '$[*].id ? (@ starts with "~rate ")';
