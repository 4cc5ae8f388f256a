"""A hunt is guided by default: it keeps what the user set, replays and shrinks, finds more, and raises no false alarm."""

import io
import json
from itertools import islice

import pytest
from django.core.management import call_command

from simulator.engine.custom import script_systems
from simulator.engine.custom.hot_reload import clear_derived
from simulator.engine.system import exchange
from simulator.scenarios import play
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.library import builtin
from simulator.studies.hunt import minimization
from simulator.studies.hunt.search import hunted, merged, search, tally_of
from tests.bench._hunt_cases import cases, scenario_key
from tests.systems.planted_bugs import setups
from tests.tools.lease_lock import define

pytestmark = pytest.mark.slow

DEFAULT_FAULTS = ["crash", "pause", "partition", "cut", "delay_link", "lose"]
UNIFORM = {"nemesis": {"strategy": "uniform"}}


def paxos(**nemesis):
    return parse({"format": "distviz-scenario/1", "system": "paxos", "duration_s": 10, "config": {"nemesis": nemesis}})


def with_bug(key, bug, overrides=None):
    return hunted(with_config(builtin()[key], {"faulty": bug}), overrides)


@pytest.fixture
def lease_lock():
    define()
    yield parse({"format": "distviz-scenario/1", "system": "lease_lock", "duration_s": 10})
    exchange(["lease_lock"], {})
    del script_systems._definitions["lease_lock"]
    clear_derived()


def test_the_new_options_are_absent_from_a_scenario_that_does_not_set_them():
    assert set(paxos(strategy="auto", vary=[]).config["nemesis"]) == {"rate_per_s", "faults", "mean_duration_ms", "until_share", "spare"}


@pytest.mark.parametrize(
    ("own", "overrides", "pairs", "vary", "more_faults"),
    [
        ({}, {}, [], ["rate", "duration"], True),
        ({"rate_per_s": 3}, {}, [], ["duration"], False),
        ({"mean_duration_ms": 70}, {}, [], ["rate"], True),
        ({}, {"rate_per_s": 2.5, "mean_duration_ms": 500, "faults": DEFAULT_FAULTS}, [], [], False),
        ({}, {}, ["config.nemesis.mean_duration_ms=500"], ["rate"], True),
        ({}, {}, [f"nemesis={json.dumps({'faults': DEFAULT_FAULTS})}"], ["rate", "duration"], False),
        ({}, {"vary": []}, [], [], True),
    ],
)
def test_only_what_nobody_has_set_is_varied(own, overrides, pairs, vary, more_faults):
    document = hunted(paxos(**own), {"nemesis": overrides}, pairs)
    nemesis = document.config["nemesis"]
    assert (nemesis["strategy"], nemesis.get("vary", [])) == ("guided", vary)
    assert nemesis["faults"] == DEFAULT_FAULTS + ["crash_at", "slow_disk"] * more_faults
    assert hunted(document).config == document.config


def test_a_setting_on_a_hunted_scenario_is_no_longer_varied():
    assert hunted(hunted(paxos()), {"nemesis": {"rate_per_s": 9}}).config["nemesis"]["vary"] == ["duration"]


@pytest.mark.proof
def test_the_uniform_strategy_is_the_nemesis_of_a_plain_run():
    plain = with_config(builtin()["paxos-duel"], {"faulty": "ignores_accepted", "nemesis": {"rate_per_s": 1.25}})
    assert search(with_bug("paxos-duel", "ignores_accepted", UNIFORM), range(1, 21)) == search(plain, range(1, 21))


@pytest.mark.proof_rows("pairs0-None")
@pytest.mark.parametrize(("pairs", "overrides"), [([], None), (["nemesis.strategy=uniform"], UNIFORM)])
def test_the_command_is_guided_unless_told_otherwise(pairs, overrides):
    out = io.StringIO()
    call_command("hunt", "paxos-duel", "--seeds=10", "--json", *(f"--set={pair}" for pair in pairs), stdout=out)
    assert json.loads(out.getvalue())["events"] == search(with_bug("paxos-duel", "none", overrides), range(1, 11))["events"]


@pytest.mark.proof
def test_chunks_of_seeds_are_independent():
    document, seeds = with_bug("paxos-duel", "ignores_accepted"), range(1, 31)
    whole = search(document, seeds)
    assert whole["violations"] and whole == merged(search(document, reversed(seeds[1::2])), search(document, seeds[::2]))


