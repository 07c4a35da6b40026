"""The commands. `loom NAME` is in the module or folder `NAME`. Only the four services share one, `services`."""
