"""Workload models for queueing systems: request sources, arrival times and service times."""
