"""The options of `@loom.step` that need code of their own. Each module checks one option, and applies it to a call."""
