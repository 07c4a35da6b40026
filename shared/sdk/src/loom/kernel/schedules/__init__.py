"""Schedules, which start a workflow at the times of a cron expression or of an interval."""
