"""A release's documents export unchanged and can still be read: runs, scenarios, diagrams, experiments and the playback."""

import json
import re
from importlib import import_module

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from simulator.runs.access import Who
from simulator.runs.models import Run, Scenario
from simulator.runs.runs import playback
from simulator.runs.shelf import change_scenario
from simulator.scenarios.document import parse
from simulator.stage import codec
from tests.released.asking import post, upload
from tests.released.compare import differences
from tests.released.conftest import FULLEST, copies
from tests.released.release import LAST, RELEASES
from tests.released.verdicts import report_differences

pytestmark = pytest.mark.slow


def scenario_of(release, name: str) -> dict:
    """A scenario as REST gave it. Some archives hold only its document, with the key in kept.json."""
    stored = release.document(f"{name}.scenario")
    return stored if "document" in stored else {"key": release.kept["scenarios"][name], "builtin": False, "document": stored}


def check_export(server, name: str) -> None:
    now = server.client().get(f"/api/runs/{server.release.runs[name]['id']}/document.json").json()
    assert differences(server.release.document(f"{name}.run"), now) == [], name


@copies(large=False)
def test_export_of_run_with_recording_is_unchanged(server):
    check_export(server, "recording")


@copies(quick=[], proof=["dea996b", LAST])
def test_every_run_export_is_unchanged(server):
    for name in server.release.runs:
        check_export(server, name)


@copies(quick=RELEASES)
def test_the_scenario_of_every_exported_run_is_read_unchanged(release):
    """Only the targets of actions may change: the former names of nodes, such as `data_node` in GFS, are translated."""
    for name, document in release.documents("run").items():
        found = differences(document["scenario"], parse(document["scenario"]).document(), verbatim=True)
        assert [path for path in found if not re.fullmatch(r"actions\.\d+\.target", path)] == [], name


def check_import(server, name: str) -> None:
    document = server.release.document(f"{name}.run")
    again = server.finished(post(server.client(), "/api/runs/import/", document)["id"])
    if server.same_engine:
        assert (again["digest"], again["older"]) == (document["digest"], None), name
    elif document["scenario"]["system"] == "maelstrom":  # a program's recording is replayed, and only the new result is shown
        assert again["summary"]["output"], f"the replay of {name} ended without a verdict"
        assert (again["summary"]["output"]["valid"], again["older"]) == (document["summary"]["output"]["valid"], None), name
    else:
        older = again["older"]
        assert (older["engine_version"], older["digest"]) == (document["engine_version"], document["digest"]), name
        assert again["digest"] != document["digest"] and any(row["before"] is not None for row in older["measures"]), name
        # From engine 10, a diagram's retry repeats its request.
        has_retries = any(link.get("tries", 1) > 1 for link in document["scenario"]["config"].get("links", ()))
        assert older["same"] or has_retries or document["engine_version"] != "7", f"the trace of {name} has changed"


@pytest.fixture
def unshared(server):
    """A server that simulates an imported run instead of sharing the stored trace."""
    Run.objects.update(trace_key=None)
    return server


@copies(large=False, quick=["6212eb7e"])
def test_imported_run_with_recording_keeps_digest_or_reports_both(unshared):
    check_import(unshared, "recording")


@copies(quick=[], proof=["dea996b", FULLEST])
def test_every_imported_run_keeps_digest_or_reports_both(unshared):
    for name in unshared.release.runs:
        check_import(unshared, name)


@copies(quick=RELEASES)
def test_scenarios_and_diagrams_are_served_and_imported_unchanged(server):
    for name in server.release.documents("scenario"):
        before = scenario_of(server.release, name)
        if not before["builtin"]:
            assert differences(before, server.client().get(f"/api/scenarios/{before['key']}/").json()) == [], name
        imported = post(server.client(), "/api/scenarios/", {"document": before["document"]})
        assert differences(before["document"], imported["document"], verbatim=True) == [], name


