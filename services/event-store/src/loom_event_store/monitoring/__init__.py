"""The backgrounds that measure the store: gauges, stats and warnings about backlogs."""
