"""The isolation of executions that may have killed workers. Each runs in a process of its own.

**An execution kills its workers.** After two claims in a row without progress, the execution is quarantined. A worker
then starts its own program again and passes the execution to that process over a socket. If that process dies, the
worker reports the failure when it releases the execution. The third such report blocks the execution.
"""
