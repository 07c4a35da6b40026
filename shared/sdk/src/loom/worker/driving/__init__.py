"""The parts that drive a workflow function: replayed events, attempts at steps, and deadlines."""
