-- Groups and priorities of executions, their limits and lanes, and the pauses of queues. No row is rewritten.

LOCK TABLE heads IN SHARE UPDATE EXCLUSIVE MODE; -- interrupts an autovacuum, and delays no call

ALTER TABLE heads ADD COLUMN "group" text COLLATE "C", ADD COLUMN priority integer, ADD COLUMN shares_slot boolean;
ALTER TABLE queues ADD COLUMN paused_at bigint, ADD COLUMN paused_by text, ADD COLUMN turn bigint NOT NULL DEFAULT 0;
CREATE SEQUENCE turns;

-- The limits of groups. Those of an operator have no workflow.
CREATE TABLE limits (
    id        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    namespace text COLLATE "C" NOT NULL,
    queue     text COLLATE "C" NOT NULL,
    "group"   text COLLATE "C" NOT NULL, -- `*` for each group
    workflow  text COLLATE "C",
    running   integer,
    open      integer,
    weight    integer,
    set_by    text,
    set_at    bigint NOT NULL
);
CREATE INDEX limits_by_group ON limits (namespace, queue, "group");
CREATE INDEX limits_declared ON limits ((namespace || '/' || queue), id) WHERE workflow IS NOT NULL;

-- Waiting executions of a group that are alike for a poll. Only claims write these rows, from the view `waiting`.
CREATE TABLE lanes (
    place       text COLLATE "C" NOT NULL, -- namespace/queue
    "group"     text COLLATE "C" NOT NULL, -- empty for executions that only have a priority
    track       bigint  NOT NULL,
    workflow    text COLLATE "C" NOT NULL, -- name@version
    replay      integer NOT NULL,
    quarantined boolean NOT NULL,
    priority    integer NOT NULL,
    is_new      boolean NOT NULL,
    due_at      bigint, -- 0 if the first can be claimed, the end of its delay, or null while a limit holds them
    turn        bigint NOT NULL,
    served      integer NOT NULL, -- executions in this turn
    PRIMARY KEY (place, "group", track)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000);
CREATE INDEX lanes_in_turn ON lanes (place, hashtextextended(workflow, 0), quarantined, (-priority), turn) WHERE due_at = 0 AND turn > 0;
CREATE INDEX lanes_due ON lanes (place, due_at) WHERE due_at IS NOT NULL;

-- Groups whose lanes may be out of date.
CREATE TABLE lane_changes (
    id       bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    place    text COLLATE "C" NOT NULL,
    "group"  text COLLATE "C" NOT NULL,
    priority integer NOT NULL, -- the highest of the executions that it may concern
    freed_at bigint -- when a slot became free, or a limit changed
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000);
CREATE INDEX lane_changes_in_order ON lane_changes (place, (-priority), id) WHERE id > 0;
CREATE INDEX lane_changes_by_group ON lane_changes ("group", place);

-- Executions with a group or a priority and without an owner. `track` has everything by which a poll selects.
CREATE VIEW waiting AS
SELECT head, incarnation, token, namespace || '/' || queue AS place, coalesce("group", '') AS "group",
    hashtextextended(
        workflow || '@' || code_version,
        (replay * 1024 + coalesce(priority, 0)) * 8 + (quarantined_at IS NOT NULL)::integer * 4
            + (lease_ms IS NULL AND shares_slot IS NULL)::integer * 2 + (not_before IS NOT NULL)::integer
    ) AS track,
    coalesce(not_before, created_at) AS at, not_before, workflow || '@' || code_version AS workflow, replay,
    quarantined_at IS NOT NULL AS quarantined, coalesce(priority, 0) AS priority,
    lease_ms IS NULL AND shares_slot IS NULL AS is_new
  FROM heads
 WHERE status IN ('pending', 'running') AND queue IS NOT NULL AND grant_hash IS NULL AND NOT unknown_tail
       AND ("group" IS NOT NULL OR priority IS NOT NULL);

-- Executions of a group that have begun and not ended, with the limits for which they count.
CREATE VIEW slots AS
SELECT head, namespace || '/' || queue AS place, "group",
       CAST(status = 'running' AND grant_hash IS NOT NULL AS integer) AS running,
       CAST(shares_slot IS NULL AS integer) AS open
  FROM heads
 WHERE "group" IS NOT NULL AND lease_ms IS NOT NULL AND status IN ('pending', 'running', 'parked');

-- Executions in queues. Before `limited_until` they wait for a pause or a limit, and then for a worker. A freed slot
-- that no poll has noticed for five seconds shows that workers are missing.
CREATE VIEW backlog AS
SELECT head, h.namespace, queue, status_at, lease_until, not_before, unfenced, unknown_tail, CASE
        WHEN (SELECT paused FROM queues WHERE namespace = h.namespace AND name = h.queue) THEN 9223372036854775807
        WHEN "group" IS NULL OR grant_hash IS NOT NULL OR (
            SELECT 1 FROM lanes
             WHERE place = h.namespace || '/' || h.queue AND "group" = h."group" AND due_at IS NULL
               AND is_new = (h.lease_ms IS NULL AND h.shares_slot IS NULL) LIMIT 1
        ) IS NULL THEN 0
        ELSE coalesce((
            SELECT min(freed_at) + 5000 FROM lane_changes
             WHERE "group" = h."group" AND place = h.namespace || '/' || h.queue
        ), 9223372036854775807)
    END AS limited_until
  FROM heads AS h
 WHERE status IN ('pending', 'running') AND queue IS NOT NULL;

-- `functions/lanes_v1.sql` replaces this function. No head has a group or a priority before.
CREATE FUNCTION note_head() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE TRIGGER note_lanes AFTER INSERT OR UPDATE ON heads FOR EACH ROW
    WHEN ((NEW."group" IS NOT NULL OR NEW.priority IS NOT NULL) AND (NEW.status <> 'running' OR NEW.grant_hash IS NULL))
    EXECUTE FUNCTION note_head();
