"""The requests with which the editor opens a stress test and the stage, as a server answers them."""

import json

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from simulator.runs.models import Recording, Scenario
from simulator.runs.scheduling import task_queue
from simulator.scenarios.mistake import Mistake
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
    table = compute(visitor, reply["request"] | {"scenario": key})["stress"]

    assert table["rows"][0]["strategy"] == "least_connections" and table["rows"][1:]
    assert [cell["values"]["failed_or_late"]["value"] for cell in table["rows"][0]["cells"]] == editor.list_shares()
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
