"""A day in a tea shop: sample data for pictures and tests of the console, made by running real workflows."""
