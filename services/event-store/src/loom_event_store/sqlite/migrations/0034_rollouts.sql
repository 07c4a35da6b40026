-- The versions that operators have chosen for starts by name. `Rollout` describes the columns.

CREATE TABLE rollouts (
    namespace TEXT NOT NULL,
    queue     TEXT NOT NULL,
    workflow  TEXT NOT NULL,
    "current" TEXT NOT NULL,
    candidate TEXT,
    percent   INTEGER NOT NULL,
    previous  TEXT,
    chosen_at INTEGER NOT NULL,
    chosen_by TEXT,
    PRIMARY KEY (namespace, queue, workflow)
) STRICT;
