"""Nothing that a server receives can name a program, and its processes never load the code that starts one."""

# ruff: noqa: F811  (imported fixtures)

import json
import os
import subprocess
import sys
import zlib
from base64 import b64encode
from pathlib import Path

import pytest

from simulator.maelstrom.config import Config
from simulator.maelstrom.recording import FIXED, MAGIC
from simulator.runs import Mistake
from simulator.runs.models import Run
from simulator.web.socket import actions, messages
from simulator.web.throttling import Sender
from tests.maelstrom.recorded_runs import digest_today, exported, path_of, recording_in
from tests.web.conftest import who_of
from tests.web.program_runs import imported, post  # noqa: F401  (a fixture)

pytestmark = pytest.mark.slow

GOOD = exported("lost_element")
SCENARIO = GOOD["scenario"]
((KEY, RECORDING),) = GOOD["recordings"].items()

SERVER = """
import importlib, json, os, pkgutil, sys

import django
django.setup()
import distviz.asgi, simulator.runs, simulator.web
from django.apps import apps
from django.db import connection
for package in (simulator.runs, simulator.web):
    for module in pkgutil.walk_packages(package.__path__, f"{package.__name__}."):
        importlib.import_module(module.name)
from simulator.runs.runs.exports import import_document
from simulator.runs.access import Who
from simulator.runs.models import Run
from simulator.runs.runs import worker
from simulator.runs.scheduling import leased_work, task_queue
from simulator.scenarios.document import parse

with connection.schema_editor() as editor:
    for model in apps.get_models():
        editor.create_model(model)
task_queue.queue = worker.announce = leased_work.announce = lambda *_arguments: None
started = []
sys.addaudithook(lambda event, _arguments: event.startswith(("subprocess.", "os.exec", "os.fork", "os.posix_spawn", "os.spawn",
                                                             "os.system")) and started.append(event))
run = import_document(json.load(open(sys.argv[1])), Who(None, "browser-1", True))
worker.execute(run.pk, "here")
try:
    refusal = parse({"format": "distviz-scenario/1", "system": "maelstrom_program"}) and ""
except ValueError as error:
    refusal = str(error)
print(json.dumps([Run.objects.get().digest, started, refusal, [name for name in sys.modules if name.startswith("simulator.programs")]]))
"""


def with_header_key(extra: dict) -> dict:
    recording = recording_in(GOOD)
    header = recording.header.model_dump(mode="json") | extra
    data = b64encode(MAGIC + json.dumps(header).encode() + b"\n" + zlib.compress(b"")).decode()
    return GOOD | {"recordings": {KEY: RECORDING | {"data": data}}}


@pytest.mark.proof_rows("bin")
@pytest.mark.parametrize("name", ["bin", "command", "arguments"])
def test_no_part_of_a_run_document_or_request_takes_a_program(name, visitor):
    extra = {name: "./node"}
    documents = [
        GOOD | extra,
        GOOD | {"scenario": SCENARIO | extra},
        GOOD | {"recordings": {KEY: RECORDING | extra}},
        GOOD | {"scenario": SCENARIO | {"config": SCENARIO["config"] | extra}},
    ]
    responses = [post(visitor, "/api/runs/import/", document) for document in documents]
    responses += [post(visitor, "/api/runs/", {"document": {"format": "distviz-scenario/1", "system": "maelstrom", "config": extra}})]
    assert [(response.status_code, name in response.json()["error"]) for response in responses] == [(400, True)] * 5
    assert post(visitor, "/api/runs/import/", with_header_key(extra)).status_code == 400
    assert not Run.objects.exists()


def test_no_option_is_free_text():
    """A new string option would be the way in for a path. Node names and consistency models have validators."""

    def free_texts(schema: object, name: str = ""):
        if isinstance(schema, dict):
            if schema.get("type") == "string" and not {"enum", "const", "pattern"} & schema.keys():
                yield name
            for key, inner in schema.items():
                yield from free_texts(inner, name if key in ("items", "anyOf") else key)
        elif isinstance(schema, list):
            for inner in schema:
                yield from free_texts(inner, name)

    assert set(free_texts(Config.model_json_schema())) == {"nodes", "consistency_models"}


def test_a_socket_message_cannot_restart_a_recorded_program(visitor, imported):
    run = imported(visitor)
    action = {"kind": "restart", "target": "n0", "params": {"bin": "./node"}}
    message = messages.read(json.dumps({"do": "act", "runs": [str(run.pk)], "at_ns": 10**9, "action": action}))
    with pytest.raises(Mistake) as refusal:
        actions.act(message, Sender(who_of(visitor), ""), "en")
    assert str(refusal.value) == FIXED and Run.objects.count() == 1


@pytest.mark.proof
def test_a_server_replays_without_the_host_and_without_a_process(tmp_path):
    environment = {name: value for name, value in os.environ.items() if name != "DATABASE_URL"} | {
        "DJANGO_SETTINGS_MODULE": "distviz.settings",
        "DISTVIZ_VAR": str(tmp_path),
        "DISTVIZ_OPEN": "1",
        "SECRET_KEY": "unused",
    }
    done = subprocess.run(
        [sys.executable, "-c", SERVER, path_of("lost_element")],
        cwd=Path(__file__).parents[2],
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    digest, started, refusal, loaded = json.loads(done.stdout)
    assert (digest, started, loaded) == (digest_today("lost_element"), [], [])
    assert refusal.startswith("The system maelstrom_program is neither built in nor loaded")
