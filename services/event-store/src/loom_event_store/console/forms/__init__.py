"""Forms for JSON values: `fields.py` makes them from a schema, `controls.py` shows them, `typed.py` reads them."""