@pytest.mark.proof_rows(
    "mapreduce-word-count-takes_both_attempts",
    "record-append-lease_is_not_waited_out",
    "log-late-write-late_writes_taken",
    "commit-crash-before-prepare-forgets_too_early",
)
@pytest.mark.parametrize(
    ("key", "bug"),
    [
        ("paxos-duel", "promise_is_not_persisted"),
        ("multi-paxos-steady", "ignores_accepted"),
        ("raft-first-election", "counts_itself_twice"),
        ("mapreduce-word-count", "takes_both_attempts"),
        ("record-append", "lease_is_not_waited_out"),
        ("log-late-write", "late_writes_taken"),
        ("edge-bug-to-find", "forgets_when_sent"),
        ("commit-crash-before-prepare", "forgets_too_early"),
    ],
)
def test_the_failing_seed_replays_with_a_trace_and_without_the_nemesis(key, bug):
    document = with_bug(key, bug)
    seed, tally = next((seed, tally) for seed in range(1, 200) if (tally := search(document, [seed]))["violations"])
    assert tally_of(seed, play.simulate(parse(document.document()), seed)) == tally
    found = tally["earliest"][0]
    shrinking = minimization.step(document, minimization.begin(document, seed, found["property"]))
    assert (shrinking["state"], shrinking["breach"]["at_ns"]) == ("going", found["at_ns"])


@pytest.mark.proof
def test_an_architecture_is_checked_without_verdicts_as_in_a_full_run():
    document = with_bug("architecture-bug-to-find", "forgets_what_it_did")
    tally = search(document, [1])
    assert tally["violations"] and tally == tally_of(1, play.simulate(document, 1))


@pytest.mark.proof
def test_a_lost_promise_shrinks_to_a_few_actions_with_a_restart():
    document = with_bug("paxos-duel", "promise_is_not_persisted")
    found = search(document, range(1, 101))["earliest"][0]
    shrinking = minimization.begin(document, found["seed"], found["property"])
    while shrinking["state"] not in minimization.OVER:
        shrinking = minimization.step(document, shrinking)
    kinds = [action["kind"] for action in shrinking["actions"]]
    assert shrinking["state"] == "done" and "restart" in kinds and len(kinds) <= 10
    assert play.simulate(parse(minimization.scheduled(document, shrinking).document()))["breaches"][0]["property"] == found["property"]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("key", "bug", "seeds"), [("paxos-duel", "promise_is_not_persisted", 300), ("record-append", "lease_is_not_waited_out", 80)]
)
def test_guided_finds_a_rare_bug_at_least_three_times_as_often(key, bug, seeds):
    guided, uniform = (search(with_bug(key, bug, overrides), range(1, seeds + 1))["violations"] for overrides in (None, UNIFORM))
    assert guided >= 3 * max(uniform, 1)


@pytest.mark.proof
def test_clients_that_reach_both_sides_of_a_partition_expose_stale_reads():
    scenario = cases()["tuned/replicated_store-reads_without_checking"].scenario("reads_without_checking", 1)
    guided, uniform = (search(hunted(scenario, overrides), range(1, 31))["violations"] for overrides in (None, UNIFORM))
    assert guided >= 2 * max(uniform, 1)


@pytest.mark.proof
def test_a_lease_lock_without_fencing_fails_under_a_long_pause_or_delay(lease_lock):
    document = hunted(with_config(lease_lock, {"faulty": "no_fencing"}))
    seeds = list(islice((seed for seed in range(1, 301) if search(document, [seed])["violations"]), 2))
    assert len(seeds) == 2
    assert search(hunted(lease_lock), [*seeds, *range(301, 331)])["violations"] == 0


@pytest.mark.parametrize("name", [name for name in cases() if name.startswith("tuned/")])
def test_each_planted_bug_is_found(name):
    case = cases()[name]
    assert any(search(hunted(case.scenario(case.bug, seed)), [seed])["violations"] for seed in range(1, 401))


@pytest.mark.proof_rows("sequences_forgotten-759005")
@pytest.mark.parametrize(
    ("setup", "seed"),
    [("late_writes_taken", 758003), ("late_writes_taken", 758009), ("late_writes_taken", 758014), ("sequences_forgotten", 759005)],
)
def test_a_deposed_partition_leader_raises_no_alarm(setup, seed):
    """In these seeds it appends a late transactional write, or its high watermark is ahead of the new leader's."""
    assert search(hunted(setups()[f"replicated_log-{setup}"].scenario("none", seed)), [seed])["properties"] == {}


@pytest.mark.proof_rows("federated-masked-sum", "federated-old-answer", "log-group-two-owners")
@pytest.mark.parametrize("key", sorted({scenario_key(setup) for setup in setups().values()}))
def test_a_correct_protocol_raises_no_alarm(key):
    assert search(with_bug(key, "none"), range(1, 4))["properties"] == {}
