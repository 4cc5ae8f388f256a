"""The operations of a run, which its history is exported from."""

import pytest

from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("key", ["multi-paxos-gap", "store-eventual", "log-zombie"])
def test_they_are_those_in_the_segments(key):
    document = builtin()[key]
    direct, with_segments = prepare(document), prepare(document)
    assert direct.operations() == with_segments.story().operations != []
    assert direct.digest() == with_segments.digest()


def test_an_architecture_has_one_for_each_request_that_it_shows():
    clients = {"kind": "clients", "arrivals": {"law": "deterministic", "rate_per_s": 10}}
    config = {"parts": [clients, {"kind": "service", "name": "app"}]}
    document = parse({"format": "distviz-scenario/1", "system": "architecture", "title": "App", "duration_s": 2, "config": config})
    assert len(prepare(document).operations()) in (19, 20)
