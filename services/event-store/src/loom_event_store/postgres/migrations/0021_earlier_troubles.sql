-- The troubles from before the triggers. In a transaction of its own, this holds up no call.
INSERT INTO event_store.troubles
SELECT head, incarnation, coalesce(park_seq, 0), namespace FROM event_store.heads
 WHERE status = 'failed' AND rerun_as IS NULL OR status = 'parked' AND waits @? '$[*].operator'
ON CONFLICT DO NOTHING;
