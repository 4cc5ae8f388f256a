"""What a new user types first: short names work in the terminal and in Python, and errors name their fix."""

import json
import subprocess
import sys

import pytest

import distviz
from simulator.terminal.command import CommandError
from tests.terminal.processes import ROOT
from tests.terminal.screens import as_json, piped

pytestmark = pytest.mark.slow

INTERRUPTING = """
import runpy, signal, sys

class Finder:
    def find_spec(self, name, path=None, target=None):
        if name == "simulator.terminal.command":
            try:
                signal.raise_signal(signal.SIGINT)
            except KeyboardInterrupt:
                {reaction}

signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell ignores it in background jobs
sys.meta_path.insert(0, Finder())
sys.argv[1:] = ["hunt", "raft", "--seeds", "1"]
runpy.run_module({module!r}, run_name="__main__")
"""


@pytest.mark.parametrize(("module", "reaction"), [("distviz", "raise"), ("manage", "raise"), ("distviz", "raise ImportError(name)")])
def test_ctrl_c_during_an_import_exits_quietly(module, reaction):
    program = INTERRUPTING.format(module=module, reaction=reaction)
    done = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout, done.stderr) == (130, "", "")


@pytest.mark.proof
def test_python_takes_the_axes_and_files_of_the_terminal(tmp_path):
    summary = as_json(
        "experiment",
        "calm",
        "--vary",
        "servers=4,20",
        "--vary",
        "strategy=random,least_conn",
        "--seeds",
        "2",
        "--jobs",
        "1",
        "--set",
        "duration_s=8",
        "--warm-up",
        "2",
        "--output",
        str(tmp_path / "terminal.csv"),
    )
    found = distviz.experiment(
        "calm", {"servers": [4, 20], "strategy": ["random", "least_conn"]}, options={"duration_s": 8}, seeds=2, warm_up_s=2, jobs=1
    )
    found.save(tmp_path / "python.csv")
    assert found.summary == summary and found.cells["servers.0.count"] == [4, 4, 20, 20]
    assert (tmp_path / "python.csv").read_bytes() == (tmp_path / "terminal.csv").read_bytes()
    assert len((tmp_path / "python.csv").read_text().splitlines()) == 5
    assert "keeps growing in 2 of 4 configurations (Servers = 4)" in found.report.findings[0].title and "Servers = 20" in found.verdict
    with pytest.raises(distviz.DistvizError, match=r'axes\["strategy"\]\[1\].*round_robin'):
        distviz.experiment("calm", {"strategy": ["random", "round_robn"]})


def test_a_system_key_means_its_default_scenario():
    assert as_json("simulate", "raft", "--set", "duration_s=1")["digest"] == distviz.simulate("raft", {"duration_s": 1}).digest
    for key in ("two_phase_commit", "two-phase-commit"):
        assert as_json("hunt", key, "--seeds", "2", "--jobs", "1", "--set", "duration_s=1")["done"] == 2


def test_a_duration_within_the_warm_up_names_the_warm_up_and_a_fix():
    warm_up = f"warm-up is {distviz.load_scenario('calm').document.warm_up_s:g} s"
    with pytest.raises(CommandError, match=rf"{warm_up}.* --set warm_up_s=1\.$"):
        piped("simulate", "calm", "--set", "duration_s=5")
    with pytest.raises(distviz.DistvizError, match=rf'{warm_up}.* options={{"warm_up_s": 1}}\.$') as raised:
        distviz.simulate("calm", {"duration_s": 5})
    assert raised.value.field == "warm_up_s" and distviz.load_scenario("calm", {"duration_s": 5, "warm_up_s": 1})


def test_a_system_that_is_not_loaded_is_named_with_the_way_to_load_it(tmp_path):
    (path := tmp_path / "own.json").write_text(json.dumps({"format": "distviz-scenario/1", "system": "never_loaded"}))
    for command in ("simulate", "hunt", "compare", "experiment", "stress", "fix"):
        with pytest.raises(CommandError, match=r"The system never_loaded .* --systems DIR\.$"):
            piped(command, str(path))
    with pytest.raises(distviz.DistvizError, match=r"The system never_loaded .* load_systems") as raised:
        distviz.simulate(path)
    assert raised.value.field == "system"


def test_a_python_file_in_place_of_its_folder_or_a_scenario_is_explained(tmp_path):
    (path := tmp_path / "own.py").write_text("import distviz")
    for words in ((str(path),), ("paxos-duel", "--systems", str(path))):
        with pytest.raises(CommandError) as raised:
            piped("simulate", *words)
        assert str(raised.value).endswith(f"--systems {tmp_path}")


@pytest.mark.parametrize(
    ("one", "many"),
    [
        ("strategy", "strategies"),
        ("system", "systems"),
        ("scenario", "scenarios"),
        ("bug", "bugs"),
        ("invariant", "invariants"),
        ("option", "options"),
    ],
)
def test_list_takes_the_singular(one, many):
    words = ["raft"] * (one in ("bug", "invariant", "option"))
    assert as_json("list", one, *words) == as_json("list", many, *words)
