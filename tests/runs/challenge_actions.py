"""Actions that solve and that fail the challenge `commit-in-doubt`."""

S = 1_000_000_000
SOLVES = {"kind": "crash", "target": "coordinator-0"}
FAILS = {"kind": "crash", "target": "participant-0"}
