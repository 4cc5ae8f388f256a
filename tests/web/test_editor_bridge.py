"""The requests with which the editor opens a stress test and the stage, as a server answers them."""

import json

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from simulator.runs.models import Recording, Run, Scenario
from simulator.runs.scheduling import task_queue
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.editor.playback import plan_playback
from simulator.studies.stress.balancer.cell_documents import read_cell
from tests.studies.edit.comparing import SHOP, write_log
from tests.studies.edit.leaving import HASHED, IMPATIENT, SPLIT, Editor
from tests.web.stress import compute, post

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
LOG = write_log(1000).replace(b"GET,/cart,0.02", b"POST,/cart,0.02")


@pytest.fixture(autouse=True)
def no_steps(monkeypatch):
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *arguments: None)


def store_log(client, fields):
    files = {"file": SimpleUploadedFile("secret-shop.csv", LOG), "proxy_config": SimpleUploadedFile("main.conf", SHOP.encode())}
    assert client.post("/api/recordings/", fields | files).status_code == 201


@pytest.mark.parametrize("log", [None, LOG], ids=["example", "log"])
def test_the_own_row_of_the_stress_test_is_the_editors_row(visitor, log):
    editor = Editor(SHOP, IMPATIENT + "# a password\n", log, traffic={"workers": 3})
    reply = editor.compare_strategies()
    assert reply["upload"] == ({"workers": 3} if log else None)
    if log:
        store_log(visitor, reply["upload"])
    key = post(visitor, "/api/scenarios/", {"document": reply["document"]}).json()["key"]
    table = compute(visitor, {"fault_s": None, **reply["request"], "scenario": key})["stress"]

    assert table["rows"][0]["strategy"] == "least_connections" and table["rows"][1:]
    assert [cell["values"]["failed_or_late"]["value"] for cell in table["rows"][0]["cells"]] == editor.list_shares()
    assert reply["document"]["compare"][0]["title"]["en"] == "least_conn (current)"
    assert "password" not in json.dumps(Scenario.objects.get(key=key).document)
    assert {row.visibility for row in (*Recording.objects.all(), *Scenario.objects.filter(builtin=False))} == {"private"}


def test_a_longer_timeout_does_not_lengthen_the_faults():
    assert "fault_s" not in Editor(SHOP, SHOP, LOG, tests=["crash"]).compare_strategies()["request"]
    assert Editor(SHOP, SHOP.replace("10s", "100s"), LOG, tests=["crash"]).compare_strategies()["request"]["fault_s"] == 60


@pytest.mark.parametrize("edited", [HASHED, SPLIT], ids=["hash", "route"])
def test_an_edit_that_needs_another_recording_is_refused(edited):
    with pytest.raises(Mistake) as refusal:
        Editor(SHOP, edited, LOG, tests=["crash"]).compare_strategies()
    assert refusal.value.status == 409


@pytest.mark.parametrize("log", [None, LOG], ids=["example", "log"])
def test_the_lanes_have_the_playbacks_options_and_faults(visitor, log):
    without_first = SHOP.replace("    server 10.0.1.1:80 max_fails=0;\n", "")
    editor = Editor(SHOP, without_first.replace("listen 80;", "listen 80;\n    proxy_next_upstream off;"), log)
    wanted = {"actions": [{"at_ns": 10**9, "server": 2, "fault": "slow"}], "load": 1.5, "seed": 2, "at_ns": 5 * 10**9}
    reply = editor.open_stage("hang", **wanted)
    if log:
        store_log(visitor, reply["upload"])
    made = post(visitor, "/api/comparisons/", {"document": reply["document"], "lanes": reply["lanes"]}).json()

    runs = Run.objects.filter(comparison=made["id"]).order_by("lane")
    played = plan_playback(editor.session.get_comparison(), {"pool": editor.result["rows"][0]["key"], "test": "hang", **wanted})
    assert [run.document["config"] for run in runs] == [read_cell(cell.scenario).config for cell in played.cells]
    targets = [[action["target"] for action in run.document["actions"] if action["at_ns"] == 10**9] for run in runs]
    assert targets == [["server-2"], ["server-1"]]
    original, edited = (run["names"]["servers"] for run in made["runs"])
    assert (original[0], edited) == ("10.0.1.1:80", original[1:])
    assert ([run.seed for run in runs], reply["at_ns"]) == ([2, 2], 5 * 10**9)


def test_an_option_that_the_edit_removes_is_not_inherited_from_the_original():
    editor = Editor(SPLIT.replace("shop {", "shop {\n    hash $remote_addr consistent;\n    keepalive 8;"), SHOP)
    reply = editor.open_stage("hang")
    (edited,) = editor.session.get_comparison().edited.pools.values()
    lane = with_config(parse(reply["document"]), reply["lanes"][1]["config"])
    assert reply["document"]["config"]["routes"] and lane.config == edited.document.config
