"""A small OpenAPI document for generators of clients, with a typed start for each workflow of a namespace.

A typed start is no route of its own. It describes the ordinary start by name, with the schemas that workers publish.

- `route.py` reads the workflows, and `document.py` puts the document together
- `starts.py` describes the workflows
- `schemas.py` reduces JSON Schema to the part that generators understand, and `names.py` does that for names and texts
"""
