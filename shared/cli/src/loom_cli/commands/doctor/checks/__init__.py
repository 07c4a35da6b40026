"""The checks of `loom doctor`, one module for each part of an installation."""
