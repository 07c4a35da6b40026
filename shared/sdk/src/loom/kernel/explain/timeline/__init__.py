"""The timeline of an execution, which `loom show` and the console share: a row for each step, child and wait."""
