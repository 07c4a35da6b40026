"""The service that keeps every execution and decides every write.

`app.py` connects the parts, and `store.py` opens the database. Each folder only imports those below it:

- `console/` has the web console, and `monitoring/` the backgrounds that measure the store.
- `webhooks/` has the route for signed starts.
- `clients/` has the short routes for applications and browsers.
- `api/` has the routes of the protocol, and `routing/` takes requests to the shard of their namespace.
- `postgres/` and `sqlite/` are the two event stores.
- `polls/` keeps long polls open and wakes them. `storage/` has what both stores share.

`sql/` has the statements of both databases, a file for each noun. `openapi.py` generates docs/openapi.json.
"""
