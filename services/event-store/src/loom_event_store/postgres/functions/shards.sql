-- The fence of a shard: its database refuses writes to a namespace that lives elsewhere. The first split installs it.

-- Return whether this database owns the namespace, or that of the head. Until a split's cleanup it has rows of other
-- shards, which sweeps, purges and audits must skip. Without a fence, the planner removes these conditions.
CREATE OR REPLACE FUNCTION event_store.owns(text) RETURNS boolean LANGUAGE sql STABLE AS 'SELECT true';

CREATE OR REPLACE FUNCTION event_store.owns_head(bigint) RETURNS boolean LANGUAGE sql STABLE AS 'SELECT true';

-- Return whether the map has the namespace on this shard. Every shard owns its rows without a namespace.
CREATE OR REPLACE FUNCTION event_store.is_placed_here(p_namespace text) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
BEGIN
    PERFORM FROM event_store.shards WHERE NOT is_own AND name = coalesce(
        (SELECT shard FROM event_store.placements WHERE namespace = p_namespace COLLATE "C"), 'main'
    );
    RETURN NOT FOUND OR p_namespace IS NULL;
END
$$;

-- Return the number of the map's advisory lock. Writers share it, and a change of the map holds it alone.
CREATE OR REPLACE FUNCTION event_store.placements_lock() RETURNS bigint
LANGUAGE sql IMMUTABLE AS $$
    SELECT hashtextextended('loom.placements', 0)
$$;

-- Return the namespace of a key such as `shop` or `shop/invoice`. Null for `/`, which is retention's default policy.
CREATE OR REPLACE FUNCTION event_store.namespace_of(key text) RETURNS text
LANGUAGE sql IMMUTABLE AS $$
    SELECT nullif(split_part(key, '/', 1), '')
$$;

CREATE OR REPLACE FUNCTION event_store.namespace_of(key bigint) RETURNS text
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET jit = off AS $$
BEGIN
    RETURN (SELECT namespace FROM event_store.heads WHERE head = key);
END
$$;

-- List the tables whose rows belong to a namespace, each with the column that leads to it. A new table with one of
-- these columns is guarded, and cleaned after a split, without a change here.
CREATE OR REPLACE FUNCTION event_store.list_placed_tables() RETURNS TABLE (name text, key text, is_guarded boolean)
LANGUAGE sql STABLE AS $$
    SELECT DISTINCT ON (1) nspname || '.' || relname, attname::text, relname NOT IN (
               'events', 'grants', 'firings', 'erasure_notes',                   -- only count together with a guarded row
               'outbox', 'timers', 'lanes', 'lane_changes',                      -- derived from guarded rows
               'audits', 'troubles', 'tallies', 'refusals', 'polls', 'versions', -- observations
               'new_batches', 'searched_batches'                                 -- only count with their entries
           )
      FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace JOIN pg_attribute ON attrelid = pg_class.oid
      JOIN unnest('{namespace,child_namespace,head,place,batch,schedule,erasure,key}'::name[])
           WITH ORDINALITY AS keys (attname, rank) USING (attname)
     WHERE nspname IN ('event_store', 'timers', 'retention') AND relkind = 'r'
       AND relname NOT IN ('placements', 'audit_cursors')
       AND (relname = 'outbox') = (attname = 'key') -- the hint of a schedule has no head
     ORDER BY 1, rank
$$;

-- Refuse the row unless this database owns its namespace. The argument is the table's `key`.
-- Locking: the lock lasts until the commit, so a change of the map waits for this write. The map is read after it.
-- This runs for each row, so it has one query only: a SET clause or a further PERFORM would cost about as much again.
CREATE OR REPLACE FUNCTION event_store.guard_placement() RETURNS trigger
LANGUAGE plpgsql VOLATILE AS $$
DECLARE
    its_namespace text;
    nothing text;
BEGIN
    IF TG_OP = 'DELETE' THEN
        NEW := OLD;
    END IF;
    IF current_setting('loom.passes_fence', true) = 'on' THEN
        IF pg_has_role(session_user, (SELECT relowner FROM pg_catalog.pg_class WHERE oid = TG_RELID), 'MEMBER') THEN
            RETURN NEW; -- the owner cleans up after a split, or migrates
        END IF;
    END IF;
    CASE TG_ARGV[0]
    WHEN 'namespace' THEN its_namespace := event_store.namespace_of(NEW.namespace);
    WHEN 'child_namespace' THEN its_namespace := NEW.child_namespace;
    WHEN 'head' THEN its_namespace := event_store.namespace_of(NEW.head);
    END CASE;
    nothing := event_store.check_isolation();
    nothing := pg_advisory_xact_lock_shared(event_store.placements_lock());
    IF event_store.is_placed_here(its_namespace) THEN
        RETURN NEW;
    END IF;
    RAISE EXCEPTION 'this database doesn''t own %', its_namespace USING ERRCODE = 'LM002';
END
$$;

-- Return the statements that complete the fence.
CREATE OR REPLACE FUNCTION event_store.plan_fence() RETURNS SETOF text
LANGUAGE sql STABLE AS $$
    SELECT format(
               'CREATE TRIGGER guard_placement BEFORE INSERT OR UPDATE OR DELETE ON %s '
               'FOR EACH ROW EXECUTE FUNCTION event_store.guard_placement(%L)', name, key
           )
      FROM event_store.list_placed_tables()
     WHERE is_guarded AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = name::regclass AND tgname = 'guard_placement')
    UNION ALL
    SELECT format(
               'CREATE OR REPLACE FUNCTION event_store.%s RETURNS boolean LANGUAGE sql STABLE AS %L',
               signature, 'SELECT event_store.is_placed_here(event_store.namespace_of($1))'
           )
      FROM unnest('{owns(text),owns_head(bigint)}'::text[]) AS signature
$$;

-- A migration keeps the fence, and extends it to new tables.
DO $$
DECLARE
    statement text;
BEGIN
    IF EXISTS (SELECT FROM pg_trigger WHERE tgfoid = 'event_store.guard_placement'::regproc) THEN
        FOR statement IN SELECT * FROM event_store.plan_fence() LOOP
            EXECUTE statement;
        END LOOP;
    END IF;
END
$$;
