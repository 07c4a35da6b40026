-- The gates of 0.10.0 are always on, and what only served the releases before it is gone.

UPDATE store SET kept_off = '{}', features = ARRAY[
    'flow-control', 'redrives', 'replay-10', 'replay-11', 'replay-12', 'replay-2', 'replay-3', 'replay-4', 'replay-5',
    'replay-6', 'replay-7', 'replay-8', 'replay-9', 'schedules', 'shards', 'unawaited-steps', 'workflow-policies'
];

-- Each rank of a rate has its own waitlist.
ALTER TABLE rates ALTER booked_us DROP NOT NULL;
UPDATE rates SET ends_us = jsonb_build_object('0', booked_us)::text WHERE ends_us IS NULL;

-- A database only has the functions of the releases that it has seen, and their parameters differ.
DO $$
DECLARE
    old regprocedure;
BEGIN
    FOR old IN
        SELECT oid FROM pg_proc
         WHERE pronamespace = 'event_store'::regnamespace AND (
            (proname, pronargs) = ('next_token', 1) OR proname IN (
                'acquire_if_parked_v1', 'append_v1', 'append_v3', 'append_v4', 'claim_v1', 'claims_v1', 'consume_v1',
                'consume_v2', 'free_v1', 'park_v2', 'release_v1', 'request_permits_v1', 'send_v1', 'send_v3',
                'start_children_v1', 'start_v2'
            )
         )
    LOOP
        EXECUTE format('DROP FUNCTION %s', old);
    END LOOP;
END
$$;

-- This also drops the helpers of those functions.
DROP TYPE IF EXISTS
    append_call_v3, append_call_v4, consume_call_v1, new_event_v3, park_call_v2, permit_call_v1, send_call_v3, start_call_v2
    CASCADE;
