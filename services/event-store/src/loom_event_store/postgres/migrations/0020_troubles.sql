-- A row for each execution that has failed and wasn't rerun, or is blocked (`loom.kernel.troubles`).
CREATE TABLE event_store.troubles (
    head        bigint PRIMARY KEY,
    incarnation bigint NOT NULL,
    seq         bigint NOT NULL, -- of the park that blocks it, or 0
    namespace   text COLLATE "C" NOT NULL,
    cause       text COLLATE "C", -- this and the other columns are null until a query has sorted the row
    workflow    text COLLATE "C",
    status      text COLLATE "C", -- failed or blocked
    at          bigint,
    is_child    boolean,
    origin      text -- JSON
);
CREATE INDEX troubles_unsorted ON event_store.troubles (namespace, head) WHERE cause IS NULL;
CREATE INDEX troubles_by_time ON event_store.troubles (namespace, cause, at, head) WHERE cause IS NOT NULL;
CREATE INDEX troubles_listed ON event_store.troubles (cause, (-head)) WHERE cause IS NOT NULL AND head > 0;

-- Triggers keep the rows, so that no function of any release can forget to. They don't run for healthy executions.
CREATE FUNCTION event_store.note_trouble() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF (OLD.incarnation, OLD.status, OLD.status_at, OLD.park_seq, OLD.waits, OLD.rerun_as, OLD.workflow) IS DISTINCT FROM
       (NEW.incarnation, NEW.status, NEW.status_at, NEW.park_seq, NEW.waits, NEW.rerun_as, NEW.workflow) THEN
        DELETE FROM event_store.troubles WHERE head = NEW.head;
        IF NEW.status = 'failed' AND NEW.rerun_as IS NULL OR NEW.status = 'parked' AND NEW.waits @? '$[*].operator' THEN
            INSERT INTO event_store.troubles VALUES (NEW.head, NEW.incarnation, coalesce(NEW.park_seq, 0), NEW.namespace)
            ON CONFLICT DO NOTHING;
        END IF;
    END IF;
    RETURN NULL;
END
$$;

LOCK TABLE heads IN SHARE UPDATE EXCLUSIVE MODE; -- interrupts an autovacuum, and delays no call

CREATE TRIGGER heads_failing AFTER UPDATE OF status ON event_store.heads FOR EACH ROW
    WHEN (OLD.status = 'failed' OR NEW.status = 'failed') EXECUTE FUNCTION event_store.note_trouble();
CREATE TRIGGER heads_blocking AFTER UPDATE OF waits ON event_store.heads FOR EACH ROW
    WHEN (OLD.waits @? '$[*].operator' OR NEW.waits @? '$[*].operator') EXECUTE FUNCTION event_store.note_trouble();
