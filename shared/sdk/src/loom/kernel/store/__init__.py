"""The contract between the rules and a store: the rows to read and write, and the checks of what callers send."""
