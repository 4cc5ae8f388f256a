"""Hunts, history checks and program tests: one report in Python, the terminal and REST, with numbers that a recount confirms."""

import json
import re
from collections import Counter
from html import unescape

import pytest

import distviz
from simulator.reports.program import verdict_of
from simulator.runs.hunts.creation import create_hunt
from simulator.studies.hunt.rejection import checked
from tests.maelstrom.recorded_runs import forged, path_of
from tests.reports.interfaces import assert_shown
from tests.runs.conftest import BUG, PROTOCOL
from tests.runs.test_judge import judged
from tests.terminal.screens import as_json, piped, shown
from tests.web.conftest import client_of, no_broker, visitor, who_of  # noqa: F401
from tests.web.program_runs import imported, post  # noqa: F401
from tests.web.test_hunts import finish, steps  # noqa: F401

pytestmark = pytest.mark.slow

KINDS = {
    "register": [("write", 1), ("read", None), ("cas", [1, 2])],
    "text": [("write", "a"), ("append", "b")],
    "lock": [("acquire", None), ("release", None)],
    "set": [("add", 1), ("read", None)],
    "counter": [("add", 1), ("read", None)],
    "queue": [("enqueue", 1), ("dequeue", None)],
    "unordered-queue": [("enqueue", 1), ("dequeue", None)],
    "log": [("send", [["send", 0, 1]]), ("poll", [["poll"]])],
    None: [("txn", [["append", "x", 1], ["r", "y", None]])],
}
NEMESIS = [{"type": "info", "process": "nemesis", "f": f} for f in ("start-partition", "stop-partition")]


def entries(*operations) -> list[dict]:
    """Each (f, value, outcome, result) by a client of its own, one after the other. Without an outcome it stays pending."""
    return [
        {"type": kind, "process": process, "f": f, "value": shown_value}
        for process, (f, value, outcome, result) in enumerate(operations)
        for kind, shown_value in (("invoke", value), (outcome, result))
        if kind
    ]


def document(result) -> dict:
    return json.loads(json.dumps(result.report.document()))


def numbers(text: str) -> list[float]:
    return [float(found.replace(",", "")) for found in re.findall(r"\d[\d,]*(?:\.\d+)?", text)]


@pytest.mark.parametrize("outcome", ["fail", "info", None])
@pytest.mark.parametrize("kind", KINDS)
def test_a_history_in_which_nothing_succeeded_has_no_verdict(kind, outcome):
    result = distviz.check(entries(*((f, value, outcome, value) for f, value in KINDS[kind])), data_type=kind)
    assert set(result.table["result"]) == {"unknown"} and not result.ok
    assert result.verdict == f"No verdict: no operation succeeded ({len(KINDS[kind])} invoked)."


@pytest.mark.parametrize(
    ("operations", "model", "holds", "ending"),
    [
        ([("write", 1, "ok", 1), ("read", None, "fail", None)], "linearizable", True, "but no read succeeded."),
        ([("write", 1, "ok", 1), ("read", None, "info", None)], "monotonic_reads", None, "no verdict on monotonic reads."),
        ([("write", 1, "fail", 1), ("read", None, "ok", None)], "sequential", True, "but no write succeeded."),
        ([("write", 1, "fail", 1), ("read", None, "ok", None)], "read_your_writes", None, "no verdict on read-your-writes."),
        ([("txn", [["w", "x", 1], ["w", "y", 1]], "ok", [["w", "x", 1], ["w", "y", 1]])], "serializable", True, "but no read succeeded."),
        (
            [("send", [["send", 0, 1]], "info", None), ("poll", [["poll"]], "ok", [["poll", {"0": [[0, 1]]}]])],
            "at_least_once",
            None,
            "no verdict on at-least-once delivery.",
        ),
        ([("write", 1, "fail", 1), ("read", None, "ok", 1)], "linearizable", False, "violates linearizability."),
    ],
)
def test_a_model_needs_the_operations_that_it_is_about(operations, model, holds, ending):
    result = distviz.check(entries(*operations), model)
    assert result.holds(model) is holds and result.verdict.endswith(ending) and bool(result.report.warnings) == (holds is True)


def test_a_hunt_does_not_count_a_seed_without_evidence_for_its_model():
    write = {"id": 1, "client": "a", "f": "write", "key": None, "value": 1, "result": None, "invoked_ns": 1, "completed_ns": 2}
    assert checked([write | {"outcome": "ok"}], "monotonic_reads") == (False, None)


