"""A small request for each study that a client can start."""

import json
from dataclasses import asdict, is_dataclass

from simulator.scenarios.document import FORMAT, parse
from simulator.studies.experiment.exports.tables import export_cell
from simulator.studies.hunt.search import hunted
from tests.studies.stress_tables import pool

POOL = pool(40, 3, {"duration_s": 5})
DIAGRAM = parse({"format": FORMAT, "system": "architecture", "duration_s": 5})
BROKEN_PAXOS = hunted(parse({"format": FORMAT, "system": "paxos", "config": {"faulty": "promise_is_not_persisted"}}))
CASES = {
    "grid": ("experiment", POOL, {"axes": [{"path": "arrivals.rate_per_s", "values": [20, 40]}], "seeds": 4}),
    "sizing": ("experiment", POOL, {"kind": "sizing", "sizing": {"low": 2, "high": 6, "below_ms": 900}, "seeds": 6}),
    "stress": ("stress", POOL, {"tests": ["crash"], "seeds": 2, "fault_s": 2, "proxy": "traefik"}),
    "fix": ("fix", POOL, {"tests": ["crash"], "seeds": 2, "fault_s": 2, "locks": ["strategy"]}),
    "question": ("question", DIAGRAM, {"key": "capacity"}),
    "hunt": ("hunt", BROKEN_PAXOS, {"seeds": 12}),
}


def show(verdict):
    """As text, for comparison."""
    if hasattr(verdict, "cells"):  # an experiment also has a random id
        verdict = [export_cell(cell) for cell in verdict.cells]
    return json.dumps(asdict(verdict) if is_dataclass(verdict) else verdict, sort_keys=True, default=str)
