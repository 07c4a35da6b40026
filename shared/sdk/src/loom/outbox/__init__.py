"""Starts and messages that take effect exactly if a transaction in the application's own Postgres commits.

Steps with a `transaction` use the same drivers, through `transactions.py`.
"""
