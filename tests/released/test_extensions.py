"""Systems and strategies that users wrote for the last release run unchanged, and the stored runs of any release's open."""

from pathlib import Path

from simulator.runs.models import Run
from tests.released.asking import answer, post
from tests.released.compare import differences
from tests.released.conftest import copies
from tests.released.release import LAST
from tests.released.server import extensions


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
    stored = release.finished_runs("student", extensions=True)
    names = [name for name, run in release.kept["runs_of_student"].items() if run["id"] in stored]
    assert len(names) == 4
    return names


@copies(since="fccde2f", quick=[])
def test_stored_runs_of_extensions_open_and_are_reproduced(server, tmp_path):
    files = files_of(server.release)
    with extensions(files, tmp_path / "systems"):
        for name in runs_of_extensions(server.release):
            check_stored_run(server, name)
        for key in (file.stem.replace("_", "-") for file in files if file.suffix == ".json" or file.stem == "token_ring"):
            assert answer(server.client("student"), f"/api/scenarios/{key}/") == "200 application/json"


@copies(since=LAST, large=False, quick=[], proof=[LAST])
def test_documented_extensions_load_and_protocol_runs(server, tmp_path):
    with extensions(files_of(server.release), tmp_path / "systems"):
        scenario = {"format": "distviz-scenario/1", "system": "token_ring", "duration_s": 0.51}
        assert server.finished(post(server.client(), "/api/runs/", {"document": scenario})["id"])["summary"]["events"] > 0
        scenario |= {"system": "load_balancer", "config": {"strategy": {"name": "shortest_expected_delay"}}}
        assert post(server.client(), "/api/scenarios/", {"document": scenario})
