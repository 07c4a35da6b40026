-- The budgets of each execution, their balances, open reservations, and the parks that wait for room.

ALTER TABLE heads ADD COLUMN budgets text;

CREATE TABLE budgets (
    namespace    text COLLATE "C" NOT NULL,
    id           text COLLATE "C" NOT NULL,
    name         text COLLATE "C",
    key          text,
    unit         text NOT NULL,
    execution_id text,
    declared     text NOT NULL,
    override     text,
    charged      text NOT NULL,
    free         double precision NOT NULL, -- only to find waits: the kernel computes with the exact texts
    is_watched   boolean NOT NULL,
    root         bigint,
    check_at     bigint,
    PRIMARY KEY (namespace, id)
);

CREATE INDEX budgets_shared ON budgets (namespace, id, name) WHERE name IS NOT NULL;
CREATE INDEX budgets_watched ON budgets (namespace, id) WHERE is_watched;
CREATE INDEX budgets_of_trees ON budgets (check_at) WHERE check_at IS NOT NULL;

CREATE TABLE reservations (
    namespace   text COLLATE "C" NOT NULL,
    budget_id   text COLLATE "C" NOT NULL,
    incarnation bigint NOT NULL,
    token       bigint NOT NULL,
    reservation bigint NOT NULL,
    amount      text NOT NULL,
    PRIMARY KEY (incarnation, token, reservation, budget_id)
);

CREATE INDEX reservations_by_budget ON reservations (namespace, budget_id);

CREATE TABLE budget_waits (
    namespace   text COLLATE "C" NOT NULL,
    budget_id   text COLLATE "C" NOT NULL,
    incarnation bigint NOT NULL,
    raises      boolean NOT NULL,
    park_seq    bigint NOT NULL,
    amount      double precision NOT NULL,
    since       bigint NOT NULL,
    PRIMARY KEY (incarnation, budget_id, raises)
);

CREATE INDEX budget_waits_in_order ON budget_waits (namespace, budget_id, amount, since, incarnation);
CREATE INDEX budget_waits_raising ON budget_waits (namespace, budget_id, amount, since, incarnation)
    WHERE raises;
