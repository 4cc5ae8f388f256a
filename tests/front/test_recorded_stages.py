"""The stage of every system, compared with a recording: its picture at many moments and sizes, its inspector, charts and results."""

import pytest

from tests.maelstrom.recorded_runs import exported
from tests.studies.questions import shop

pytestmark = pytest.mark.slow

SIZES = [[340, 420], [480, 270], [800, 170], [1500, 820]]
RUNS = {
    "edge": [("edge-update-in-waves", 6, {"duration_s": 40})],
    "federated_learning": [("federated-server-dies", 1.2, {"duration_s": 3})],
    "map_reduce": [("mapreduce-lost-output", 24, {})],
    "replicated_log": [("log-group-slow-handler", 320, {})],
    "sharded_files": [("hdfs-missing-fence", 17, {}), ("record-append", 11, {})],
    "transactions": [
        ("store-split-brain", 2, {"duration_s": 4}),
        ("store-write-skew", 1.5, {"duration_s": 3}),
        ("commit-three-phase-cut-in-two", 3.5, {}),
    ],
    "architecture": [
        (shop(), 1.9, {"duration_s": 2, "title": "A cache crashes"}),
        ("architecture-slow-headers", 4, {"duration_s": 5}),
        ("architecture-cold-starts", 1.5, {"duration_s": 3}),
    ],
}
"""For each test: scenario, the moment in seconds at which things are selected, and changes that make the run shorter."""


def look_around(visitor, views=("Log", "Charts", "Results")):
    visitor.scan(8)
    visitor.sizes(SIZES)
    visitor.select_each(6, 1)
    visitor.play()
    for view in views:
        visitor.press(view, ".tabs")


def glance(visitor):
    visitor.scan(6)
    visitor.sizes(SIZES[:1])
    visitor.select_each(3, 0)
    visitor.press("Results", ".tabs")


@pytest.mark.parametrize("system", RUNS)
def test_stage(visitor, system):
    for index, (scenario, at_s, changes) in enumerate(RUNS[system]):
        visitor.open_run(scenario, at_s, **changes)
        (glance if index else look_around)(visitor)
    visitor.assert_as_recorded()


def test_stage_maelstrom(visitor):
    run = visitor.server.post("/api/runs/import/", exported("lost_element"))
    visitor.server.work()
    visitor.open(f"{run['url']}?t=1", "a broadcast that loses an element")
    look_around(visitor, ("Log", "Charts", "History", "Results"))
    visitor.assert_as_recorded()


def test_stage_load_balancer(visitor):
    visitor.open_run("black-hole", 3, duration_s=6, objective={"percentile": 0.99, "below_ms": 100}, config={"balancers": {"count": 2}})
    look_around(visitor)
    visitor.press_each(".view-results", "^Compare", 5)
    visitor.press("Charts", ".tabs")
    visitor.press_each(".view-charts", "^$", 4)
    lanes = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("round_robin", "least_connections")]
    visitor.open_run("one-slow-server", 4, lanes, duration_s=5)
    look_around(visitor)
    visitor.seek(5)
    visitor.press("Topology", ".tabs")
    visitor.press_each(".view-topology", "^$", 3)
    visitor.assert_as_recorded()


def test_stage_consensus(visitor, monkeypatch):
    visitor.open_run("paxos-majority-lost", 1, [{"title": f"{count} acceptors", "config": {"acceptors": count}} for count in (3, 5)])
    look_around(visitor, ("Space-time", "Charts", "Results"))
    path = visitor.open_run("multi-paxos-gap", 3.1)
    glance(visitor)
    monkeypatch.setattr("simulator.web.pages.system_module", lambda *_system: None)
    visitor.open(f"{path}?t=3.1", "the same run in the picture of a custom system")
    look_around(visitor, ())
    visitor.assert_as_recorded()
