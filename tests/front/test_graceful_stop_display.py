"""The graceful stop lies beyond the timeline: the stage does not show it."""

import pytest

from simulator.engine.clock import MS, S
from tests.front.status_line import load, recorded

pytestmark = pytest.mark.proof

FRAMES = """async (times) => {
  const { frame } = await import("/static/distviz/trace/frame.js");
  return window.desk.lanes.map(({ store }) => times.map((t_ns) => {
    const { totals, queue, queued, busy_total } = frame(store, t_ns);
    return { totals: { ...totals }, queue: [...queue], queued, busy_total };
  }));
}"""


def test_graceful_stop_does_not_appear_on_stage(page, site):
    config = {
        "arrivals": {"law": "deterministic", "rate_per_s": 20},
        "service": {"law": "deterministic", "mean_ms": 90},
        "servers": [{"count": 1}],
    }
    document = {"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 10}
    load(page, site, *(recorded(document | {"config": config | {"graceful_stop_s": limit}}) for limit in (None, 2, 60)))
    without, short, long = page.evaluate(FRAMES, [9920 * MS, 9990 * MS, 10 * S])
    assert without == short == long and without[-1]["queued"] == 89
