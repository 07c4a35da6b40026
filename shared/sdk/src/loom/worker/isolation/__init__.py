"""The isolation of executions that may have killed workers. Each runs in a process of its own."""
