"""Calls of step functions: the threads and places in which they run, and their reports."""
