"""The pages behind the buttons. A GET asks, and a POST to the same address makes ordinary calls.

- `routes.py` lists the dialogs, and `questions.py` has the page that they share.
- `action.py` has the actions on executions. `executions.py` applies one to an execution, and `bulk.py` to a list.
- `start.py`, `approvals.py`, `flow_control.py` and `schedules.py` have the other buttons.

**An operator presses a button.** It leads to a page whose form pins what it shows. The POST makes ordinary calls
through `form.py`, which checks each as its REST route does. `refuse_forgery` in `loom_servicekit/access/gate.py` runs
before any page.
"""
