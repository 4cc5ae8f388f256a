"""Kubernetes manifests are uploaded like traces and Compose files, with the same result as on the command line."""

import json

import pytest

from tests.runs.import_inputs import FILES, command
from tests.web.architecture_uploads import ARCHITECTURE, upload

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.mark.parametrize("name", ["compose.yaml", "shop.yaml", "otlp.json"])
def test_an_upload_gives_the_scenario_of_the_import_command(visitor, tmp_path, monkeypatch, name):
    monkeypatch.chdir(tmp_path)
    (tmp_path / name).write_text(FILES[name], encoding="utf-8")
    document = json.loads(command(f"import {name} --cores 3")[0])
    posted = visitor.post("/api/scenarios/", {"document": document}, content_type="application/json")
    assert posted.json()["document"] == upload(visitor, FILES[name], name, cores="3").json()["document"]


def test_manifests_uploaded_as_a_log_are_sent_on(visitor):
    assert upload(visitor, FILES["shop.yaml"], "shop.txt", "/api/recordings/preview/").json()["send_to"] == ARCHITECTURE
    refused = upload(visitor, FILES["shop.yaml"], "shop.txt", "/api/recordings/")
    assert refused.status_code == 415 and "Kubernetes" in refused.json()["error"]
