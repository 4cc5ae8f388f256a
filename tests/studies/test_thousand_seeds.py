"""A thousand seeds of every built-in system, spread over its scenarios without a planted bug: they violate only what they declare.

Once as the scenarios are, and once as a hunt runs them, with the usual nemesis. The load balancer has neither invariants nor a
nemesis, so its runs must end, refuse no action and account for every request.

The soak runs a thousand fresh seeds. Outside it, each protocol gets a short hunt, and Paxos two hundred fixed seeds.
"""

from collections.abc import Sequence
from functools import cache

import pytest

from simulator.engine.system import registered
from simulator.scenarios.document import parse
from simulator.studies.hunt.search import expected_events, with_nemesis
from tests.builtin import builtin, systems
from tests.proof import soak_seeds
from tests.quick import played
from tests.scenarios.expected_violations import list_possible
from tests.scenarios.seed_shares import SEEDS, WEIGHTS, schedule

pytestmark = pytest.mark.slow

PROTOCOLS = [key for key in systems() if registered()[key].kernel == "actors"]
PIECES = [range(first, first + 25) for first in range(1, SEEDS + 1, 25)]
QUICK = {"architecture", "edge", "map_reduce", "paxos", "sharded_files", "two_phase_commit"}
"""Systems whose smallest scenarios take only milliseconds."""


@cache
def correct(system: str) -> list[str]:
    """The scenarios of a system that have no planted bug, those with the fewest events first."""
    documents = {
        key: scenario
        for key, scenario in builtin().items()
        if scenario.system == system and scenario.config.get("faulty", "none") == "none"
    }
    return sorted(documents, key=lambda key: (expected_events(documents[key]), key))


@cache
def scenarios_by_seed(system: str) -> dict[int, str]:
    """The scenario that runs under each seed."""
    return schedule(correct(system))


def check(key: str, seed: int, nemesis: bool = False) -> None:
    """Run a scenario, and fail if it violates an invariant that it does not declare."""
    document = builtin()[key]
    playing = played(with_nemesis(document) if nemesis else document, seed)
    if document.system in PROTOCOLS:
        assert set(playing.breaches) <= list_possible(key), (key, seed)
    else:
        summary, in_flight = playing.summary(), int(playing._simulation.cells["in_system"])
        unfinished = summary["sent"] - summary["ok"] - summary["failed"]
        assert summary["ok"] > 0, (key, seed)
        # The summary leaves out requests of the warm-up, and some of those may still be in flight.
        assert 0 <= unfinished <= in_flight if document.warm_up_ns else unfinished == in_flight, (key, seed)


def list_cases(keys: Sequence[str]) -> list:
    """Parameter values (system, seeds). Paxos is cheap enough to run two hundred fixed seeds on every change."""
    cases = [pytest.param("paxos", piece, id=f"paxos-{piece[0]}-{piece[-1]}") for piece in PIECES[:8]]
    for system in keys:
        for piece in soak_seeds(SEEDS, len(PIECES)):
            cases.append(pytest.param(system, *piece.values, id=f"{system}-{piece.id}", marks=piece.marks))
    return cases


def check_seeds(system: str, seeds: range, nemesis: bool) -> None:
    """The schedule repeats after a thousand seeds."""
    for seed in seeds:
        check(scenarios_by_seed(system)[(seed - 1) % SEEDS + 1], seed, nemesis)


@pytest.mark.parametrize(("system", "seeds"), list_cases(systems()))
def test_the_correct_version_violates_only_what_is_declared(system, seeds):
    check_seeds(system, seeds, nemesis=False)


@pytest.mark.parametrize(("system", "seeds"), list_cases(PROTOCOLS))
def test_a_hunt_finds_only_what_is_declared(system, seeds):
    check_seeds(system, seeds, nemesis=True)


@pytest.mark.proof_rows("architecture", "federated_learning", "map_reduce", "sharded_files")
@pytest.mark.parametrize("system", PROTOCOLS)
def test_a_short_hunt_finds_only_what_is_declared(system):
    """In the two smallest scenarios of each system."""
    for key in correct(system)[:2]:
        for seed in range(1, 6 if system in QUICK else 3):
            check(key, seed, nemesis=True)


@pytest.mark.parametrize("seed", [751364770, 751364887, 751365293, 751365383])
def test_a_promise_is_broken_only_because_the_disk_is_lost(seed):
    wiped = with_nemesis(builtin()["paxos-lost-disk"])
    intact = wiped.document()
    intact["actions"] = [action | {"kind": action["kind"].removesuffix("_wiped")} for action in intact["actions"]]
    assert "promise_kept" in played(wiped, seed).breaches
    assert not played(parse(intact), seed).breaches


@pytest.mark.parametrize("system", systems())
def test_every_scenario_gets_seeds_and_they_are_spread_evenly(system):
    for key in correct(system):
        counts = [sum(scenarios_by_seed(system)[seed] == key for seed in piece) for piece in PIECES]
        assert sum(counts) >= 4 and max(counts) - min(counts) <= 2, key


def test_only_existing_scenarios_have_a_weight():
    assert set(WEIGHTS) <= {key for system in systems() for key in correct(system)}
