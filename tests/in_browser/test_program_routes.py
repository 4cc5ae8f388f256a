"""The ordinary engine replays what the sandbox recorded, and trusts none of it."""

import json
import zlib
from dataclasses import replace

import pytest

from simulator.browser_engine import program_routes
from simulator.maelstrom.recording import FIXED
from simulator.programs import store
from simulator.runs.course.exercise_content import editor_data
from simulator.scenarios.exercises.library import exercises
from tests.in_browser.native import Worker
from tests.in_browser.programs import KIT, echo_with, flags_of, in_process, results

pytestmark = pytest.mark.slow

FLAGS = flags_of("build-echo")


@pytest.fixture(scope="module")
def recording():
    return in_process(KIT["bugs/echo.py"], FLAGS)[0]


def body(recording, flags=FLAGS):
    return {"flags": flags, "seed": 1, "data": recording.document()["data"]}


@pytest.mark.quick_rows("build-echo")
@pytest.mark.soak_except("build-echo", "build-txn-list-append")
@pytest.mark.parametrize("key", exercises())
def test_a_planted_bug_has_the_report_of_the_command_and_opens_at_its_violation(key):
    data, worker = editor_data(key), Worker()
    flags = data["tests"][0]["flags"]
    recording = in_process(data["bug"]["source"], flags)[0]
    checked = worker.ask("POST", "programs/", body(recording, flags))
    assert checked["report"] == json.loads(json.dumps(results(recording)[1]))
    violation = checked["violation"]
    why = worker.ask("GET", f"runs/{checked['run']}/why/?event={violation['event']}")
    assert violation["has_counterexample"] and violation["at_ns"] == why["slice"][-1]["at_ns"]
    for test in data["tests"]:
        worker.ask("POST", "programs/flags/", test)


def test_an_undecided_test_has_a_report_and_no_violation():
    flags = "-w unique-ids --node-count 1 --time-limit 1 --rate 0.001"  # one failed request is too few for a verdict
    unavailable = echo_with('return node.reply(request, {"type": "error", "code": 11})').replace("echo", "generate")
    checked = Worker().ask("POST", "programs/", body(in_process(unavailable, flags)[0], flags))
    assert (checked["report"]["severity"], checked["violation"]) == ("undecided", None)


def test_a_recording_cannot_be_branched_but_an_installed_distviz_reads_it(recording, tmp_path):
    worker = Worker()
    run = worker.ask("POST", "programs/", body(recording))["run"]
    assert worker.ask("POST", f"runs/{run}/branch/", {"at_ns": 10**9, "action": {"kind": "crash", "target": "n0"}}, 400)["error"] == FIXED
    exported = worker.ask("POST", "programs/export/", body(recording))
    (tmp_path / "run.json").write_text(json.dumps(exported))
    assert store.load(tmp_path).recording == recording and exported["digest"] == results(recording)[0]


def test_only_an_intact_recording_of_the_requested_test_is_replayed(recording, monkeypatch):
    changes = ({"seed": 2}, {"duration_ns": 10**15}, {"actions": [{"at_ns": 10**9, "kind": "heal"}]}, {"entries": 1})
    bodies = [body(replace(recording, header=recording.header.model_copy(update=change))) for change in changes]
    bodies += [body(recording, f"{FLAGS} --rate 50"), body(replace(recording, packed=zlib.compress(b"[1,99,[]]\n"))), {"flags": FLAGS}]
    for bad in bodies:
        assert "damaged" in Worker().ask("POST", "programs/", bad, 400)["error"]
    monkeypatch.setattr(program_routes, "MAX_DATA", 100)
    Worker().ask("POST", "programs/", body(recording), 413)


@pytest.mark.parametrize(
    ("flags", "status", "words"),
    [("--nemesis kil", 400, "Did you mean"), ("--bin {x}", 400, "--bin {x}"), ("--help", 400, "--help"), ("--rate 3000", 413, "10,000")],
)
def test_bad_flags_are_named(flags, status, words):
    assert words in Worker().ask("POST", "programs/flags/", {"flags": f"{FLAGS} {flags}"}, status)["error"]
