"""The worker of the page "Test a config": in this process, and in Pyodide with the numbers of the command."""

import json
import re
import subprocess
import sys
from base64 import b64encode

import pytest

import distviz
from simulator.browser_engine.editor import entry
from simulator.browser_engine.runtime.contents import EDITOR_ENTRY
from simulator.studies.edit.editor import comparing, session
from tests.builtin import ROOT
from tests.in_browser import pyodide
from tests.studies.edit.comparing import SHOP

SAMPLES, EXAMPLE = ROOT / "static/distviz/editor/samples", ROOT / "simulator/terminal/example"
EDITS = {
    "nginx": (EXAMPLE / "nginx.conf", "proxy_read_timeout 30s", "proxy_read_timeout 1s"),
    "haproxy": (SAMPLES / "haproxy.cfg", "roundrobin", "leastconn"),
    "envoy": (SAMPLES / "envoy.yaml", "ROUND_ROBIN", "LEAST_REQUEST"),
    "caddy": (SAMPLES / "Caddyfile", "round_robin", "least_conn"),
    "traefik": (SAMPLES / "traefik.yml", "loadBalancer:", "loadBalancer:\n        strategy: p2c"),
}
HASTY = SHOP.replace("read_timeout 10s", "read_timeout 50ms")
OPEN = {"files": {"nginx.conf": SHOP}, "conditions": {"seeds": 2, "tests": ["crash"]}}


class PackageMissing(BaseException):
    """Like that of worker_adapter.py."""


def build_request(number, kind, body, language="en"):
    return {"editor": {"do": "ask", "id": number, "kind": kind, "body": body}, "language": language}


def ask(worker, number, kind, body, language="en"):
    """The reply with the final table, or else the message that ends the request."""
    worker.send(build_request(number, kind, body, language))
    while True:
        message = worker.receive()[0]["message"]
        assert "id" in message, "the session was lost"
        result = message.get("reply", {}).get("result", {})
        if message["id"] == number and (result.get("stage") == "done" or "reply" not in message):
            return result or message


def run_editor(opening, text, *first):
    """What a new worker in this process posts after the messages `first`, until its comparison is done."""
    messages = []
    editor = entry.Editor(lambda posted, _content: messages.append(json.loads(posted)))
    requests = build_request(1, "open", opening), build_request(2, "edit", {"files": {"nginx.conf": text}})
    for message in (*first, *(request["editor"] for request in requests)):
        editor.receive(message, "en")
    while editor.step() and '"stage": "done"' not in json.dumps(messages[-1:]):
        pass
    return messages


def flatten(value, path=""):
    if isinstance(value, dict | list):
        items = value.items() if isinstance(value, dict) else enumerate(value)
        return {inner: leaf for key, item in items for inner, leaf in flatten(item, f"{path}/{key}").items()}
    return {path: value}


@pytest.fixture
def heard():
    messages = []
    entry.connect(lambda text, _content: messages.append(json.loads(text)))
    return messages


@pytest.fixture(scope="module")
def worker():
    with pyodide.Worker(EDITOR_ENTRY) as started:
        yield started
        assert started.systems + started.installed == [], "add them to EDITOR_PACKAGES"


@pytest.mark.slow
def test_a_newer_edit_and_a_cancellation_end_the_work_between_two_cells(heard):
    entry.receive(json.dumps(build_request(1, "open", OPEN)))
    entry.receive(json.dumps(build_request(2, "edit", OPEN)))
    while not any(message["message"]["id"] == 2 for message in heard):
        assert entry.step()
    heard.clear()
    entry.receive(json.dumps(build_request(3, "edit", OPEN)))
    while not heard:
        assert entry.step()
    entry.receive(json.dumps({"editor": {"do": "cancel", "id": 3}}))
    assert not entry.step()
    assert [message["message"]["id"] for message in heard] == [3]


