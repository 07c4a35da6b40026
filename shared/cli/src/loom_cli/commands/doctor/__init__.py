"""`loom doctor` checks a running installation."""
