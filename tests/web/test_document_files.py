"""Streaming export and import of a run's document give the same JSON as processing it in one piece."""

import json
import tracemalloc

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from rest_framework.exceptions import ParseError

from simulator.exports import run_document
from simulator.importers import logs
from simulator.runs import Mistake
from simulator.runs.recordings import storage
from simulator.runs.runs.creation import create_run
from simulator.web.api import parsers
from simulator.web.runs import document_export, document_import
from tests.runs.files import export_document
from tests.web.conftest import store, who_of

pytestmark = pytest.mark.slow


@pytest.fixture
def read(tmp_path, monkeypatch):
    """read(text) -> the document, with thresholds so low that everything counts as long and is split into small chunks."""
    monkeypatch.setattr(document_import, "LONG_BYTES", 8)
    monkeypatch.setattr(document_import, "CHUNK_BYTES", 5)

    def read(text):
        (tmp_path / "run.json").write_bytes(text if isinstance(text, bytes) else text.encode())
        return json.loads(json.dumps(document_import.read(tmp_path / "run.json"), default=np.ndarray.tolist))

    return read


def replay(who, rows):
    numbers = np.arange(rows)
    log = logs.Recording("Log", numbers * 10**6, numbers % 7 * 10**5, endpoint=numbers % 2, endpoints=("/a", "/b"))
    storage.keep(log, who)
    return create_run(logs.scenario(log) | {"duration_s": 1, "warm_up_s": 0}, who)


def test_an_empty_file_is_not_blamed_on_its_format(visitor):
    refusal = visitor.post("/api/runs/import/", b"", "application/json")
    assert (refusal.status_code, refusal.json()["field"]) == (400, "file")


def test_streamed_export_matches_document_and_round_trips(visitor, client_of, monkeypatch):
    monkeypatch.setattr(run_document, "NUMBERS_A_PIECE", 7)
    monkeypatch.setattr(run_document, "ROWS_A_PIECE", 3)
    monkeypatch.setattr(document_import, "LONG_BYTES", 64)
    run = replay(who_of(visitor), 100)
    store(run, 4)
    text = visitor.get(f"/api/runs/{run.pk}/document.json").content
    assert json.loads(text) == json.loads(json.dumps(export_document(run, who_of(visitor))))
    again = client_of().post("/api/runs/import/", text, "application/json")
    assert again.status_code == 201 and again.json()["config"] == run.document["config"]


@pytest.mark.proof
@pytest.mark.soak_except("10")
@pytest.mark.parametrize("smaller", [10, 1])
def test_a_long_recording_takes_little_more_memory_than_its_arrays(visitor, tmp_path, monkeypatch, smaller):
    monkeypatch.setattr(run_document, "NUMBERS_A_PIECE", run_document.NUMBERS_A_PIECE // smaller)
    monkeypatch.setattr(document_import, "CHUNK_BYTES", document_import.CHUNK_BYTES // smaller)
    rows, who = 1_000_000 // smaller, who_of(visitor)
    run = replay(who, rows)
    tracemalloc.start()
    try:
        with (tmp_path / "run.json").open("w") as file:
            file.writelines(document_export.pieces(run, who))
        _now, writing = tracemalloc.get_traced_memory()
        document = document_import.read(tmp_path / "run.json")
        _now, reading = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert writing < 20 * rows and reading < 70 * rows, "three columns as lists would take 100 bytes a row"
    assert len(next(iter(document["recordings"].values()))["arrival_ns"]) == rows


@pytest.mark.parametrize("indent", [None, 1])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_any_indent_and_encoding_is_parsed(read, indent, encoding):
    document = {
        "scenario": {"title": '{"arrival_ns": [1, 2, 3, 4, 5, 6]} ,"series":[{"a": 1}, {"a": 2}] 日志'},
        "recordings": {"k": {"arrival_ns": list(range(50)), "demand_ns": None, "asked": [2**63] * 3, "endpoint": [1, -1, 1.5, 7]}},
    }
    assert read(json.dumps(document, indent=indent, ensure_ascii=False).encode(encoding)) == document


@pytest.mark.proof
@pytest.mark.parametrize("examples", [pytest.param(300, id="few"), pytest.param(3000, id="many", marks=pytest.mark.soak)])
def test_a_column_is_accepted_exactly_if_it_is_json(read, examples):
    @settings(max_examples=examples, derandomize=True, deadline=None, database=None)
    @given(st.lists(st.sampled_from(["1,", "1,", "23, ", "0", "7", ",", " ", "\n", "9" * 19]), min_size=4).map("".join))
    def check(column):
        text = f'{{"recordings": {{"k": {{"asked": [{column}]}}}}}}'
        try:
            expected = json.loads(text)
        except ValueError:
            with pytest.raises(ParseError):
                read(text)
        else:
            assert read(text) == expected

    check()


def test_a_long_series_is_skipped_and_other_long_parts_are_refused(read, monkeypatch):
    assert read('{"seed": 1, "series": [%s{"a]": 1}]}' % ("{}," * 1000)) == {"seed": 1}
    with pytest.raises(Mistake, match="Long lists are allowed only in"):
        read('{"summary": {"asked": [1, 2, 3, 4, 5]}}')
    monkeypatch.setattr(document_import, "REST_BYTES", 100)
    with pytest.raises(Mistake, match="must not exceed 100 bytes"):
        read(json.dumps({"summary": {"text": "x" * 100}}))


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_the_web_server_parses_no_body_with_too_many_values(encoding):
    with pytest.raises(ParseError, match="more than 100 values"):
        parsers.parse(json.dumps([{}] * 51).encode(encoding), 100)
    assert parsers.parse(json.dumps(['\\"' + ",[{" * 100]).encode(encoding), 100)
