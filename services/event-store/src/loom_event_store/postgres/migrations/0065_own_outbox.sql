-- The starts that applications have written in their own transactions, with `.options(connection=...)`.
-- The table is outside `event_store`, so that a role which may enqueue needs no right on that schema.

CREATE TABLE loom.outbox (
    id           bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    namespace    text NOT NULL,
    execution_id text NOT NULL,
    kind         text NOT NULL,
    call         text NOT NULL,
    large_values text NOT NULL,
    traceparent  text,
    created_at   timestamptz NOT NULL DEFAULT now(),
    error        text
);
CREATE INDEX outbox_waiting ON loom.outbox (id) WHERE error IS NULL;
CREATE INDEX outbox_of_execution ON loom.outbox (namespace, execution_id, id) WHERE error IS NULL;
