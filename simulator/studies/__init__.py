"""Studies: questions about a scenario that many runs answer. Each has a folder of its own."""