@pytest.mark.parametrize(
    ("history", "code", "headline"),
    [
        (NEMESIS, 2, "No verdict: no operation succeeded (0 invoked)."),
        (entries(("txn", KINDS[None][0][1], "info", None)), 2, "No verdict: no operation succeeded (1 invoked)."),
        (entries(("write", 1, "ok", 1), ("write", 2, "ok", 2), ("read", None, "ok", 1)), 1, "The history violates linearizability."),
        (
            entries(
                ("read", None, "ok", 0), ("write", 1, "ok", 1), ("write", 2, "fail", 2), ("read", None, "ok", 1), ("write", 3, None, 3)
            ),
            0,
            "With an inferred initial value of 0, the history satisfies linearizability "
            "and 6 models that it implies in 3 successful operations.",
        ),
    ],
)
def test_every_interface_gives_the_same_report_of_a_history(visitor, tmp_path, history, code, headline):  # noqa: F811
    result, answer = distviz.check(history), post(visitor, "/api/judge/", {"history": history}).json()
    exited, printed = judged(tmp_path, json.dumps(history))
    report, file = document(result), tmp_path / "history.jsonl"
    assert report == answer["report"] == answer["histories"][0]["report"] == as_json("judge", file)[0]["report"]
    assert (exited, result.verdict) == (code, headline) and f"verdict: {headline}" in printed.splitlines()
    assert_shown(report, repr(result))
    assert_shown(report, shown("judge", file))
    types, reads = Counter(entry["type"] for entry in history), sum(entry["type"] == "ok" and entry["f"] == "read" for entry in history)
    calls, keys = types["invoke"], 0 if history is NEMESIS else 2 if history[0]["f"] == "txn" else 1
    assert numbers(report["basis"]) == [calls, calls, keys, types["ok"], reads, types["fail"], calls - types["ok"] - types["fail"]]


def test_every_interface_gives_the_same_report_of_a_hunt(visitor, tmp_path):  # noqa: F811
    scenario, file = PROTOCOL | {"config": PROTOCOL["config"] | BUG}, tmp_path / "scenario.json"
    file.write_text(json.dumps(scenario))
    result, stored = distviz.hunt(file, first_seed=4, seeds=3, jobs=1), finish(create_hunt(scenario, who_of(visitor), 3, 4))
    report, words = document(result), ("hunt", file, "--first-seed", 4, "--seeds", 3, "--jobs", 1)
    assert report == visitor.get(f"/api/hunts/{stored.pk}/").json()["report"] == as_json(*words)["report"]
    assert f"verdict: {result.verdict}" in piped(*words).splitlines()
    for text in (repr(result), shown(*words), unescape(visitor.get(f"/hunts/{stored.pk}/").content.decode())):
        assert_shown(report, text)
    runs = [distviz.simulate(result.scenario, seed=seed) for seed in (4, 5, 6)]
    failed = sum(bool(run.violations) for run in runs)
    assert 0 < failed < 3 and result.verdict == f"An invariant was violated in {failed} of 3 seeds."
    assert (
        numbers(report["basis"])[:3] == [len(runs[0].report.table("invariants").rows), 3, 1]
        and f"rate is {100 * failed / 3:.1f} %" in report["basis"]
    )
    counts = Counter(violation.invariant for run in runs for violation in run.violations)
    *violations, schedule = report["findings"]
    assert {finding["evidence"]["invariant"]: numbers(finding["title"])[0] for finding in violations} == counts
    assert len(schedule["steps"]) == len(result.minimal_run.scenario.document.actions) + 1 and BUG["faulty"] not in json.dumps(report)


def test_a_hunt_that_passes_names_the_coverage_checks_that_no_seed_reached():
    result = distviz.hunt("paxos-one-proposer", seeds=2, jobs=1)
    runs = [distviz.simulate(result.scenario, seed=seed) for seed in (1, 2)]
    missed = [key for key in runs[0].summary["reached"] if all(run.summary["reached"][key] is None for run in runs)]
    finding = result.report.findings[-1]
    assert missed and numbers(finding.title) == [len(missed), len(runs[0].summary["reached"])]
    assert list(finding.steps) == [row["statement"] for row in result.table if row["key"] in missed]


def test_every_interface_gives_the_same_report_of_a_program(visitor, imported):  # noqa: F811
    result, file = distviz.simulate(path_of("lost_element")), path_of("lost_element")
    report = document(result)
    assert report == visitor.get(f"/api/runs/{imported(visitor).pk}/report/").json() == as_json("simulate", file)["report"]
    assert (report["kind"], result.verdict) == ("program", "Invalid: the check “No lost elements” failed.")
    assert_shown(report, repr(result))
    assert_shown(report, shown("simulate", file))
    outcomes = Counter(result.operations["outcome"])
    fact, counts = report["basis"].partition(" Faults (")[0].split(" Clients invoked ")
    assert report["findings"][0]["detail"].startswith(fact)
    assert numbers(counts) == [len(result.operations), outcomes["ok"], outcomes["fail"], outcomes["info"]]


@pytest.mark.parametrize(("name", "verdict"), [("real_time", "unknown"), ("lost_element", "no")])
def test_a_test_that_is_not_repeatable_cannot_pass_but_can_fail(name, verdict):
    run = distviz.simulate(forged(name, repeatable=False))
    assert (run.ok, verdict_of(run.summary), run.report.outcome) == (False, verdict, verdict)
    assert "not_repeatable" in [finding.kind for finding in run.report.findings]
