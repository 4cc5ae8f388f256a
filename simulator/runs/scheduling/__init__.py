"""Scheduling of work: admission, the task queue, leases, and the state of workers."""
