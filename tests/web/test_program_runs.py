"""A server imports the run of a program, checks it itself, shows it like any other, and refuses to vary it."""

# ruff: noqa: F811  (imported fixtures)

import json
import random
import zlib
from base64 import b64decode, b64encode
from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from simulator.maelstrom import recording as recordings
from simulator.maelstrom.entries import DAMAGED
from simulator.maelstrom.recording import FIXED, ProgramRecording
from simulator.maelstrom.system import NO_PROGRAM
from simulator.runs import access, shelf
from simulator.runs.models import Comparison, Experiment, Hunt, Recording, Run, Scenario, State, StoredRecording
from simulator.runs.owners.quota import stored_bytes
from simulator.runs.owners.retention import delete_expired
from simulator.runs.runs import worker
from simulator.scenarios.program_replay import NOT_INCLUDED
from simulator.web.runs import document_import
from tests.maelstrom.recorded_runs import digest_today, exported, forged, recording_in, with_recording
from tests.web import every_route
from tests.web.conftest import who_of
from tests.web.program_runs import imported, post  # noqa: F401  (a fixture)

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("db")]

GOOD = exported("lost_element")
((KEY, RECORDING),) = GOOD["recordings"].items()
STORED = b64decode(RECORDING["data"])


def downloaded(client, url: str) -> bytes:
    response = client.get(url)
    assert response.status_code == 200, url
    return b"".join(response) if response.streaming else response.content


def with_data(stored: bytes) -> dict:
    return GOOD | {"recordings": {KEY: RECORDING | {"data": b64encode(stored).decode()}}}


def with_scenario(**changes) -> dict:
    return GOOD | {"scenario": GOOD["scenario"] | changes}


@pytest.mark.proof
def test_the_server_computes_the_verdict_and_ignores_the_files(visitor, imported):
    lie = GOOD | {"engine_version": "1", "digest": "0" * 64, "summary": exported("real_time")["summary"]}
    run = imported(visitor, lie)
    shown = visitor.get(f"/api/runs/{run.pk}/").json()
    assert shown["digest"] == digest_today("lost_element")
    assert (shown["summary"]["output"]["valid"], shown["older"], shown["recorded"]) == ("no", None, True)
    verdicts = visitor.get(f"/api/runs/{run.pk}/verdicts/").json()
    assert (verdicts["verdict"], verdicts["verdicts"][0]["title"], shown["summary"]["flags"]) == ("no", "No lost elements", [])
    why = visitor.get(f"/api/runs/{run.pk}/why/?event={run.summary['breaches'][0]['event']}").json()
    assert why["slice"][-1]["sentence"].endswith(verdicts["verdicts"][0]["said"])


@pytest.mark.proof
@pytest.mark.parametrize(("more_events", "status"), [(0, 200), (1, 409)])
def test_an_older_engines_run_is_explained_although_its_verdict_was_reworded(visitor, imported, more_events, status):
    run = imported(visitor)
    summary = run.summary | {"events": run.summary["events"] + more_events}
    Run.objects.filter(pk=run.pk).update(engine_version="7", digest="0" * 64, summary=summary)
    assert visitor.get(f"/api/runs/{run.pk}/why/?event={summary['breaches'][0]['event']}").status_code == status


@pytest.mark.proof
def test_an_export_is_imported_by_another_user_with_the_same_digest(visitor, imported, client_of, person):
    document = json.loads(downloaded(visitor, f"/api/runs/{imported(visitor, 'real_time').pk}/document.json"))
    assert document["recordings"] == exported("real_time")["recordings"]
    Run.objects.all().delete()
    other = client_of(person())
    run = imported(other, document)
    again = other.post(f"/api/runs/{run.pk}/anew/").json()["id"]
    assert other.delete(f"/api/runs/{run.pk}/").status_code == 204
    worker.execute(again, "here")
    assert run.digest == digest_today("real_time") == json.loads(downloaded(other, f"/api/runs/{again}/document.json"))["digest"]


