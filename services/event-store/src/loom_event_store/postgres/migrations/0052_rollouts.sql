-- The versions that operators have chosen for starts by name. `Rollout` describes the columns.

CREATE TABLE rollouts (
    namespace text COLLATE "C" NOT NULL,
    queue     text COLLATE "C" NOT NULL,
    workflow  text COLLATE "C" NOT NULL,
    "current" text COLLATE "C" NOT NULL,
    candidate text COLLATE "C",
    percent   integer NOT NULL,
    previous  text COLLATE "C",
    chosen_at bigint NOT NULL,
    chosen_by text,
    PRIMARY KEY (namespace, queue, workflow)
);
