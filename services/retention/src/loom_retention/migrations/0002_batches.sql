-- Archives in shared objects. A batch is the objects of one write: `<batch>-0.jsonl.zst` and so on.
ALTER TABLE archives ADD COLUMN batch text; -- null in format 1

CREATE INDEX archives_by_batch ON archives (batch) WHERE batch IS NOT NULL;

-- The batches of the last day. A row is written before its objects, so that orphans are found without listing a bucket.
CREATE TABLE new_batches (
    batch    text    PRIMARY KEY,
    objects  integer NOT NULL,
    begun_at bigint  NOT NULL,
    closed   boolean NOT NULL             -- too old for new entries in `archives`; its objects may be deleted
);
