-- The fence of a shard: its database refuses writes to a namespace that lives elsewhere. The first split installs it.

-- Return whether this database owns the namespace.
CREATE OR REPLACE FUNCTION event_store.owns(p_namespace text) RETURNS boolean
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN (
        SELECT is_own FROM event_store.shards WHERE name = coalesce(
            (SELECT shard FROM event_store.placements WHERE namespace = p_namespace COLLATE "C"),
            (SELECT shard FROM event_store.placements WHERE namespace = '*'),
            'main'
        )
    ) IS NOT FALSE;
END
$$;

-- List the tables whose rows belong to a namespace, each with the column that leads to it. A new table with one of
-- these columns is guarded, and cleaned after a split, without a change here.
CREATE OR REPLACE FUNCTION event_store.list_placed_tables() RETURNS TABLE (name text, key text, is_guarded boolean)
LANGUAGE sql STABLE AS $$
    SELECT DISTINCT ON (1) nspname || '.' || relname, attname::text, relname NOT IN (
               'events', 'grants', 'firings', 'erasure_notes',         -- only count together with a guarded row
               'outbox', 'timers', 'lanes', 'lane_changes',            -- derived from guarded rows
               'audits', 'troubles', 'tallies', 'refusals', 'polls', 'versions', -- observations
               'new_batches', 'searched_batches'
           )
      FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace JOIN pg_attribute ON attrelid = pg_class.oid
      JOIN unnest('{namespace,child_namespace,head,place,batch,schedule,erasure}'::name[])
           WITH ORDINALITY AS keys (attname, rank) USING (attname)
     WHERE nspname IN ('event_store', 'timers', 'retention') AND relkind = 'r'
       AND relname NOT IN ('placements', 'audit_cursors', 'policies')
     ORDER BY 1, rank
$$;

-- Refuse the row unless this database owns its namespace. The argument is the table's `key`.
-- Locking: the lock lasts until the commit, so a change of the map waits for this write. The map is read after it.
CREATE OR REPLACE FUNCTION event_store.guard_placement() RETURNS trigger
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
DECLARE
    written record := coalesce(NEW, OLD);
    its_namespace text;
BEGIN
    CASE TG_ARGV[0]
    WHEN 'namespace' THEN its_namespace := written.namespace;
    WHEN 'child_namespace' THEN its_namespace := written.child_namespace;
    WHEN 'head' THEN its_namespace := (SELECT namespace FROM heads WHERE head = written.head);
    END CASE;
    PERFORM check_isolation();
    LOCK TABLE placements IN ROW SHARE MODE;
    IF its_namespace IS NULL OR owns(its_namespace) THEN
        RETURN written;
    END IF;
    IF current_setting('loom.passes_fence', true) = 'on' AND pg_has_role(session_user, current_user, 'MEMBER') THEN
        RETURN written; -- the owner cleans up after a split, or migrates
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
$$;
