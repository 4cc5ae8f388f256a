"""Systems and strategies that users wrote for a release run unchanged, and their stored runs open."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest

from simulator.runs.models import Run
from tests.released.asking import answer, post
from tests.released.compare import differences
from tests.released.conftest import copies
from tests.released.release import HERE
from tests.released.server import extensions

ROOT = HERE.parents[1]
FOLDERS = {"@strategy(": "simulator/systems/load_balancer/strategies", "@actors(": "simulator/systems"}
TRIAL = """
import json, sys
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
print(json.dumps(simulate(parse(json.loads(sys.argv[1])))))
"""


def files_of(release) -> list[Path]:
    return sorted((release.folder / "extensions").glob("*.*"))


def check_stored_run(server, name: str) -> None:
    """The run opens and exports unchanged. Reimported under the same engine, it has the same digest."""
    student, before = server.client("student"), server.release.document(f"exports/{name}.run")
    id = server.release.kept["runs_of_student"][name]["id"]
    assert server.finished(id, "student")["outdated"] != server.same_engine
    assert answer(student, f"/runs/{id}/") == "200 text/html"
    assert differences(before, student.get(f"/api/runs/{id}/document.json").json()) == []
    Run.objects.update(trace_key=None)  # do not share the stored trace
    again = server.finished(post(student, "/api/runs/import/", before)["id"], "student")
    assert (again["digest"] == before["digest"]) == server.same_engine


def runs_of_extensions(release) -> list[str]:
    """Their names. The first is that of a protocol whose file has the same name."""
    stored = release.finished_runs("student", extensions=True)
    names = [name for name, run in release.kept["runs_of_student"].items() if run["id"] in stored]
    assert len(names) == 4
    return names


@pytest.mark.proof
@copies(since="fccde2f", quick=["fccde2f"])
@pytest.mark.parametrize(
    "chosen", [pytest.param(slice(1), id="protocol"), pytest.param(slice(1, None), id="others", marks=pytest.mark.proof)]
)
def test_stored_runs_of_extensions_open_and_are_reproduced(server, tmp_path, chosen):
    names = runs_of_extensions(server.release)[chosen]
    files = [file for file in files_of(server.release) if len(names) > 1 or file.stem in names]  # loading a strategy is slow
    with extensions(files, tmp_path / "systems"):
        for name in names:
            check_stored_run(server, name)
        for key in (file.stem.replace("_", "-") for file in files if file.suffix == ".json" or file.stem == "token_ring"):
            assert answer(server.client("student"), f"/api/scenarios/{key}/") == "200 application/json"


@copies(quick=[], large=False)
def test_documented_extensions_load_and_protocol_runs(server, tmp_path):
    with extensions(files_of(server.release), tmp_path / "systems"):
        scenario = {"format": "distviz-scenario/1", "system": "token_ring", "duration_s": 0.51}
        assert server.finished(post(server.client(), "/api/runs/", {"document": scenario})["id"])["summary"]["events"] > 0
        scenario |= {"system": "load_balancer", "config": {"strategy": {"name": "shortest_expected_delay"}}}
        assert post(server.client(), "/api/scenarios/", {"document": scenario})


def overlay(top: Path, file: Path, source: str) -> None:
    """Mirror the project tree in `top` with one extra file. Only that file's parent folders are created; everything else is symlinked."""
    there = ROOT
    for part in file.parts:
        top.mkdir(exist_ok=True)
        for entry in there.iterdir():
            last = there == ROOT / file.parent
            if entry.name != part and not (last and entry.name == "__pycache__") and entry.name not in (".git", "var"):
                (top / entry.name).symlink_to(entry)
        top, there = top / part, there / part
    top.write_text(source, encoding="utf-8")


@pytest.mark.proof
def test_extensions_of_the_first_release_run_inside_the_package(tmp_path):
    """The first release had no `--systems`; its manual said to put the files beside the built-in ones."""
    files = sorted((HERE / "dea996b" / "extensions").glob("*.py"))
    assert files
    for file in files:
        source = file.read_text(encoding="utf-8")
        place = next(folder for decorator, folder in FOLDERS.items() if decorator in source)
        overlay(tmp_path / file.stem, Path(place, file.name), source)
        own = {"system": "load_balancer", "config": {"strategy": {"name": file.stem}}} if "@strategy(" in source else {"system": file.stem}
        scenario = {"format": "distviz-scenario/1", "duration_s": 3, **own}
        done = subprocess.run(
            [sys.executable, "-c", TRIAL, json.dumps(scenario)], cwd=tmp_path / file.stem, capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, done.stderr
        assert re.fullmatch("[0-9a-f]{64}", json.loads(done.stdout)["digest"])
