"""Reads what a user brings: scenario files, exported runs, logs, proxy configurations and changed options."""
