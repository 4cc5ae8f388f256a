"""A closed run is freed without the cycle collector, and the collector's settings are left as they were."""

import gc
import weakref

import pytest

from simulator.engine.runtime.garbage import GARBAGE_AFTER, rare_collections
from simulator.scenarios import play
from simulator.scenarios.library import builtin
from simulator.studies.hunt.search import hunted

pytestmark = pytest.mark.slow


@pytest.fixture
def collector():
    enabled, thresholds = gc.isenabled(), gc.get_threshold()
    gc.disable()
    yield
    gc.set_threshold(*thresholds)
    if enabled:
        gc.enable()


@pytest.mark.parametrize("keep", [True, False])
@pytest.mark.parametrize("key", ["paxos-duel", "raft-figure-8", "commit-one-transaction", "edge-qos-2-forgot"])
def test_a_closed_run_is_freed_at_once(collector, key, keep):
    for is_closed in (False, True):
        playing = play.prepare(hunted(builtin()[key]), 3, keep=keep)
        summary = play.finish(playing)
        cluster, text = weakref.ref(playing._simulation.cluster), repr(summary)
        if is_closed:
            playing.close()
        del playing
        assert (cluster() is None) == is_closed and repr(summary) == text


@pytest.mark.parametrize(("before", "during"), [(700, GARBAGE_AFTER), (0, 0), (2 * GARBAGE_AFTER, 2 * GARBAGE_AFTER)])
def test_the_threshold_is_only_raised_and_then_restored(collector, before, during):
    gc.set_threshold(before, 11, 12)
    with pytest.raises(KeyError), rare_collections():
        assert gc.get_threshold() == (during, 11, 12)
        raise KeyError
    assert gc.get_threshold() == (before, 11, 12)
