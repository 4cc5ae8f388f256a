"""Handwritten transaction histories: semantics, edge cases and the search limit."""

import json
from random import Random

import pytest

from simulator.judges.consistency.history import History
from simulator.judges.consistency.malformed import Malformed
from simulator.judges.consistency.reading import read
from simulator.judges.telling import jepsen
from simulator.judges.transactions.judging import judge
from tests.judges.json_lines import json_lines
from tests.judges.transactions import stores
from tests.proof import single_seeds


def judged(*lines, initial=None):
    """Check sequential transactions, each written like "r x 1, w y 2", in the order given."""
    entries = []
    for line in lines:
        steps = [[f, key, json.loads(value)] for f, key, value in (step.split(maxsplit=2) for step in line.split(", "))]
        entries += [{"type": kind, "process": 0, "f": "txn", "value": steps} for kind in ("invoke", "ok")]
    (history,) = read("\n".join(map(json.dumps, entries)))
    assert history.transactional
    return judge(History(history.history.operations, initial=initial))


def verdicts(found):
    return {verdict.model: verdict.verdict for verdict in found.verdicts}


def names(found):
    return [anomaly.name for anomaly in found.anomalies]


def test_anomaly_explanation_text():
    (skew,) = judged("r x null, w y 1", "r y null, w x 1").anomalies
    assert skew.template == (
        "At least two consecutive transactions in this cycle each missed a write by the next transaction, so no serial order exists."
    )
    assert [link.template.format(**link.values) for link in skew.links] == [
        "T0 read null from x and did not see 1, which T1 wrote.",
        "T1 read null from y and did not see 1, which T0 wrote.",
    ]


def test_future_and_thin_air_reads_are_detected():
    assert names(judged("r x 1, w x 1")) == ["future-read"]
    assert names(judged("r x [1], append x 1")) == ["future-read"]
    assert names(judged("r x 3")) == ["thin-air-read"]


def test_internal_anomaly_verdict_per_isolation_level():
    found = judged("w x 1", "w x 2, r x 1")
    assert names(found) == ["internal"]
    assert verdicts(found) == {
        "strict-serializable": "no",
        "serializable": "no",
        "snapshot-isolation": "no",
        "repeatable-read": "unknown",
        "read-committed": "unknown",
        "read-uncommitted": "yes",
    }


def test_registers_can_have_initial_value():
    assert set(verdicts(judged("r x 0, w x 1", "r x 1", initial=0)).values()) == {"yes"}
    assert names(judged("r x 0, w x 1", "r x 1")) == ["thin-air-read"]


def test_two_updates_of_the_initial_value_are_a_lost_update_unless_it_was_written_again():
    assert "lost-update" in names(judged("r x 0, w x 1", "r x 0, w x 2", initial=0))
    assert set(verdicts(judged("r x 0, w x 1", "r x 1, w x 0", "r x 0, w x 2", initial=0)).values()) == {"yes"}


def test_duplicate_writes_are_checked_where_decidable():
    found = judged("w x 1", "w x 1", "r x 1")
    assert set(verdicts(found).values()) == {"yes"}, "some order explains it, whoever was read"
    found = judged("r x 1, w y 1", "w x 1, r y null", "w x 1, r y null")
    assert verdicts(found)["serializable"] == "yes"
    found = judged("r x 1, w y 1", "r y 1, w x 1", "r y 1, w x 1")
    assert (verdicts(found)["serializable"], verdicts(found)["snapshot-isolation"]) == ("no", "unknown")
    assert "more than once" in found.verdicts[2].template
    assert verdicts(judged("w x 1", "w x 1", "r x 1, r y 5"))["serializable"] == "no"


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("w x 1, append x 2", "{key} cannot be checked, because it has both writes and appends."),
        ("inc x 1, r x 1", "These operation types cannot be checked: {kinds}."),
    ],
)
def test_only_registers_and_lists_are_checked(line, said):
    assert {verdict.template for verdict in judged(line).verdicts} == {said}


def test_processes_and_invocations_are_optional():
    paper = (
        "{:type :invoke :value [[:append x 1]]} {:type :ok :value [[:append x 1]]}"
        "{:type :invoke :value [[:r x nil]]} {:type :ok :value [[:r x nil]]}"
    )
    (history,) = read(paper)
    assert history.transactional and verdicts(judge(history.history))["strict-serializable"] == "no"
    (history,) = read("{:type :ok :value [[:append x 1]]} {:type :ok :value [[:r x nil]]}")
    assert set(verdicts(judge(history.history)).values()) == {"yes"}, "without beginnings, they ran at the same time"


@pytest.mark.parametrize("seed", range(20))
def test_a_round_trip_changes_no_verdict(seed):
    made = stores.history(seed, stores.ReadCommitted, seed % 2 == 0, transactions=12)
    rows = [operation.row() | {"outcome": None if operation.completed_ns is None else operation.outcome} for operation in made.operations]
    known = judge(made)
    for text in ("".join(jepsen.edn_lines(rows)), "".join(json_lines(rows)), "\n".join(map(json.dumps, rows))):
        (again,) = read(text)
        found = judge(again.history)
        assert again.transactional and (verdicts(found), names(found)) == (verdicts(known), names(known))


def test_exhausted_search_reports_unknown():
    entries = stores.entries(1, stores.Snapshots, lists=False, transactions=300, processes=20, keys=6, lost=0)
    ended = [completion | {"process": number} for number, completion in enumerate(entry for entry in entries if entry["type"] == "ok")]
    Random(1).shuffle(ended)
    text = "\n".join(json.dumps(record) for kind in ("invoke", "ok") for record in (entry | {"type": kind} for entry in ended))
    (history,) = read(text)
    assert verdicts(judge(history.history))["snapshot-isolation"] == "yes"
    short = judge(history.history, steps=20)
    assert short.verdicts[2].verdict == "unknown" and short.verdicts[2].values["steps"] >= 20


ODD = [None, True, -1, 2.5, "r", "x", "", [], {}, [None], ["r"], ["append", "x", 1], [["w", "x", 1]], {"f": "txn"}, 2**70, "txn", "invoke"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", single_seeds(100, soak=300))
def test_corrupt_history_is_checked_or_raises_with_line_number(seed):
    chance = Random(seed)
    entries = json.loads(json.dumps(stores.entries(seed, chance.choice([stores.Store, stores.Dirty]), seed % 2 == 0, transactions=5)))
    for _ in range(chance.randint(1, 4)):
        _spoil(chance, entries)
    try:
        for parsed in read("\n".join(map(json.dumps, entries))):
            judge(parsed.history)
    except Malformed as trouble:
        assert str(trouble).startswith("Line ")


def _spoil(chance, value):
    """Replace, remove or duplicate one nested element."""
    while True:
        inside = list(value.items()) if isinstance(value, dict) else list(enumerate(value))
        if not inside:
            return
        place, inner = chance.choice(inside)
        if isinstance(inner, dict | list) and inner and chance.random() < 0.8:
            value = inner
            continue
        if chance.random() < 0.3:
            del value[place]
        else:
            value[place] = chance.choice(ODD)
        return
