"""A small scenario and lanes for the tests of the "My work" page."""

LANES = [
    {"title": "Round robin", "config": {"strategy": {"name": "round_robin"}}},
    {"title": "Random", "config": {"strategy": {"name": "random"}}},
]
PAXOS = {"format": "distviz-scenario/1", "system": "paxos", "title": "Three acceptors", "duration_s": 1, "config": {}}
