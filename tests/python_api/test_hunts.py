"""`hunt`: the same result on any number of cores, a schedule that is minimal, and a useful failure in a user's pytest suite."""

import json
import os
import random
import re
import subprocess
import sys

import pytest

import distviz
from simulator.programs.search.shrinking import remove_faults
from simulator.python_api import pool
from simulator.studies.hunt import minimization, results
from tests.own_folder import example, opened
from tests.python_api.commands import command_json
from tests.terminal.processes import run
from tests.test_tidy import ROOT

pytestmark = pytest.mark.slow

BUG = {"faulty": "decides_when_in_doubt"}
USERS_TEST = """
import distviz

def test_ring():
    distviz.hunt(cast, seeds=5).assert_ok()

def test_ring_with_a_bug():
    distviz.hunt(cast, {"faulty": "makes_a_new_token"}, seeds=5).assert_ok()

def test_commit():
    distviz.hunt("two_phase_commit", {"faulty": "decides_when_in_doubt", "duration_s": 1}, stop_at_first=True).assert_ok()
"""


@pytest.fixture
def at_once(monkeypatch):
    """Workers start without the usual delay."""
    monkeypatch.setattr(pool, "START_AFTER_S", 0)


@pytest.fixture(scope="module")
def found():
    return distviz.hunt("two_phase_commit", BUG | {"duration_s": 1}, stop_at_first=True, jobs=1)


@pytest.mark.proof
@pytest.mark.filterwarnings("error::RuntimeWarning")
def test_the_result_does_not_depend_on_the_cores_and_is_the_commands(at_once):
    one, three = (distviz.hunt("paxos-duel", {"faulty": "accepts_below_promise"}, seeds=40, first_seed=5, jobs=jobs) for jobs in (1, 3))
    assert one.summary == three.summary and 0 < one.violations <= one.seeds == 40
    printed = one.summary | {"report": one.report.document()}
    assert printed == command_json("hunt", "paxos-duel", "--set", "faulty=accepts_below_promise", "--seeds", "40", "--first-seed", "5")


@pytest.mark.proof
def test_stopping_at_the_first_violation_gives_the_first_violating_seed(found, at_once):
    assert (found.violations, found.failing_seed) == (1, found.seeds)
    assert distviz.hunt(found.scenario, seeds=found.seeds, jobs=1).summary == found.summary
    assert distviz.hunt(found.scenario, stop_at_first=True, jobs=2).summary == found.summary


@pytest.mark.proof
def test_the_command_forks_and_gives_the_sequential_result(found):
    words = ("hunt", "two_phase_commit", "--set", "faulty=decides_when_in_doubt", "--set", "duration_s=1", "--stop-at-first", "--json")
    result = run(*words, "--jobs", "3", python=["-X", "importtime"])
    assert json.loads(result.out) == found.summary | {"report": found.report.document()} and found.summary["shrunk"]["tried"] > 2
    assert sys.platform != "linux" or ("multiprocessing.popen_fork" in result.err and "loky" not in result.err)


def test_shrinking_that_runs_ahead_equals_sequential_shrinking(monkeypatch):
    monkeypatch.setattr(minimization, "TRIES_AT_MOST", 40)
    states = set()
    for seed in range(60):
        rng = random.Random(seed)
        schedule = [{"at_ns": at_ns} for at_ns in range(rng.randrange(30))]
        needed = [action for action in schedule if rng.random() < 0.15]

        def attempt(actions, needed=needed, seed=seed):  # not monotonic, like a real system
            reproduced = all(action in actions for action in needed) and random.Random(f"{seed}{actions}").random() < 0.8
            return {"actions": actions, "breach": {"at_ns": len(actions)}} if reproduced else None

        monkeypatch.setattr(minimization, "attempt", lambda _document, _seed, actions, *_rest, attempt=attempt: attempt(actions))
        expected = began = {
            "seed": seed,
            "property": "",
            "actions": schedule,
            "size": 0,
            "place": 0,
            "shorter": False,
            "tried": 0,
            "state": "began",
        }
        while expected["state"] not in minimization.OVER:
            expected = minimization.step(None, expected)
        assert remove_faults(began, attempt, pool.Pool(1), None, 100) == expected
        states.add(expected["state"])
    assert states == set(minimization.OVER)


@pytest.mark.proof
def test_the_failing_seed_replays_and_its_schedule_is_minimal(found):
    invariant = found.violation.invariant
    assert found.failing_run.violations[0] == found.violation
    assert distviz.hunt(found.scenario, first_seed=found.failing_seed, seeds=1).violation == found.violation
    document = found.minimal_run.scenario.to_dict()
    actions = document["actions"]
    assert [action["kind"] for action in actions] == found.schedule["kind"] != []

    def violates(kept):
        return invariant in [violation.invariant for violation in distviz.simulate(document | {"actions": kept}).violations]

    assert violates(actions) and not any(violates(actions[:place] + actions[place + 1 :]) for place in range(len(actions)))


