"""A misspelt key or value gets a suggestion, on the command line and in Python."""

import pytest

import distviz
from simulator.runs import Mistake
from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.files import builtin_files
from simulator.scenarios.spelling import similar
from simulator.terminal.command import CommandError
from tests.terminal.screens import piped

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("scenario", "key", "value", "meant"),
    [
        ("paxos-duel", "netwrk.loss", 0, "network"),
        ("paxos-duel", "network.bandwidth", 3, "network.bandwidth_kb_s"),
        ("paxos-duel", "loss", 0, "network.loss"),
        ("paxos-duel", "duration", 3, "duration_s"),
        ("paxos-duel", "sede", 3, "seed"),
        ("paxos-duel", "faulty", "ignores-accepted", "ignores_accepted"),
        ("paxos-duel", "network.delay.law", "unifrom", "uniform"),
        ("paxos-duel", "nemesis.faults", ["crsah"], "crash"),
        ("calm", "servers.0.cuont", 3, "servers.0.count"),
        ("calm", "servers.count", 3, "servers.0.count"),
        ("calm", "strategy.name", "least_conections", "least_connections"),
        ("calm", "strategy", "maglev", "strategy.name=maglev"),
        ("architecture-zone", "parts.shop.cores", 2, "parts.1.cores"),
    ],
)
def test_options(scenario, key, value, meant):
    with pytest.raises(distviz.DistvizError) as in_python:
        distviz.load_scenario(scenario, {key: value})
    with pytest.raises(CommandError) as typed:
        piped("simulate", scenario, "--set", f"{key}={value}".replace("'", '"'))
    assert f"Did you mean {meant}?" in str(in_python.value) and f"Did you mean {meant}?" in str(typed.value)


@pytest.mark.parametrize(
    ("fields", "field", "meant"),
    [
        ({"system": "paxso"}, "system", "paxos?"),
        ({"system": "paxos", "durations_s": 3}, "durations_s", "duration_s?"),
        ({"system": "paxos", "config": {"network": {"delay": {"lwa": "constant"}}}}, "config.network.delay.law", "law instead of lwa?"),
        ({"system": "paxos", "actions": [{"at_ns": 1, "kind": "crahs", "target": "acceptor-0"}]}, "actions.0.kind", "crash?"),
        (
            {"system": "load_balancer", "actions": [{"at_ns": 1, "kind": "slow", "target": "server-0", "params": {"factr": 2}}]},
            "actions.0.params.factr",
            "factor?",
        ),
    ],
)
def test_scenario_files_keep_the_field_that_programs_read(fields, field, meant):
    with pytest.raises(Mistake) as error:
        parse({"format": FORMAT} | fields)
    assert error.value.field == field and f"Did you mean {meant}" in error.value.sentence


@pytest.mark.parametrize(
    ("words", "meant"),
    [
        (["simulate", "--preset", "ngnix"], "nginx"),
        (["hunt", "paxos-duel", "--model", "linearisable"], "linearizable"),
        (["judge", "-", "--model", "serialisable"], "serializable"),
        (["hunt", "paxos-duel", "--seeed", "3"], "--seeds"),
    ],
)
def test_arguments(words, meant):
    with pytest.raises(CommandError, match=rf"Did you mean {meant}\?"):
        piped(*words)


@pytest.mark.proof
def test_a_key_with_one_letter_missing_is_found_and_nonsense_is_not():
    keys = list(builtin_files())
    assert [key for key in keys[::4] if key not in similar(key[:2] + key[3:], keys)] == []
    assert similar("zzzzqq", keys) == similar("", keys) == similar("x" * 100_000, keys) == []
    with pytest.raises(CommandError) as error:
        piped("simulate", "paxos-duel", "--set", "elephant=1")
    assert "Did you mean" not in str(error.value)
