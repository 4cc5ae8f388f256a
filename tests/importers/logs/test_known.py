"""The same requests are parsed identically from every known log format."""

from collections import Counter

import numpy as np
import pytest

from simulator.importers.logs.known import KNOWN
from simulator.importers.logs.mapping import Format
from tests.importers.logs.reading import read
from tests.importers.logs.written import BEGIN_MS, KINDS, Written, asked

pytestmark = pytest.mark.slow

MS = 1_000_000
REQUESTS = asked(2)


@pytest.fixture(params=KINDS, scope="module")
def kind(request) -> Written:
    return KINDS[request.param]


@pytest.fixture(scope="module")
def found(kind):
    return read(kind.text(REQUESTS))


def test_every_format_is_detected(kind, found):
    assert (found.reading.format, len(found.start_ns), found.reading.refused_total) == (kind.key, 60, 0)


def test_arrivals_are_start_times_in_every_format(kind, found):
    moments = [request.end if kind.by_end and kind.unit_ms is None else request.start for request in REQUESTS]
    began = (found.start_ns + found.offset_ns) / MS + (0 if found.offset_ns > BEGIN_MS else BEGIN_MS)
    assert np.abs(began - sorted(moments)).max() <= kind.tick_ms + 1
    assert bool(found.reading.tick_ns) == (kind.tick_ms > 1)


def test_duration_unit_is_detected(kind, found):
    if kind.unit_ms is None:
        assert (found.duration_ns, found.reading.duration_is) == (None, "none")
    else:
        assert np.sort(found.duration_ns // MS).tolist() == sorted(request.took for request in REQUESTS)
    if found.upstream_ns is not None:
        assert (found.upstream_ns <= found.duration_ns).all()


def test_statuses_and_endpoints_match_the_requests(found):
    if found.status is not None:
        assert Counter(found.status.tolist()) == Counter(request.status for request in REQUESTS)
    if found.endpoint is not None:
        asked_for = Counter(found.endpoints[place].split(" ")[-1] for place in found.endpoint)
        assert asked_for == Counter(request.path.partition("?")[0].replace("4711", "{id}") for request in REQUESTS)
        assert len(np.unique(found.key)) == len({request.path for request in REQUESTS})


def test_detected_mapping_reproduces_the_import(kind, found):
    again = read(kind.text(REQUESTS), found.reading.mapping)
    assert again.reading.mapping == found.reading.mapping
    assert (again.start_ns == found.start_ns).all() and again.reading.warnings == found.reading.warnings


def test_every_known_format_can_be_named_in_a_mapping():
    generic = {"csv", "jsonl", "combined", "pattern", "nginx", "apache", "nginx_json"}
    assert set(Format.__args__) == set(KNOWN) | generic
    assert {kind.key for kind in KINDS.values()} >= set(Format.__args__) - {"pattern", "w3c", "mooncake", "azure_functions"}


def test_a_short_log_with_whole_seconds_is_spread():
    found = read('192.0.2.1 - - [01/Jan/2025:14:18:06 +0000] "GET / HTTP/1.1" 200 5 "-" "-"\n' * 8)
    assert len(set(found.start_ns.tolist())) == 8
