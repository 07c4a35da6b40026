-- The troubles from before the triggers. In a transaction of its own, this holds up no call.
INSERT INTO event_store.troubles
SELECT head, incarnation, coalesce(park_seq, 0), namespace FROM event_store.heads
 WHERE status = 'failed' AND rerun_as IS NULL OR status = 'parked' AND waits @? '$[*].operator'
ON CONFLICT DO NOTHING;

-- Counters for the console's charts (`loom_event_store.tallies`). An empty namespace or workflow stands for all.
CREATE TABLE event_store.tallies (
    width     bigint NOT NULL, -- of the interval that begins `at`
    namespace text COLLATE "C" NOT NULL,
    workflow  text COLLATE "C" NOT NULL,
    at        bigint NOT NULL,
    measure   text COLLATE "C" NOT NULL,
    least_ms  bigint NOT NULL,
    number    bigint NOT NULL,
    total_ms  bigint NOT NULL,
    PRIMARY KEY (width, namespace, workflow, at, measure, least_ms)
);

CREATE TABLE event_store.tally_cursor (
    one           boolean PRIMARY KEY DEFAULT true CHECK (one),
    counted_until bigint NOT NULL,
    backlogs      text   NOT NULL, -- JSON: by namespace, at that time
    round         text   NOT NULL -- the id of the round that wrote this row
);
INSERT INTO event_store.tally_cursor (counted_until, backlogs, round) VALUES (0, '{}', '');