@pytest.mark.slow
def test_with_the_assistants_cells_the_result_is_the_same_and_nothing_is_run(monkeypatch):
    alone = run_editor(OPEN, HASTY)
    cells = [message["cells"] for message in run_editor(OPEN, HASTY, {"do": "assist"}) if message["is"] == "cells"]
    seeds, compute = [], session.compute_cell
    monkeypatch.setattr(session, "compute_cell", lambda cell, *others: seeds.append(len(cell.seeds)) or compute(cell, *others))
    helped = run_editor(OPEN, HASTY, {"do": "share"}, *({"do": "take", "cells": text} for text in cells))
    assert helped[-1] == alone[-1] and alone[-1]["message"]["reply"]["result"]["is_regression"]
    assert seeds == []
    assert all(message["is"] == "editor" for message in alone)


@pytest.mark.slow
def test_the_editors_own_modules_do_not_import_the_reader_of_manifests():
    modules = [*entry.PRELOAD, *(f"{session.__package__}.{handler.partition(':')[0]}" for handler in session.HANDLERS.values())]
    code = f"import sys, {', '.join(modules)}; print([name for name in sys.modules if 'kubernetes' in name or 'importers.compose' in name])"
    assert subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True, check=True).stdout == "[]\n"


def test_the_rest_routes_are_answered_too(heard):
    entry.receive(json.dumps({"id": 1, "method": "POST", "path": "/api/runs/", "body": {"scenario": "raft-first-election"}}))
    assert [(message["is"], message["status"]) for message in heard] == [("response", 201)]


def test_a_missing_package_reaches_the_worker_and_the_page_is_asked_to_start_again(heard, monkeypatch):
    def import_missing(_session, _body):
        yield None
        raise PackageMissing("raft")

    monkeypatch.setattr(comparing, "open_base", import_missing)
    entry.receive(json.dumps(build_request(1, "open", OPEN)))
    assert entry.step()
    with pytest.raises(PackageMissing):
        entry.step()
    assert not entry.step()
    assert heard == [{"is": "editor", "message": {"is": "ended", "error": None}}]


def test_a_lack_of_memory_ends_the_session_with_a_reason(heard, monkeypatch):
    def allocate(_session, _body):
        raise MemoryError

    monkeypatch.setattr(comparing, "open_base", allocate)
    entry.receive(json.dumps(build_request(1, "open", OPEN)))
    assert not entry.step()
    assert [(message["message"]["is"], message["message"]["error"]["status"]) for message in heard] == [("ended", 413)]


@pytest.mark.proof
@pytest.mark.soak_except("envoy")
@pytest.mark.parametrize("product", EDITS)
def test_an_edit_of_a_sample_has_the_result_of_the_command(worker, product, tmp_path):
    """test_config_page.py gives Pyodide a file of NGINX with a log."""
    base, old, new = EDITS[product]
    log = EXAMPLE / "access.log.gz" if product == "nginx" else None
    text, edited = base.read_text(encoding="utf-8"), tmp_path / base.name
    edited.write_text(text.replace(old, new), encoding="utf-8")
    sent = log and {"name": log.name, "content": b64encode(log.read_bytes()).decode()}

    assert ask(worker, 1, "open", {"files": {base.name: text}, "log": sent}) == {"id": 1, "done": True}
    result = ask(worker, 2, "edit", {"files": {base.name: text.replace(old, new)}})

    expected = json.loads(json.dumps(distviz.stress_edit(edited, base, log=log, jobs=1).summary))
    assert expected["findings"]
    # The logarithms behind a percentile may differ in the last digit between platforms.
    assert flatten(result) == pytest.approx(flatten(expected), rel=1e-9)


@pytest.mark.proof
def test_the_importers_speak_chinese_and_read_a_legacy_encoding(worker):
    refusal = ask(worker, 1, "open", {"files": {"envoy.yaml": "static_resources:\n  clusters: [\n"}}, "zh-hans")["error"]
    assert re.search("[一-鿿]", refusal["message"]) and refusal["status"] == 400

    rows = [f"{1_700_000_000 + index / 10},{20 + index % 7},/商品/搜索结果页面,200" for index in range(600)]
    log = "\n".join(["timestamp,duration_ms,path,status", *rows]).encode("gb18030")
    assert ask(worker, 2, "open", OPEN | {"log": {"name": "log.csv", "content": b64encode(log).decode()}}) == {"id": 2, "done": True}
