"""An owner's call without an SQL function, in two statements and with no lock between them (ADR 28).

The first statement reads, and the kernel decides. The second locks, repeats the decision's reads, and writes if their
rows are the same and the lease still lives. So the kernel would have decided the same under those locks.

- `groups.py` joins the calls that arrive together or wait for one budget or rate, so that they share both statements.
- `decisions.py` runs the statements, and the kernel between them.
- `reads.py` lists what a call will probably read, and `view.py` gives the kernel those rows.

Refusals, and decisions that need other rows, are left to `kernel_decisions.py`.
"""
