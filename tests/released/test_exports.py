"""Files that other programs read keep their columns, fields and rows."""

import json
import re
import runpy
import sys
from io import BytesIO
from unittest.mock import patch
from urllib.parse import urlsplit

import pytest

from tests.released.asking import download, upload
from tests.released.compare import csv_columns, differences, table_differences
from tests.released.conftest import copies
from tests.released.exports import address_of
from tests.web.parquet import columns_of

pytestmark = pytest.mark.slow

SIMULATED_AGAIN = re.compile(r"\.(requests|messages|shiviz|chrome-trace)\.")
"""These exports come from the current engine. If it is not the release's, only their structure is compared."""

ELSEWHERE = ("history.verdicts.json", "program-deterministic.results.json", "progress.student.json")
"""Files that are tested below or in test_course.py."""

ONLY_ON_UPLOAD = {"recording.json": ("scenario", "scenario_url")}
"""An archive holds the response to the upload, which has more fields than that to a GET."""

VECTOR_CLOCK = re.compile(rb'^\S+ \{".*\}$', re.MULTILINE)


def field_names(value, path: str = "") -> set[str]:
    if isinstance(value, list):
        return {name for item in value for name in field_names(item, path)}
    return {name for key, item in value.items() for name in field_names(item, f"{path}.{key}")} if isinstance(value, dict) else {path}


def export_differences(name: str, before: bytes, now: bytes, values: bool) -> list[str]:
    kind = name.rpartition(".")[2]
    if kind in ("csv", "parquet"):
        read = csv_columns if kind == "csv" else columns_of
        old, new = read(before), read(now)
        if name == "class.progress.csv" and "challenges" in new:
            new["challenges"] = old["challenges"]  # a release may add challenges to an assigned chapter
        return table_differences(old, new, values)
    if kind == "json" and values:
        return differences(json.loads(before), json.loads(now))
    if kind == "json":  # the arguments of an event depend on the messages that were sent
        return sorted(path for path in field_names(json.loads(before)) - field_names(json.loads(now)) if ".args." not in path)
    if kind == "log":  # ShiViz: each event has a line of text and a line with its vector clock
        old, new = VECTOR_CLOCK.findall(before), VECTOR_CLOCK.findall(now)
        return [] if new and len(now.splitlines()) == 2 * len(new) and (old == new or not values) else ["vector clocks"]
    assert kind == "edn", f"no comparison for {name}"
    return [] if before == now else ["entries"]


@copies(since="fccde2f", quick=[])
def test_every_export_has_the_columns_and_rows_of_the_release(server):
    """Notebooks, verdicts and results are tested below, runs of extensions in test_extensions.py. An HTML file needs no server."""
    release, found = server.release, {}
    for file in sorted((release.folder / "exports").iterdir()):
        extension = file.name.endswith(".run.json") and "+" in json.loads(file.read_bytes())["engine_version"]
        if not (extension or file.suffix in (".py", ".html") or file.name in ELSEWHERE):
            owner, address = address_of(file.name, release.kept, release.runs)
            values = server.same_engine or not SIMULATED_AGAIN.search(file.name)
            paths = export_differences(file.name, file.read_bytes(), download(server.client(owner), address), values)
            changing = (*ONLY_ON_UPLOAD.get(file.name, ()), *(() if server.same_engine else ("outdated",)))
            found[file.name] = [path for path in paths if path.rpartition(".")[2] not in changing]
    assert {name: paths[:5] for name, paths in found.items() if paths} == {}
    assert len(found) >= 20


@copies(since="fccde2f")
def test_released_notebooks_load_their_experiments(server):
    def urlopen(request) -> BytesIO:
        return BytesIO(download(server.client(), urlsplit(request.full_url).path))

    exports = server.release.folder / "exports"
    for name in server.release.kept["experiments"]:
        with patch("urllib.request.urlopen", urlopen), patch.dict(sys.modules, pandas=None):
            loaded = runpy.run_path(str(exports / f"{name}.notebook.py"), run_name="__main__")
        for variable, table in (("cells", "results"), ("replications", "replications")):
            assert len(loaded[variable]) == len(csv_columns((exports / f"{name}.{table}.csv").read_bytes())["cell"]) > 0


@copies(since="fccde2f")
def test_an_uploaded_history_gets_the_same_verdicts(server):
    now = upload(server.client(), "/api/judge/", "history.edn", (server.release.folder / "inputs" / "history.edn").read_bytes())
    assert differences(server.release.document("exports/history.verdicts"), now) == []


@copies(since="6212eb7e")
def test_results_of_a_program_agree_with_its_stored_run(server):
    """`maelstrom test` writes the summary's `output`. The large archive also has its results.json."""
    release = server.release
    now = server.finished(release.runs["program-deterministic"]["id"])["summary"]["output"]
    assert now["valid"] == "yes" and differences(release.document("program-deterministic.run")["summary"]["output"], now) == []
    for file in (release.folder / "exports").glob("program-deterministic.results.json"):
        before = json.loads(file.read_bytes())
        verdicts = {check["model"]: check["verdict"] == "yes" for check in now["checks"]}
        assert {check["check"]: check["valid"] for check in before["checks"]} == verdicts
