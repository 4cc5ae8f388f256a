"""The commands, the Python API and REST take OTLP protobuf and console output as they take OTLP JSON."""

import json
from pathlib import Path

import pytest

import distviz
from simulator.terminal.command import CommandError
from tests.importers.traces.sdk_output import as_json, bodies, framed, node_span, printed
from tests.runs.import_inputs import command
from tests.web.architecture_uploads import ARCHITECTURE, upload

FILES = {"shop.pb": framed(bodies(20)), "shop.txt": printed(count=20).encode(), "shop.json": printed(node_span, 20).encode()}
pytestmark = pytest.mark.slow
each_file = pytest.mark.parametrize("name", FILES)


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("shop.jsonl").write_text(as_json(20), encoding="utf-8")
    for name, content in FILES.items():
        Path(name).write_bytes(content)


@each_file
def test_the_scenario_and_its_report_equal_those_of_json(name):
    assert command(f"import {name}") == command("import shop.jsonl")
    assert distviz.read_traces(name).to_dict() == distviz.read_traces("shop.jsonl").to_dict()


def test_a_folder_and_several_files_are_read():
    Path("shop").mkdir()
    for number, body in enumerate(bodies(20)):
        Path(f"shop/{number:02}.pb").write_bytes(body)
    wanted = json.loads(command("import shop.jsonl")[0])["config"]
    assert json.loads(command("import shop")[0])["config"] == wanted
    assert json.loads(command(f"import {' '.join(FILES)}")[0])["config"] == wanted


@each_file
@pytest.mark.parametrize("wrong", ["simulate", "simulate --recording", "simulate --proxy-config"])
def test_other_commands_name_the_right_one(wrong, name):
    with pytest.raises(CommandError, match=f"looks like a trace export.*distviz import {name}"):
        command(f"{wrong} {name}")


@each_file
@pytest.mark.django_db
def test_rest_imports_them_and_redirects_a_log_upload(client, name):
    assert upload(client, FILES[name], name, "/api/recordings/preview/").json()["send_to"] == ARCHITECTURE
    assert upload(client, FILES[name], name, "/api/recordings/").status_code == 415
    assert upload(client, FILES[name], name).status_code == 201