@pytest.mark.proof
def test_a_shared_run_is_exported_with_its_digest_and_its_recording(visitor, imported, client_of, person):
    run = imported(visitor)
    Run.objects.filter(pk=run.pk).update(visibility="unlisted")
    other = client_of(person("other"))
    document = json.loads(downloaded(other, f"/api/runs/{run.pk}/document.json"))
    assert document["digest"] == imported(other, document).digest == run.digest


def test_every_page_and_export_works_or_refuses_in_a_sentence(visitor, imported, boss):
    run = imported(visitor, "stale_read")
    assert visitor.patch(f"/api/runs/{run.pk}/", {"visibility": "unlisted"}, content_type="application/json").status_code == 200
    objects = dict.fromkeys(
        ("scenarios", "comparisons", "hunts", "experiments", "recordings", "challenges", "assignments", "classes", "questions"), ()
    ) | {"runs": [str(run.pk)], "repeats": [], "stress-tests": [], "fixes": []}
    addresses = [
        url
        for url in every_route.addresses(objects, (run.summary["breaches"][0]["event"],))
        if str(run.pk) in url and "proposal" not in url
    ]
    pages = {url.replace(str(run.pk), "ID"): every_route.read(visitor, url) for url in addresses}
    refused = {url: text for url, (status, text) in pages.items() if status not in (200, 204)}
    assert {url for url, text in refused.items() if FIXED not in text} == {"/api/runs/ID/requests.csv", "/api/runs/ID/requests.json"}
    assert "Unverified recording" in pages["/runs/ID/"][1] and "Unverified recording" in every_route.read(visitor, "/runs/")[1]
    assert "Stale read" in pages["/api/runs/ID/chrome-trace.json"][1] and "disk" not in pages["/api/runs/ID/shiviz.log"][1]
    for url in ("/systems/maelstrom/", "/api/systems/maelstrom/", "/admin/runs/run/", f"/admin/runs/run/{run.pk}/change/"):
        downloaded(boss, url)
    assert not any(b"maelstrom" in downloaded(visitor, url) for url in ("/api/systems/", "/api/recordings/", "/search-index/"))


@pytest.mark.proof
def test_varying_it_is_refused_before_anything_is_stored(visitor, imported):
    run, lanes = imported(visitor), [{"title": "a", "config": {}}, {"title": "b", "config": {}}]
    for scenario, sentence in ((GOOD["scenario"], FIXED), ({"format": "distviz-scenario/1", "system": "maelstrom"}, NO_PROGRAM)):
        bodies = {"runs": {}, "scenarios": {}, "scenarios/check": {}, "comparisons": {"lanes": lanes}, "hunts": {}, "experiments": {}}
        for route, more in bodies.items():
            response = post(visitor, f"/api/{route}/", {"document": scenario} | more)
            assert (response.status_code, response.json()["error"]) == (400, sentence), route
        challenge = {"format": "distviz-challenge/1", "title": "t", "scenario": scenario, "goals": [{"kind": "survive"}]}
        assert post(visitor, "/api/challenges/", {"document": challenge}).status_code == 400
    branch = post(visitor, f"/api/runs/{run.pk}/branch/", {"at_ns": 10**9, "action": {"kind": "crash", "target": "n0"}})
    assert (branch.status_code, branch.json()["error"]) == (400, FIXED)
    assert Run.objects.count() == 1 and not any(model.objects.exists() for model in (Comparison, Experiment, Hunt, Recording))
    assert not Scenario.objects.filter(builtin=False).exists()


