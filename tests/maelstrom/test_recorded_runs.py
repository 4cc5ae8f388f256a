"""A saved test replays in `simulate` and the Python API, to the same digest and verdict, and cannot be varied."""

import json
import subprocess
from io import StringIO

import pytest
from django.core.management import call_command

import distviz
from simulator.histories.program_verdicts import program_flags, program_verdicts
from simulator.histories.verdicts import verdicts_on
from simulator.judges.consistency.history import of_rows
from simulator.maelstrom.recording import FIXED
from simulator.maelstrom.system import NO_PROGRAM
from simulator.scenarios import play
from simulator.scenarios.program_replay import NOT_INCLUDED
from simulator.terminal.command import CommandError
from tests.maelstrom.recorded_runs import VERDICTS, exported, forged, path_of
from tests.web.html_files import content_of

pytestmark = pytest.mark.slow


def command(*words: str) -> str:
    output = StringIO()
    call_command(*words, stdout=output)
    return output.getvalue()


def verdicts(name: str) -> tuple[dict, list[dict]]:
    run = distviz.simulate(path_of(name))
    arguments = run.scenario.options["workload"], run.summary, lambda: list(run.operations)
    return program_verdicts(*arguments), program_flags(*arguments)


@pytest.mark.parametrize(("name", "verdict"), VERDICTS.items())
def test_a_committed_run_replays_to_its_digest_and_verdict_without_a_process(name, verdict, monkeypatch):
    monkeypatch.setattr(subprocess, "Popen", None)
    monkeypatch.setattr("os.fork", None)
    summary = json.loads(command("simulate", path_of(name), "--json"))
    run = distviz.simulate(path_of(name))
    assert (run.digest, run.ok, verdict) == (summary["digest"], verdict == "yes", summary["output"]["valid"])
    monkeypatch.setattr(play, "ENGINE_VERSION", exported(name)["engine_version"])  # which the digest includes
    assert distviz.simulate(path_of(name)).digest == exported(name)["digest"]


def test_a_correct_broadcast_is_held_to_its_own_checks_only():
    found, flags = verdicts("real_time")
    assert verdicts_on(of_rows(list(distviz.simulate(path_of("real_time")).operations)))["verdict"] != "yes"
    assert (found["verdict"], found["isolation"], flags) == ("yes", None, [])
    assert [row["title"] for row in found["verdicts"]] == ["No lost elements", "Operations succeed", "Messages per operation"]


def test_a_violated_isolation_level_comes_with_its_cycle():
    found, _flags = verdicts("stale_transaction")
    level, (anomaly,) = found["verdicts"][0], found["isolation"]
    assert (level["model"], level["verdict"], level["anomaly"]) == ("strict-serializable", "no", anomaly["name"])
    assert sorted(level["conflict"]) == sorted(anomaly["transactions"]) and [step["kind"] for step in anomaly["steps"]] == ["rw", "rt"]


def test_a_stale_read_is_flagged_where_linearizability_is_required():
    found, flags = verdicts("stale_read")
    assert found["verdicts"][0]["sentence"].startswith("Stale read: n0") and "stale" in {flag["kind"] for flag in flags}
    assert distviz.simulate(path_of("stale_read")).violations[0].message == found["verdicts"][0]["sentence"]


def test_why_names_the_message_that_the_partition_dropped():
    run = distviz.simulate(path_of("lost_element"))
    steps = [row["event"] for row in run.explain()]
    assert any('It sent broadcast {"message": 6} to n1, which was never delivered.' in step for step in steps)
    assert steps[-1].endswith(run.violations[0].message) and not any("disk" in step for step in steps)


def test_the_messages_have_the_fields_of_their_bodies():
    messages = list(distviz.simulate(path_of("stale_read")).messages)
    assert {tuple(row["values"]) for row in messages if row["kind"] == "cas"} == {("from", "key", "to", "msg_id")}


@pytest.mark.proof
def test_the_html_file_has_the_checks_and_explains_the_violation():
    run = distviz.simulate(path_of("stale_read"))
    content = content_of(run.html())["languages"]["en"]
    assert [row["title"] for row in content["verdicts"][0]["verdicts"]] == ["Linearizable", "Operations succeed"]
    steps = [step["sentence"] for step in content["explanations"][0][str(run.summary["breaches"][0]["event"])]["slice"]]
    assert steps[-1].endswith(run.violations[0].message) and any("It logged: handled {" in step for step in steps)


def test_a_recording_that_ends_before_its_test_has_no_verdict():
    document = forged("real_time", duration_ns=10**9)
    run = distviz.simulate(document | {"scenario": document["scenario"] | {"duration_s": 1}})
    assert (run.ok, run.verdict) == (False, "No verdict: the recording ends before the test does.")


@pytest.mark.parametrize(
    "vary",
    [
        lambda path: distviz.simulate(path, seed=2),
        lambda path: distviz.simulate(path, {"rate_per_s": 9}),
        lambda path: distviz.simulate(path, {"duration_s": 60}),
        lambda path: distviz.simulate(path, actions=[(1, "crash", "n0")]),
        lambda path: distviz.compare(path, {"a": {}, "b": {}}),
        distviz.hunt,
        distviz.experiment,
        *(
            lambda path, words=words: command(words[0], path, *words[1:])
            for words in (["simulate", "--seed", "2"], ["simulate", "--set", "topology=line"], ["hunt"], ["compare"], ["experiment"])
        ),
    ],
)
def test_varying_a_recorded_run_is_refused(vary):
    with pytest.raises((distviz.DistvizError, CommandError)) as refusal:
        vary(path_of("lost_element"))
    assert str(refusal.value) == FIXED


@pytest.mark.parametrize(
    ("source", "sentence"),
    [("maelstrom", NO_PROGRAM), ({"system": "maelstrom"}, NO_PROGRAM), (exported("real_time")["scenario"], NOT_INCLUDED)],
)
def test_a_scenario_without_its_recording_is_refused(source, sentence):
    with pytest.raises(distviz.DistvizError) as refusal:
        distviz.simulate(source)
    assert str(refusal.value) == sentence
