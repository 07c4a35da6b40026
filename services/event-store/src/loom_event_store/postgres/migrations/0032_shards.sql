-- Shards. These tables are empty until the first split.
CREATE TABLE event_store.shards (
    name   text COLLATE "C" PRIMARY KEY,
    url    text    NOT NULL, -- of its event store
    is_own boolean NOT NULL  -- true for the shard that this database is
);

CREATE TABLE event_store.placements (
    namespace text COLLATE "C" PRIMARY KEY, -- `*` stands for all others
    shard     text COLLATE "C" NOT NULL
);

CREATE TABLE event_store.splits (
    shard      text COLLATE "C" PRIMARY KEY, -- the new one
    id         text   NOT NULL,              -- random, so only a copy of this database has it
    source     text   NOT NULL,
    namespaces text[] NOT NULL,
    stage      text   NOT NULL,
    epoch      bigint,                       -- of the source, when it gave the namespaces away
    mark       text,                         -- random, and only written to a promoted standby
    heir       text                          -- the mark of the one copy that may take over
);
