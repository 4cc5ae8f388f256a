"""The operations of a run, which are read without building its segments."""

import pytest

from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare


@pytest.mark.parametrize("key", ["multi-paxos-gap", "store-eventual", "log-zombie"])
def test_they_are_those_in_the_segments(key):
    document = builtin()[key]
    direct, with_segments = prepare(document), prepare(document)
    assert direct.operations() == with_segments.story().operations != []
    assert direct.digest() == with_segments.digest()
