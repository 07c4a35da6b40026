"""JSON Schemas of the arguments of workflows and of decisions, made from their annotations."""