@pytest.mark.parametrize(
    ("document", "sentence"),
    [
        (with_data(STORED[:-40]), DAMAGED),
        (with_data(STORED[:60]), DAMAGED),
        (with_data(STORED[:-80] + bytes(80)), DAMAGED),
        (GOOD | {"recordings": exported("real_time")["recordings"]}, NOT_INCLUDED),
        (GOOD | {"recordings": {KEY: next(iter(exported("real_time")["recordings"].values()))}}, DAMAGED),
        (GOOD | {"recordings": {KEY: RECORDING | {"data": 7}}}, DAMAGED),
        (GOOD | {"recordings": {KEY: []}}, f'recordings.{KEY}.format must be "distviz-program/1".'),
        (forged("lost_element", lambda entries: entries[::-1]), DAMAGED),
        (forged("lost_element", lambda entries: [[1, 0, [["timer", "again", 0]]]]), DAMAGED),
        (forged("lost_element", lambda entries: [[1, 0, [["send", "n0", "nobody", {}]]]]), DAMAGED),
        (GOOD | {"seed": 2}, FIXED),
        (GOOD | {"journal": [{"at_ns": 10**9, "kind": "crash", "target": "n0"}]}, FIXED),
        (with_scenario(config=GOOD["scenario"]["config"] | {"targets": {"msgs_per_op": 1}}), FIXED),
        (with_scenario(config={}), NO_PROGRAM),
    ],
)
def test_a_damaged_or_changed_file_is_refused_and_nothing_is_stored(visitor, document, sentence):
    response = post(visitor, "/api/runs/import/", document)
    assert (response.status_code, response.json()["error"]) == (400, sentence)
    assert not Run.objects.exists() and not StoredRecording.objects.exists()


@pytest.mark.proof
def test_a_recording_that_expands_too_far_is_refused(visitor):
    bomb = ProgramRecording(recording_in(GOOD).header, zlib.compress(b" " * (recordings.MAX_LINE_BYTES + recordings.CHUNK), 1))
    assert "larger than a test may be" in post(visitor, "/api/runs/import/", with_recording(GOOD, bomb)).json()["error"]


def test_a_large_recording_is_limited_by_the_upload_budget_only(visitor, imported, monkeypatch):
    noise = [["log", random.Random(line).randbytes(500).hex()] for line in range(200)]
    large = forged("real_time", lambda entries: [*entries[:-1], [*entries[-1][:2], entries[-1][2] + noise]])
    monkeypatch.setattr(document_import, "REST_BYTES", 50_000)
    assert imported(visitor, large).state == State.DONE
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], upload_bytes=50_000))
    response = post(visitor, "/api/runs/import/", large)
    assert response.status_code == 413 and "exceeds your upload limit" in response.json()["error"]


def test_a_replay_stops_at_the_usual_limit_on_events(visitor, imported, monkeypatch):
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], events=20))
    run = imported(visitor)
    assert (run.state, visitor.get(f"/api/runs/{run.pk}/").json()["error"]) == (State.BUDGET, "Limit reached: 20 events.")


def test_a_programs_text_is_stored_without_nul_characters(visitor, imported):
    problem = ["problem", "not_json", {"node": "n0", "line": "a\0{b}"}]
    document = forged("lost_element", lambda entries: [[1, 0, [problem]]], program="a\0b")
    run = imported(visitor, document | {"recordings": {key: raw | {"name": ""} for key, raw in document["recordings"].items()}})
    assert "\\u0000" not in json.dumps([run.summary, run.stored_recording.program])
    assert "not JSON: a\ufffd{b}." in visitor.get(f"/api/runs/{run.pk}/verdicts/").json()["verdicts"][0]["said"]


@pytest.mark.proof
def test_the_recording_is_private_counts_for_the_quota_and_expires_with_its_run(visitor, imported, client_of, person, settings):
    run = imported(visitor)
    assert stored_bytes(who_of(visitor)) == run.trace_bytes + len(STORED)
    stranger = client_of(person())
    assert stranger.get(f"/api/runs/{run.pk}/document.json").status_code == 404
    assert post(stranger, "/api/runs/import/", GOOD | {"recordings": {}}).json()["error"] == NOT_INCLUDED
    settings.DISTVIZ_KEEP_DAYS = 1
    Run.objects.update(created=timezone.now() - timedelta(days=2))
    assert delete_expired() == 1 and not StoredRecording.objects.exists()


@pytest.mark.proof
def test_an_identical_import_outlives_the_run_whose_trace_it_shares(visitor, imported):
    first = imported(visitor)
    second = post(visitor, "/api/runs/import/", GOOD).json()["id"]
    worker.execute(second, "here")
    shelf.delete(first, who_of(visitor))
    assert b'"broadcast_ok"' in downloaded(visitor, f"/api/runs/{second}/messages.json")
