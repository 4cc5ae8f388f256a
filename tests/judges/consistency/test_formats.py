"""History formats: each one round-trips to the same history and gets the same verdict."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from simulator.judges.consistency.history import History
from simulator.judges.consistency.judging import judge
from simulator.judges.consistency.malformed import Malformed
from simulator.judges.consistency.reading import read
from simulator.judges.telling import jepsen
from tests.judges.consistency import objects, stores
from tests.judges.json_lines import json_lines

SHARED = Path(__file__).parents[4] / "shared"
CASES = Path(__file__).parents[2] / "cases"
PUBLIC = SHARED / "histories/public"
TRIED = settings(max_examples=60, derandomize=True, deadline=None, database=None)
KINDS = [
    objects.Lock,
    objects.Set,
    objects.SetThatLoses,
    objects.Counter,
    objects.Text,
    objects.Queue,
    objects.OvertakingQueue,
    objects.QueueThatRepeats,
]


def rows_of(made):
    """Rows as in a run's table, where a client continues after an indeterminate operation."""
    return [
        operation.row() | {"client": operation.client.rstrip("+"), "outcome": None if operation.outcome == "info" else operation.outcome}
        for operation in made.operations
    ]


def edn(rows):
    return "".join(jepsen.edn_lines(rows))


def printed(rows, before=""):
    """Jepsen's printed format, as in history.txt or with a logger prefix on each line."""

    def line(entry):
        told = [str(entry["process"]), f":{entry['type']}", f":{entry['f']}", jepsen.edn(entry["value"])]
        return before + "\t".join(told) + "\n"

    return "".join(line(entry) for entry in jepsen.entries(rows))


FORMATS = {
    "history.edn": edn,
    "a vector": lambda rows: f"[{edn(rows)}]",
    "a list": lambda rows: f"({edn(rows)})",
    "tagged": lambda rows: "".join(f"#jepsen.history.Op{line}" for line in jepsen.edn_lines(rows)),
    "json lines": lambda rows: "".join(json_lines(rows)),
    "json": lambda rows: json.dumps(jepsen.entries(rows), indent=1),
    "history.txt": printed,
    "a console's log": lambda rows: "INFO  jepsen.core - Running test\n" + printed(rows, "INFO  jepsen.util - "),
    "jepsen.log": lambda rows: printed(rows, "2026-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 3] jepsen.util: "),
    "another console": lambda rows: printed(rows, "INFO [2026-01-02 03:04:05,678] jepsen worker 3 - jepsen.util "),
    "rows": lambda rows: "\n".join(map(json.dumps, rows)),
}
TYPED = {
    "Windows": lambda text: text.replace("\n", "\r\n"),
    "old Macs": lambda text: text.replace("\n", "\r"),
    "a terminal's colours": lambda text: "\x1b[32m" + text.replace("\n", "\x1b[0m\n\x1b[1;31m"),
    "empty lines": lambda text: "\n\n" + text.replace("\n", "\n\n \n") + "\n\n",
    "a mark at the start": lambda text: "\ufeff" + text,
}


def seen(history):
    """The fields that the checkers use, ignoring client names."""
    return [
        (operation.f, operation.key, operation.value, operation.result, operation.outcome, operation.begins, operation.ends)
        for operation in history.operations
    ]


@pytest.mark.slow
@pytest.mark.proof_rows("history.edn")
@pytest.mark.parametrize("name", FORMATS)
@TRIED
@given(seed=st.integers(0, 10**6), kind=st.sampled_from(KINDS))
def test_round_trip_preserves_history_and_verdict(name, seed, kind):
    made = objects.history(seed, kind, count=12)
    rows = rows_of(made)
    (found,) = read(FORMATS[name](rows))
    assert seen(found.history) == seen(made)
    known, again = judge(made)[0], judge(replace(found.history, kind=made.kind, by_id={}))[0]
    assert (again.verdict, again.conflict, again.witness) == (known.verdict, known.conflict, known.witness)


@pytest.mark.slow
@pytest.mark.parametrize("typed", TYPED)
@pytest.mark.parametrize("name", FORMATS)
def test_line_endings_and_blank_lines_are_ignored(name, typed):
    for seed in range(6):
        text = FORMATS[name](rows_of(stores.history(seed, count=10, cas=0, keys=(None,))))
        assert seen(read(TYPED[typed](text))[0].history) == seen(read(text)[0].history)


