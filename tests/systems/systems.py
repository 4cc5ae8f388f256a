"""What the tests that hold for every registered system share."""

import json
from functools import cache

import simulator.systems  # noqa: F401 (registers them)
from simulator.engine.clock import S
from simulator.engine.faults import FAULTS
from simulator.engine.simulation import plan
from simulator.engine.system import System, registered
from simulator.scenarios import library
from simulator.conformance.subject import Subject

SYSTEMS = registered()
ACTORS = {key: facts for key, facts in SYSTEMS.items() if facts.kernel == "actors" and not facts.compiled}
SPAN = plan(10 * S)
"""Tests look at the first second; the Plan of a longer run takes fewer samples in it."""
ROUGH = {"rate_per_s": 4.0, "mean_duration_ms": 200.0}


def documents(key: str) -> list:
    """The built-in scenarios of a system."""
    return [document for document in library.builtin().values() if document.system == key]


FEW = 200
"""Nodes up to which a scenario's Config is tried with everything breaking: a partition cuts every pair of links."""


def configs(key: str) -> list[dict]:
    """The system's default Config, and one for each built-in scenario of it that is not too large, without doubles."""
    found = [{}] + [document.config for document in documents(key) if not _is_large(document)]
    return [config for place, config in enumerate(found) if config not in found[:place]]


def _is_large(document) -> bool:
    return document.facts.kernel == "actors" and len(document.facts.actors.cast(document.options)) > FEW


def start(facts: System, seed: int = 1, cut=SPAN, keep: bool = True, **config):
    """A run of the system, at 0."""
    options = facts.config.model_validate_json(json.dumps(config))
    if facts.kernel == "actors":
        return facts.build(options, seed, cut, {}, {}, keep)
    return facts.build(options, seed, cut, {}, {})


def own_actions(facts: System) -> list:
    """The actions of a system other than the engine's faults."""
    return [spec for spec in facts.actions if spec not in FAULTS and spec.kind != "crash_at"]


@cache
def subject(key: str) -> Subject:
    """The system with its built-in scenarios, as the conformance checks take it."""
    return Subject(SYSTEMS[key], {name: document for name, document in library.builtin().items() if document.system == key})


def roles(facts: System) -> list[type]:
    """Every Node class of the system's own."""
    return subject(facts.key).roles
