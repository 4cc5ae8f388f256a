"""`list` shows what the other commands accept."""

import json

import pytest

from simulator.engine.system import registered
from simulator.inputs.overrides import overridden
from simulator.parts.balancing.strategies import strategies
from simulator.scenarios.library import builtin
from simulator.terminal.command import CommandError
from tests.terminal.screens import as_json, piped, row, shown

pytestmark = pytest.mark.slow


def keys(*words) -> list[str]:
    return [entry["key"] for entry in as_json("list", *words)]


def test_the_lists_are_complete():
    assert {entry["key"]: entry["system"] for entry in as_json("list")} == {key: one.system for key, one in builtin().items()}
    assert keys("systems") == list(registered()) and sorted(keys("strategies")) == sorted(strategies())
    assert keys("bugs", "raft") == keys("bugs", "raft-split-vote") == list(registered()["raft"].actors.twins)
    assert set(keys("invariants", "paxos")) == {one.key for one in registered()["paxos"].actors.properties}


@pytest.mark.proof
def test_a_pipe_gets_one_line_an_entry_and_a_terminal_gets_groups():
    assert [line.split()[:2] for line in piped("list").splitlines()[1:]] == [[entry["key"], entry["system"]] for entry in as_json("list")]
    assert shown("list").count("█") == len(registered()) + 1
    for words in ([], ["systems"], ["strategies"], ["bugs"], ["invariants", "raft"], ["options", "architecture"]):
        assert max(len(line) for line in shown("list", *words, columns=60).splitlines() if "distviz " not in line) <= 60


def test_filters():
    assert keys("paxos") == [key for key, one in builtin().items() if one.system == "paxos"]
    assert "log-acks" in keys("KAFKA") and keys("raft", "figure 8") == ["raft-figure-8", "raft-figure-8-broken"]
    assert row(piped("list", "options", "raft", "fsync"), "disk.fsync_ms")[:2] == ["0", "ms"]
    assert "strategy.points" in keys("options", "calm", "--set", "strategy.name=ring_hash")


@pytest.mark.parametrize("key", ["calm", "raft-first-election", "mapreduce-word-count"])
def test_set_takes_every_listed_option_with_its_value(key):
    options = as_json("list", "options", key)
    changed = overridden(builtin()[key], [f"{one['key']}={json.dumps(one['value'])}" for one in options])
    assert len(options) > 20 and changed.options == builtin()[key].options


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        (["sytems"], r"Did you mean systems\?"),
        (["electon"], r"Did you mean election\?"),
        (["options", "rafft"], r"Did you mean raft\?"),
        (["options"], "Name a system"),
        (["bugs", "calm"], "has no planted bugs"),
        (["--set", "a=1"], "only to `list options`"),
    ],
)
def test_wrong_input_gets_one_sentence(words, sentence):
    with pytest.raises(CommandError, match=sentence):
        piped("list", *words)
