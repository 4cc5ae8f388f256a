"""The graceful stop lies beyond the timeline: the stage does not show it, and the results report it."""

import pytest

from simulator.engine.clock import MS, S
from tests.front.status_line import load, recorded

FRAMES = """async (times) => {
  const { frame } = await import("/static/distviz/trace/frame.js");
  return window.desk.lanes.map(({ store }) => times.map((t_ns) => {
    const { totals, queue, queued, busy_total } = frame(store, t_ns);
    return { totals: { ...totals }, queue: [...queue], queued, busy_total };
  }));
}"""
NOTE = """async (lane) => {
  const { Service } = await import("/static/distviz/results/service.js");
  const text = (node) => (Array.isArray(node) ? node.map(text).join(" ") : node?.props ? text(node.props.children) : node || "");
  return text(Service({ summary: window.desk.lanes[lane].run.summary }));
}"""


@pytest.mark.proof
def test_graceful_stop_appears_in_results_but_not_on_stage(page, site):
    config = {
        "arrivals": {"law": "deterministic", "rate_per_s": 20},
        "service": {"law": "deterministic", "mean_ms": 90},
        "servers": [{"count": 1}],
    }
    document = {"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 10}
    load(page, site, *(recorded(document | {"config": config | {"graceful_stop_s": limit}}) for limit in (None, 2, 60)))
    without, short, long = page.evaluate(FRAMES, [9920 * MS, 9990 * MS, 10 * S])
    assert without == short == long and without[-1]["queued"] == 89
    notes = [page.evaluate(NOTE, lane) for lane in range(3)]
    assert "grace period" not in notes[0]
    assert "timeline: 90. Still unfinished after the 2 s grace period: 68." in notes[1] and "timeline: 90. All of them finished" in notes[2]
