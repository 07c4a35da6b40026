"""`loom replay` checks new code against the event logs of open executions, or in a *backtest* of ended ones.

`command.py` reads the logs (`logs.py`) and passes them to child processes (`processes.py`). Only those import the
user's workflows (`child.py`) and replay them (`verdicts.py`), so code that hangs or exits is just a finding.
"""
