"""Failed and blocked executions by their cause, and everything else that needs attention."""
