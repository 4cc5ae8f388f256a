"""The verdicts of a stress test, and everything that an interface shows of it."""