SINGLE = st.none() | st.booleans() | st.integers() | st.text(st.characters(exclude_categories=["Cs"]), max_size=8)
VALUES = st.recursive(
    SINGLE, lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text("ab- ", max_size=3), inner, max_size=2), max_leaves=5
)


@pytest.mark.proof
@TRIED
@given(value=VALUES)
def test_values_round_trip_in_edn_and_json(value):
    row = {
        "id": 0,
        "client": "a",
        "f": "write",
        "key": None,
        "value": value,
        "result": None,
        "invoked_ns": 0,
        "completed_ns": 1,
        "outcome": "ok",
    }
    for name in ("history.edn", "a list", "json lines", "json", "rows"):
        assert read(FORMATS[name]([row]))[0].history.operations[0].value == value, name


@pytest.mark.proof
@settings(max_examples=300, derandomize=True, deadline=None, database=None)
@given(
    seed=st.integers(0, 20),
    name=st.sampled_from(list(FORMATS)),
    place=st.floats(0, 1),
    other=st.text(max_size=4),
    dropped=st.integers(0, 5),
)
def test_corrupt_input_parses_or_raises_with_line_number(seed, name, place, other, dropped):
    text = FORMATS[name](rows_of(objects.history(seed, KINDS[seed % len(KINDS)], count=5)))
    at = int(place * len(text))
    try:
        found = read(text[:at] + other + text[at + dropped :])
    except Malformed as trouble:
        assert str(trouble).startswith("Line ")
    else:
        assert all(judge(parsed.history, ["linearizable"], 500) for parsed in found)


def test_completion_events_carry_outcome_and_result():
    events = [
        [0, "inv", "write", 1],
        [0, "info", "write", None],
        [1, "inv", "read", None],
        [1, "ok", "read", 1],
        [1, "inv", "write", 2],
        [1, "fail", "write", 2],
    ]
    (found,) = read(json.dumps({"events": events}))
    assert [(operation.f, operation.result, operation.outcome, operation.ends) for operation in found.history.operations] == [
        ("write", None, "info", None),
        ("read", 1, "ok", 3),
        ("write", None, "fail", 5),
    ]


def test_operation_aliases_are_normalized():
    lines = ["0 :invoke :put 1", "0 :ok :put 1", "1 :invoke :get nil", "1 :ok :get 1", "1 :invoke :incr nil", "1 :fail :incr nil :timeout"]
    made = read("\n".join(lines))[0].history
    assert [(operation.f, operation.value, operation.result) for operation in made.operations] == [
        ("write", 1, None),
        ("read", None, 1),
        ("add", 1, None),
    ]


def test_named_clients_are_parsed_and_nemesis_is_not_a_client():
    lines = [
        '{"type": "invoke", "process": "ann", "f": "write", "value": 1}',
        '{"type": "info", "process": "nemesis", "f": "start"}',
        '{"type": "ok", "process": "ann", "f": "write", "value": 1}',
    ]
    made = read("\n".join(lines))[0].history
    assert [operation.client for operation in made.operations] == ["ann"] and [fault["what"] for fault in made.faults] == ["start"]


CASE_VERDICTS = {
    "list-in-parentheses.edn": "yes",
    "jepsen-history.txt": "no",
    "jepsen-util.log": "no",
    "kv-append-holds.edn": "yes",
    "mutex-held-twice.edn": "no",
    "events-with-info.jsonl": "yes",
}


@pytest.mark.parametrize("name", CASE_VERDICTS)
def test_shared_cases_get_expected_verdicts(name):
    (found,) = read((CASES / name).read_text())
    assert judge(found.history)[0].verdict == CASE_VERDICTS[name]


@pytest.mark.skipif(not PUBLIC.exists(), reason="the public histories of the shared folder are not here")
@pytest.mark.parametrize("file", sorted(PUBLIC.glob("porcupine/*.txt")), ids=lambda file: file.stem)
def test_porcupine_kv_histories_get_expected_verdicts(file):
    (found,) = read(file.read_text())
    assert judge(found.history)[0].verdict == ("yes" if file.stem.endswith("ok") else "no")


def test_history_data_type_is_detected():
    for kind in (objects.Lock, objects.Set, objects.Counter, objects.Text, objects.Queue):
        made = [objects.history(seed, kind, count=30, clients=5, lost=0.02) for seed in range(20)]
        assert [judge(replace(generated, kind=None, by_id={}))[0] for generated in made] == [judge(generated)[0] for generated in made], (
            kind
        )
    assert judge(History(()))[0].verdict == "yes"
