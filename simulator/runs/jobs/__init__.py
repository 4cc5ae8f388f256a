"""Jobs: all work whose cost depends on a user's input runs in a process with limits on memory and wall time (docs/reference/limits.md)."""