def test_a_correct_protocol_passes():
    result = distviz.hunt("paxos-duel", seeds=10, jobs=1)
    result.assert_ok()
    assert (result.verdict, result.failing_seed, result.minimal_run, len(result.schedule)) == (
        "No invariant was violated in 10 seeds.",
        None,
        None,
        0,
    )
    assert {row["seeds"] for row in result.table if row["kind"] == "invariant"} == {0}
    with pytest.raises(TypeError, match=r"use \.ok"):
        bool(result)


@pytest.mark.proof
def test_a_consistency_model_is_hunted():
    result = distviz.hunt("store-sequential", seeds=2, model="linearizable", jobs=1)
    assert result.verdict.startswith("Linearizability was violated") and result.table[0]["key"] == "linearizable"
    assert distviz.check(result.minimal_run).holds("linearizable") is False


@pytest.mark.parametrize(
    ("scenario", "arguments", "message"),
    [
        ("calm", {}, "no invariants"),
        ("paxos-duel", {"seeds": 0}, "seeds must be"),
        ("paxos-duel", {"jobs": 0}, "jobs must be"),
        ("paxos-duel", {"model": "causul"}, "Did you mean causal"),
        ("paxos-duel", {"server": "x", "stop_at_first": True}, "all seeds"),
    ],
)
def test_bad_arguments_get_one_sentence(scenario, arguments, message):
    with pytest.raises(distviz.DistvizError, match=message):
        distviz.hunt(scenario, **arguments)


@pytest.mark.proof
def test_a_folder_is_loaded_and_edits_take_effect(tmp_path):
    source = example("add-a-system.md")
    with opened(tmp_path):
        (tmp_path / "token_ring.py").write_text(source)
        assert distviz.load_systems(tmp_path) == ["token-ring"]
        before = distviz.simulate("token-ring")
        (tmp_path / "token_ring.py").write_text(source.replace("if self.index == 0:", "if self.index < 2:"))
        assert before.ok and not distviz.simulate(before.scenario).ok
        with pytest.raises(distviz.DistvizError, match="its code has changed"):
            before.table("messages")
        (tmp_path / "token_ring.py").write_text(source + "\n)")
        with pytest.raises(distviz.DistvizError, match=r"token_ring\.py, line \d+"):
            distviz.simulate("token-ring")


@pytest.mark.proof
def test_another_folder_with_the_same_file_name_replaces_the_first(tmp_path):
    source = example("add-a-system.md")
    for name, text in (("correct", source), ("faulty", source.replace("if self.index == 0:", "if self.index < 2:"))):
        (tmp_path / name).mkdir()
        (tmp_path / name / "token_ring.py").write_text(text)
    with opened(tmp_path / "correct"):
        for name in ("correct", "faulty", "correct"):
            assert distviz.load_systems(tmp_path / name) == ["token-ring"]
            assert distviz.simulate("token-ring").ok == (name == "correct")


@pytest.mark.proof
def test_check_system_reports_a_folders_refused_scenario(tmp_path):
    with opened(tmp_path) as folder:
        folder.save("token_ring.py", example("add-a-system.md"))
        folder.save("stale.json", '{"format": "distviz-scenario/1", "system": "token_ring", "config": {"nodez": 3}}')
        assert ["nodez" in finding.message for finding in distviz.check_system("token_ring", seeds=5).failures] == [True]


@pytest.mark.proof
def test_a_failure_in_a_users_suite_prints_the_seed_and_the_schedule(tmp_path, found):
    (tmp_path / "test_mine.py").write_text(example("add-a-system.md") + USERS_TEST)
    environment = {"PATH": os.environ["PATH"], "PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    output = subprocess.run(
        [sys.executable, "-m", "pytest", "-q"], cwd=tmp_path, env=environment, capture_output=True, text=True, check=False
    ).stdout
    assert "2 failed, 1 passed" in output and "Mutual exclusion" in output and "python_api/hunts.py" not in output
    assert (
        f"Failing seed {found.failing_seed}, at " in output and found.violation.message in output and "Minimal fault schedule of" in output
    )
    assert all(re.search(rf"E +{row['at_s']:.6f} s: {row['kind']}", output, re.IGNORECASE) for row in found.schedule)


def test_the_summary_has_the_declared_keys(found):
    """Stubs give the search these types, so mypy cannot compare them with what it returns."""
    shrunk = found.summary["shrunk"]
    parts = {
        results.HuntJson: found.summary,
        results.Violation: found.summary["earliest"][0],
        results.Shrinking: shrunk,
        results.Breach: shrunk["breach"],
        results.Step: shrunk["schedule"][0],
    }
    for declared, part in parts.items():
        assert declared.__required_keys__ <= part.keys(), declared
