"""Work that the replicas of a service divide: heartbeats, leader leases, sweeps and surveys."""
