"""Errors in a system's code are reported with location, seed and time. Also covers properties that wait for all nodes to start."""

import json
import re

import pytest

from simulator.engine.clock import MS
from simulator.engine.properties import always, sometimes
from simulator.engine.protocol import Protocol
from simulator.engine.runtime.failure import place_of
from tests.tools import toys
from tests.tools.changed_system import changed_system

LATE = {"stagger_ms": 100}


def toy(*properties, seed=7, **config):
    """A run of the toy system that checks `properties` instead of its default ones."""
    options = toys.Config.model_validate_json(json.dumps(config))
    return Protocol(changed_system(toys.TOY, properties=properties), options, seed, toys.WHOLE, {})


def test_handler_error_reports_handler_seed_and_time():
    run = toys.start(seed=7)
    toys.do(run, "peer-0", "chat", hops="many")
    with pytest.raises(TypeError) as failed:
        toys.after(run, 5)
    place = place_of(failed.value)
    assert re.match(r"With seed 7, at 0.001000000 s, Peer.on_chat of peer-\d raised TypeError: .*\.$", place)


def test_property_error_reports_its_description_and_unstarted_nodes():
    @always("Everybody has heard of the last one.", watch=("passed",))
    def known(world):
        return {"peer-0": None}[world.ordered[-1].id]

    run = toy(known, chats=100, **LATE)
    with pytest.raises(KeyError) as failed:
        run.advance(1000 * MS)
    place = place_of(failed.value)
    assert "seed 7" in place and "“Everybody has heard of the last one.”" in place and "KeyError: 'peer-2'" in place
    assert "had not started yet" in place and "started=True" in place


def test_engine_api_misuse_has_no_error_location():
    run = toys.start()
    toys.after(run, 5)
    with pytest.raises(AssertionError) as failed:
        run.advance(0)
    assert place_of(failed.value) == ""


@pytest.mark.proof
def test_started_property_is_checked_only_after_all_nodes_start():
    asked = []

    def check(world):
        asked.append(all(("", None) not in node.timers for node in world.ordered))

    early, late = (always("It is looked at.", watch=("passed", "health"), started=started)(check) for started in (False, True))
    toy(early, chats=100, **LATE).advance(1000 * MS)
    assert not all(asked)
    asked.clear()
    toy(late, chats=100, nemesis={"rate_per_s": 20.0, "faults": ["crash"], "mean_duration_ms": 20.0}, **LATE).advance(1000 * MS)
    assert asked and all(asked)


def test_early_coverage_is_recorded_when_last_node_starts():
    @sometimes("The first one has begun a chat.", watch=("heard",), started=True)
    def begun(world):
        return bool(world.ordered[1].heard)

    run = toy(begun, **LATE)
    births = sorted((node.timers[("", None)].due_ns, run.cluster.at_ns(node.timers[("", None)].event)) for node in run.cluster.ordered)
    last_ns = births[-1][1]
    toys.do(run, "peer-0", "tell", to="peer-1")
    run.advance(last_ns - 1)
    assert not run.cluster.telling.reached
    run.advance(1000 * MS)
    assert run.cluster.telling.reached == {"begun": last_ns}
