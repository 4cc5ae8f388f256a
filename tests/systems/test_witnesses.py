"""Every planted bug of a built-in system violates its invariant under the seed stored in witnesses.json."""

from dataclasses import replace

import pytest

from simulator.engine.system import registered
from simulator.scenarios.play import prepare
from simulator.studies.hunt.search import search as hunt
from tests.builtin import systems
from tests.quick import played
from tests.systems import witnesses
from tests.systems.planted_bugs import setups
from tests.systems.witnesses import history_verdict, replay, stored

every_witness = pytest.mark.parametrize(
    ("system", "setup"), [pytest.param(setup.system, setup, id=name) for name, setup in setups().items()]
)
SAMPLE = setups()["paxos-ignores_accepted"]


def hunted_witnesses():
    """The hunt is the same for every bug, so the soak has most. The bugs of architectures, which have a kernel of their own, all stay."""
    kept = {(setup.system, setup.in_history): name for name, setup in reversed(setups().items())}.values()
    return [
        pytest.param(setup.system, setup, id=name, marks=() if name in kept or setup.system == "architecture" else pytest.mark.soak)
        for name, setup in setups().items()
    ]


@pytest.mark.parametrize("system", systems())
def test_every_planted_bug_has_a_setup_and_every_setup_a_planted_bug(system):
    listed = {setup.bug for setup in setups().values() if setup.system == system and not setup.variant}
    assert listed == set(registered()[system].actors.twins), (
        "list each planted bug in tests/systems/planted_bugs.py, then run `make witnesses`"
    )


def test_stored_witnesses_match_setups():
    expected = {name: setup.invariant for name, setup in setups().items()}
    assert {name: witness["invariant"] for name, witness in stored().items()} == expected, "run `make witnesses`"
    assert [name for name, witness in stored().items() if witness["seed"] not in setups()[name].seeds] == []


@pytest.mark.proof_rows(
    "architecture-fresh_timeouts", "replicated_log-acknowledges_before_the_isr", "replicated_log-isr_used_before_it_is_stored"
)
@every_witness
def test_the_witness_violates_its_invariant_only_with_the_bug(system, setup):
    """The run without the bug stops at the same simulated time as the run with it."""
    seed = stored()[setup.name]["seed"]
    run = replay(setup, seed)
    assert setup.invariant in run.violated, f"if the random draws have changed, run `make witnesses ONLY={system}`"
    correct = prepare(setup.scenario("none", seed), seed, keep=False)
    correct.rush(lambda: correct.now_ns >= run.until_ns)
    assert correct.breaches == {}
    assert not setup.in_history or history_verdict(correct, setup.invariant) == "yes"


@pytest.mark.slow
@pytest.mark.parametrize(("system", "setup"), hunted_witnesses())
def test_hunt_reports_witness_and_full_run_without_bug_has_no_violation(system, setup):
    seed = stored()[setup.name]["seed"]
    found = hunt(setup.scenario(setup.bug, seed), [seed], model=setup.invariant if setup.in_history else "")
    assert setup.invariant in found["properties"]
    assert played(setup.scenario("none", seed), seed).breaches == {}


def test_search_keeps_valid_witness_and_replaces_stale_one(monkeypatch):
    monkeypatch.setattr(witnesses, "search", lambda _setup: 77)
    valid = {SAMPLE.name: stored()[SAMPLE.name]}
    assert witnesses.updated(valid, [SAMPLE]) == (valid, [])
    fixed = replace(SAMPLE, scenario=lambda _faulty, seed: SAMPLE.scenario("none", seed))
    assert witnesses.updated(valid, [fixed]) == ({SAMPLE.name: {"seed": 77, "invariant": "agreement"}}, [])


def test_the_search_accepts_only_the_named_invariant():
    seed = stored()[SAMPLE.name]["seed"]
    setup = replace(SAMPLE, seeds=range(seed, seed + 1))
    assert witnesses.search(setup) == seed
    table, (message,) = witnesses.updated({}, [replace(setup, invariant="validity")])
    assert table == {}
    assert message.startswith(f"paxos-ignores_accepted: no seed from {seed} to {seed} violates validity") and "agreement" in message
