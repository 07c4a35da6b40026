"""The commands. `loom NAME` is in the module or folder `NAME`."""
