"""The web console: pages that show the executions of an event store, and buttons that change them.

Each page has a module, and a line in `routes.py`. Style sheets and scripts are served as they are. `execution/` has the
pages of one execution, `actions/` those behind the buttons, and `forms/` their fields. The frame, the shared parts and
the live updates are in `loom_servicekit/pages/`.

**An operator opens an execution.** The kernel folds its log into the rows of a timeline, as it does for `loom show`.
Each event store keeps the folds that it has used last, and then only reads new events (`folded_logs.py`).
"""
