"""Adds stress tests and searches for a fix to a small copy: finished ones with their files, and one of each that was interrupted."""

import json
from pathlib import Path
from unittest.mock import patch

from django.test import Client

from distviz.celery import app
from simulator.runs.models import Experiment
from tests.released import make_configs
from tests.released import make_inputs as inputs
from tests.released.asking import download, post, upload
from tests.released.stress_files import KINDS, PROXY_FILES, SEARCH, STRESS_TEST, Kind, list_addresses, list_offers, request_patch

FORM = {"pool": {"servers": 4, "rate_per_s": 20, "service_ms": 50, "proxy": "nginx"}}
CHOICES = {"tests": ["none", "crash", "hang", "errors"], "seeds": 2}
TASKS_BEFORE_STOP = 10


def fill(local: Client, student: Client, scenarios: dict[str, str]) -> dict:
    """Their ids, for kept.json. The unfinished ones repeat those of the form, so their results are known."""
    haproxy = upload(local, "/api/recordings/proxy-config/", "haproxy.cfg", inputs.FILES["haproxy.cfg"])["key"]
    requests = {
        "form": FORM | CHOICES,
        "nginx": {"scenario": scenarios["nginx"]} | CHOICES,
        "haproxy": {"scenario": haproxy} | CHOICES,
        "diagram": {"scenario": scenarios["workbench"], "seeds": 2},
        **{name: {"scenario": scenarios[name]} | choices for name, choices in make_configs.CHOICES.items()},
    }
    tested = {name: post(local, "/api/stress-tests/", body)["id"] for name, body in requests.items()}
    searched = {name: post(local, "/api/fixes/", {"stress_test": id})["id"] for name, id in tested.items()}
    unfinished = {kind.unfinished: _interrupt(student, kind, requests["form"]) for kind in KINDS}
    return {STRESS_TEST.listed: tested, SEARCH.listed: searched} | unfinished


def write(folder: Path, kept: dict, local: Client) -> None:
    """The proxies' files must be in `folder` already."""
    files = {}
    for kind in KINDS:
        (folder / kind.folder).mkdir()
        for name, address in list_addresses(kept, kind).items():
            files[f"{name}.{kind.field}.json"] = download(local, f"{address}results.json")
            files[f"{kind.folder}/{name}.response.json"] = download(local, address)
        files[f"{kind.folder}/unfinished.results.json"] = files[f"form.{kind.field}.json"]
    for name, address in list_addresses(kept, STRESS_TEST).items():
        files[f"stress/{name}.results.csv"] = download(local, f"{address}results.csv")
    for name, address in list_addresses(kept, SEARCH).items():
        for key in (fix["key"] for fix in list_offers(json.loads(files[f"{name}.fix.json"]))):
            files[f"fixes/{name}.{key}.scenario.json"] = download(local, f"{address}scenario/?key={key}")
            if name in PROXY_FILES:
                response = request_patch(local, address, key, folder / "inputs" / PROXY_FILES[name])
                assert response.status_code == 200, response.content
                files[f"fixes/{name}.{key}.patch"] = response.content
    for name, content in files.items():
        (folder / name).write_bytes(content)


def _interrupt(student: Client, kind: Kind, body: dict) -> str:
    """The id of one whose worker stopped after its first tasks."""
    with patch.object(app, "send_task"), patch("simulator.runs.studies.chunks.choose_size", return_value=1):
        row = Experiment.objects.get(pk=post(student, f"/api/{kind.collection}/", body)["id"])
        for _ in range(TASKS_BEFORE_STOP):
            app.tasks["simulator.runs.experiment"].apply([str(row.pk), row.generation], throw=True)
    row.refresh_from_db()
    assert (row.state, row.done) == ("running", TASKS_BEFORE_STOP)
    return str(row.pk)
