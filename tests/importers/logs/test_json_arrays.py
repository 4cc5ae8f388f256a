"""Requests in an array inside one JSON object: HAR files and query responses from log stores."""

import json

import pytest

from tests.importers.logs.reading import read
from tests.importers.logs.written import KINDS, asked, gin, iso

pytestmark = pytest.mark.slow

HAR = KINDS["HAR"]


def entries(bodies: str, count: int = 12) -> str:
    whole = json.loads(HAR.text(asked(1, count)))
    for entry in whole["log"]["entries"]:
        entry["response"]["content"]["text"] = bodies
    return json.dumps(whole)


@pytest.mark.proof
def test_large_response_bodies_do_not_affect_parsing():
    small, large = read(entries("{}")), read(entries('{"items": [{' * 200_000))
    assert len(large.start_ns) == 12 and (large.start_ns == small.start_ns).all()


def test_truncated_file_yields_its_complete_requests():
    found = read(entries("{}")[:-300])
    assert (len(found.start_ns), found.reading.refused_total, found.reading.refused[0][0]) == (11, 1, 12)


def test_records_with_nested_arrays_are_not_split():
    lines = [json.dumps({"start": iso(request.start), "took_ms": request.took, "items": [{"id": 7}]}) for request in asked(2)]
    assert [len(read(text).start_ns) for text in ("\n".join(lines), "[" + ",\n".join(lines) + "]")] == [60, 60]


@pytest.mark.parametrize("name", ["message", "log"])
def test_log_store_export_is_read_as_the_wrapped_format(name):
    events = [{"timestamp": request.end, name: gin(request) + "\n", "stream": "stdout"} for request in asked(3)]
    found, log = read(json.dumps({"events": events, "searchedLogStreams": []})), read("\n".join(map(gin, asked(3))))
    assert found.reading.format == "gin" and (found.start_ns == log.start_ns).all()
