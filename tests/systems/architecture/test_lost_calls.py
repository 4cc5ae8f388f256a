"""The counter that spares each sample a scan of all tasks while no message is lost."""

from simulator.systems.architecture.kernel.enums import Stage
from tests.systems.architecture.diagrams import ROUGH, built, go, shop


def test_lost_calls_equal_a_recount_under_random_faults():
    run, counts = built(shop() | {"nemesis": ROUGH}, keep=False), []
    for tenths in range(1, 600):
        counts.append(go(run, tenths / 10).cells.lost_calls)
        assert counts[-1] == (run.state.tasks["stage"] == Stage.LOST).sum()
    assert 0 in counts[counts.index(max(counts)) :] and max(counts) > 0
