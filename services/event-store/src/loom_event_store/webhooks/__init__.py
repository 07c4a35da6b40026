"""Webhooks: providers such as GitHub and Stripe start a workflow with a signature instead of an API key.

- `settings.py` reads the webhooks that the operator has opened. Without them, the route starts nothing.
- `signatures.py` checks a request in the way of its provider, and names the delivery.
- `bodies.py` turns its body into the workflow's argument, which `pieces.py` checks.
- `route.py` connects these, and starts one execution for each delivery.

Only signed bytes decide what starts, because whoever has seen a delivery can repeat it with other headers.
"""
