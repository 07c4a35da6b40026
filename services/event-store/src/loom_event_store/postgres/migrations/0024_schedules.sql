-- Schedules, and what became of their last times. `ScheduleState` and `Firing` describe the columns.
CREATE TABLE event_store.schedules (
    namespace         text COLLATE "C" NOT NULL,
    name              text COLLATE "C" NOT NULL,
    incarnation       bigint NOT NULL, -- random; its firings and its uses of large values refer to it
    revision          bigint NOT NULL,
    cron              text,
    zone              text,
    every_ms          bigint,
    spread_ms         bigint NOT NULL,
    overlap           text NOT NULL CHECK (overlap IN ('skip', 'wait', 'cancel', 'allow')),
    catch_up          text NOT NULL CHECK (catch_up IN ('latest', 'all', 'none')),
    start             text NOT NULL, -- the workflow and its options, as JSON
    created_at        bigint NOT NULL,
    changed_by        text,
    paused            boolean NOT NULL,
    note              text,
    fault             text,
    next_at           bigint,
    look_at           bigint,
    decided_at        bigint NOT NULL,
    trouble_at        bigint, -- from then on it needs action
    last_firing       bigint NOT NULL,
    last_id           text,
    last_is_backfill  boolean NOT NULL,
    held_since        bigint,
    skips             bigint NOT NULL,
    catching_up_until bigint,
    backfill_at       bigint,
    backfill_since    bigint,
    backfill_until    bigint,
    backfill_at_once  boolean NOT NULL,
    declared_since    bigint,
    declared_until    bigint,
    input             text NOT NULL,
    types             text,
    PRIMARY KEY (namespace, name)
);

CREATE INDEX schedules_by_look ON event_store.schedules (look_at) WHERE look_at IS NOT NULL;
CREATE INDEX schedules_by_trouble ON event_store.schedules (trouble_at) WHERE trouble_at IS NOT NULL;
CREATE INDEX schedules_by_decision ON event_store.schedules (decided_at);

CREATE TABLE event_store.firings (
    schedule     bigint NOT NULL, -- its incarnation
    number       bigint NOT NULL,
    time         bigint NOT NULL,
    last_time    bigint,
    at           bigint NOT NULL,
    cause        text NOT NULL,
    outcome      text NOT NULL,
    execution_id text,
    found        text,
    PRIMARY KEY (schedule, number)
);
