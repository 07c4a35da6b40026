-- Rights of the application's role, named by the setting loom.application. It may read everything and write its own
-- records. It may change events, heads and edges only through the functions, which check each change, except for the
-- column `judged`. UPDATE of one column is granted where FOR UPDATE requires it.
REVOKE ALL ON ALL FUNCTIONS IN SCHEMA event_store FROM PUBLIC;

DO $$
DECLARE
    application text := current_setting('loom.application');
BEGIN
    EXECUTE format('GRANT USAGE ON SCHEMA event_store TO %I', application);
    EXECUTE format('GRANT SELECT ON ALL TABLES IN SCHEMA event_store TO %I', application);
    EXECUTE format('GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA event_store TO %I', application);
    EXECUTE format('GRANT USAGE ON ALL SEQUENCES IN SCHEMA event_store TO %I', application);
    EXECUTE format('GRANT UPDATE (created_at) ON event_store.heads TO %I', application);
    EXECUTE format('GRANT UPDATE (judged) ON event_store.edges TO %I', application);
    EXECUTE format('GRANT UPDATE (one) ON event_store.store TO %I', application);
    EXECUTE format('GRANT INSERT, UPDATE ON event_store.leader_leases TO %I', application);
    EXECUTE format('GRANT INSERT, UPDATE, DELETE ON event_store.refusals, event_store.polls TO %I', application);
    EXECUTE format('GRANT UPDATE ON event_store.troubles, event_store.tally_cursor TO %I', application);
    EXECUTE format('GRANT INSERT, UPDATE, DELETE ON event_store.tallies TO %I', application);
    EXECUTE format('GRANT INSERT ON event_store.versions TO %I', application);
    EXECUTE format('GRANT UPDATE (attempts, dead_at), DELETE ON event_store.outbox TO %I', application);
    EXECUTE format('GRANT SELECT, UPDATE (error), DELETE ON loom.outbox TO %I', application);
END
$$;
