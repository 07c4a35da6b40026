"""The attempts at steps: their tasks, permits and reservations, and the backoffs between them."""
