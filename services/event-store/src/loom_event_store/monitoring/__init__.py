"""The backgrounds that measure the store. Nothing is decided from their numbers.

- `gauges.py` sets the metrics that come from tables, and `queue_gauge.py` that of each queue.
- `backlogs.py` logs a warning if work or a hint has waited too long.
- `stats_loop.py` keeps the stats up to date.

**A chart is drawn.** `console/charts.py` draws rows of the table `tallies`. No call writes them. After writes,
`stats_loop.py` runs the rounds of `storage/stats.py`, which add up the heads that have started or ended since a cursor.
"""
