-- The budgets of each execution, their balances, open reservations, and the parks that wait for room.

ALTER TABLE heads ADD COLUMN budgets TEXT;

CREATE INDEX heads_budgeted ON heads (root) WHERE budgets IS NOT NULL;

CREATE TABLE budgets (
    namespace    TEXT NOT NULL,
    id           TEXT NOT NULL,
    name         TEXT,
    key          TEXT,
    unit         TEXT NOT NULL,
    execution_id TEXT,
    declared     TEXT NOT NULL,
    override     TEXT,
    charged      TEXT NOT NULL,
    free         REAL NOT NULL, -- only to find waits: the kernel computes with the exact texts
    is_watched   INTEGER NOT NULL,
    root         INTEGER,
    check_at     INTEGER,
    PRIMARY KEY (namespace, id)
) STRICT;

CREATE INDEX budgets_shared ON budgets (namespace, id, name) WHERE name IS NOT NULL;
CREATE INDEX budgets_watched ON budgets (namespace, id) WHERE is_watched;
CREATE INDEX budgets_of_trees ON budgets (check_at) WHERE check_at IS NOT NULL;

CREATE TABLE reservations (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    token       INTEGER NOT NULL,
    reservation INTEGER NOT NULL,
    amount      TEXT NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
) STRICT;

CREATE INDEX reservations_by_budget ON reservations (namespace, budget_id);

CREATE TABLE budget_waits (
    namespace   TEXT NOT NULL,
    budget_id   TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    raises      INTEGER NOT NULL,
    park_seq    INTEGER NOT NULL,
    amount      REAL NOT NULL,
    since       INTEGER NOT NULL,
    PRIMARY KEY (incarnation, budget_id, raises)
) STRICT;

CREATE INDEX budget_waits_in_order ON budget_waits (namespace, budget_id, amount, since, incarnation);
CREATE INDEX budget_waits_raising ON budget_waits (namespace, budget_id, amount, since, incarnation)
    WHERE raises;