@copies(since="fccde2f", quick=["6212eb7e"])
def test_released_uploads_yield_same_requests_and_components(server):
    """Estimates from an upload may improve, so they are not compared. Redis was imported as a database, and is now a cache."""

    def send(address: str, file) -> dict:
        return upload(server.client("student"), address, file.name, file.read_bytes())

    def components(scenario: dict) -> list[tuple[str, str]]:
        parts = scenario["document"]["config"]["parts"]
        return sorted((part["name"], "store" if part["kind"] == "cache" else part["kind"]) for part in parts)

    inputs = server.release.folder / "inputs"
    for name, file in (("compose", "compose.yaml"), ("traces", "traces.json")):
        assert components(send("/api/recordings/architecture/", inputs / file)) == components(scenario_of(server.release, name))
    (log,) = inputs.glob("*log*")
    stored, read = (
        server.release.owned(server.release.author, "recordings")[server.release.kept["recording"]],
        send("/api/recordings/", log),
    )
    assert (read["rows"], read["refused_total"]) == (stored["rows"], stored["refused_total"])


@copies(since="cbe23456")
def test_released_configurations_yield_same_pools_routes_and_deployment(server):
    def read(name: str) -> SimpleUploadedFile:
        file = server.release.folder / "inputs" / name
        return SimpleUploadedFile(file.name, file.read_bytes())

    def list_names(scenario: dict) -> list[dict]:
        return [pool["proxy"]["names"] for pool in (scenario, *scenario["pools"]["others"])]

    client = server.client("student")
    pools, rollout = (scenario_of(server.release, name)["document"] for name in ("pools", "rollout"))
    files = {"file": read("pools/access.log"), "proxy_config": read("pools/nginx.conf")}
    key = post(client, "/api/recordings/", files | {"workers": 2}, form=True)["scenario"]
    assert sorted(len(names["routes"]) for names in list_names(pools)) == [1, 2]
    assert differences(list_names(pools), list_names(client.get(f"/api/scenarios/{key}/").json()["document"]), verbatim=True) == []

    imported = post(client, "/api/recordings/proxy-config/", {"file": read("rollout/shop.yaml")}, form=True)["document"]
    assert differences(rollout["config"]["deployment"], imported["config"]["deployment"], verbatim=True) == []


@copies(quick=RELEASES)
def test_every_experiment_gives_the_same_results(server):
    if not any(server.release.folder.glob("*.experiment.json")):
        pytest.skip("this archive has no exported experiment")
    for name, before in server.release.documents("experiment").items():
        now = server.client().get(f"/api/experiments/{before['id']}/results.json").json()
        assert (report_differences if before.get("report") else differences)(before, now) == [], name


@copies(large=False)
def test_a_stored_scenario_can_be_changed_and_reverted(server):
    scenario = Scenario.objects.filter(builtin=False).first()
    before, author = scenario.document, Who(scenario.owner, scenario.session_key, open_mode=True)
    change_scenario(scenario, author, {**before, "title": "Another"})
    changed, first = scenario.versions.all()
    assert (changed.document["title"], first.document, scenario.origin) == ("Another", before, None)
    change_scenario(scenario, author, first.document)
    assert Scenario.objects.get(pk=scenario.pk).document == parse(before).document()


def playback_fields(content: bytes) -> set[str]:
    """The format of a playback file and the names of all fields available to the browser's player."""
    document = playback.unpack(content)
    found = {json.dumps(document["format"]), *document}
    for lane in document["lanes"]:
        found |= {f"lane.{name}" for name in lane} | {f"summary.{name}" for name in lane["summary"]}
        for payload in lane["segments"][:2]:
            found |= {
                f"{table}.{column}"
                for table, columns in codec.unpack(payload)["tables"].items()
                if isinstance(columns, dict)
                for column in columns
            }
    return found


@copies(since="fccde2f", large=False)
def test_released_playback_parses_and_no_field_was_removed(release):
    before = playback_fields((release.folder / "home.playback").read_bytes())
    assert {json.dumps(playback.FORMAT), "samples.t_ns"} <= before
    assert before - playback_fields(import_module("simulator.runs.management.commands.record-demonstration").FILE.read_bytes()) == set()
