"""Requests in a list within one JSON object: HAR files, and what log stores answer."""

import json

import pytest

from tests.importers.logs.reading import read
from tests.importers.logs.written import KINDS, asked, gin, iso

HAR = KINDS["HAR"]


def entries(bodies: str, count: int = 12) -> str:
    whole = json.loads(HAR.text(asked(1, count)))
    for entry in whole["log"]["entries"]:
        entry["response"]["content"]["text"] = bodies
    return json.dumps(whole)


@pytest.mark.proof
def test_answers_of_megabytes_within_a_file_do_no_harm():
    small, large = read(entries("{}")), read(entries('{"items": [{' * 200_000))
    assert len(large.start_ns) == 12 and (large.start_ns == small.start_ns).all()


def test_of_a_file_that_was_cut_off_the_whole_requests_are_read():
    found = read(entries("{}")[:-300])
    assert (len(found.start_ns), found.reading.refused_total, found.reading.refused[0][0]) == (11, 1, 12)


def test_lines_that_hold_lists_themselves_stay_lines():
    lines = [json.dumps({"start": iso(request.start), "took_ms": request.took, "items": [{"id": 7}]}) for request in asked(2)]
    assert [len(read(text).start_ns) for text in ("\n".join(lines), "[" + ",\n".join(lines) + "]")] == [60, 60]


@pytest.mark.parametrize("name", ["message", "log"])
def test_a_log_that_a_store_has_kept_line_by_line_is_read_as_that_log(name):
    events = [{"timestamp": request.end, name: gin(request) + "\n", "stream": "stdout"} for request in asked(3)]
    found, log = read(json.dumps({"events": events, "searchedLogStreams": []})), read("\n".join(map(gin, asked(3))))
    assert found.reading.format == "gin" and (found.start_ns == log.start_ns).all()
