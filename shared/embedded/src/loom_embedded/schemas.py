"""The schemas of all services. Importing them needs none of the server's requirements."""

from loom_event_store.postgres.schema import SCHEMA as EVENT_STORE
from loom_retention.schema import SCHEMA as RETENTION
from loom_timers.schema import SCHEMA as TIMERS

SCHEMAS = (EVENT_STORE, TIMERS, RETENTION)
