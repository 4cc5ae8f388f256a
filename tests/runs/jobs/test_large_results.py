"""The largest experiments that a visitor may make: their form, pages and exports, with the default limits."""

import os
import signal

import pytest

from tests.extremes import diagrams
from tests.runs.jobs.watching import FINAL, WEB_MB, cpu_s, responds, small_run_finishes
from tests.stack import Visitor, children, peak_mb, wait_until

pytestmark = pytest.mark.stack

POOL = {
    "format": "distviz-scenario/1",
    "system": "load_balancer",
    "title": "Pool",
    "duration_s": 1,
    "config": {"arrivals": {"law": "poisson", "rate_per_s": 100}, "service": {"law": "exponential", "mean_ms": 5}},
}
JOB = {"format": "distviz-scenario/1", "system": "map_reduce", "title": "Job", "duration_s": 30, "config": {"splits": 1, "workers": 2}}


def means(count):
    return [{"path": "service.mean_ms", "values": [1 + place / count for place in range(count)]}]


EXPERIMENTS = {
    "1,000 values": {"document": POOL, "axes": means(1000), "seeds": 20, "warm_up_s": 0},
    "all pairs of 141 values": {"document": POOL, "axes": means(141), "seeds": 20, "warm_up_s": 0},
    "1,000 values of a system's own metrics": {"document": JOB, "axes": [{"path": "slowness", "values": list(range(1, 1001))}], "seeds": 2},
    "50 sizings": {
        "document": POOL,
        "kind": "sizing",
        "axes": means(50),
        "seeds": 50,
        "warm_up_s": 0,
        "sizing": {"low": 1, "high": 32, "below_ms": 7},
    },
}
FILES = ("results.csv", "results.json", "results.parquet", "replications.csv", "replications.parquet", "report.html", "cells/0/")


@pytest.fixture
def fresh_web(stack):
    """The pid of a new web server, which holds nothing that earlier tests made it load or cache."""
    used = stack.pids()["web"]
    os.kill(used, signal.SIGKILL)
    wait_until(lambda: stack.pids()["web"] not in (None, used), what="another web server")
    wait_until(lambda: responds(stack), what="the home page", every_s=0.1)
    return stack.pids()["web"]


@pytest.mark.parametrize(
    ("name", "seeds"),
    [
        pytest.param("all pairs of 141 values", 2, marks=pytest.mark.proof),
        *(pytest.param(name, experiment["seeds"], marks=pytest.mark.soak) for name, experiment in EXPERIMENTS.items()),
    ],
)
def test_web_server_memory_is_bounded_for_large_experiments(stack, fresh_web, name, seeds):
    visitor, web = Visitor(stack), fresh_web
    path = f"/api/experiments/{visitor.post('/api/experiments/', EXPERIMENTS[name] | {'seeds': seeds})['id']}/"
    found = wait_until(lambda: (now := visitor.json(path))["state"] in FINAL and now, 600, every_s=0.5)
    assert found["state"] == "done" and found["answer"]["sentence"], found["error"]
    assert visitor.get(path.removeprefix("/api")) and all(visitor.get(path + file) for file in FILES)
    print(f"{found['done']:,} replications in {found['seconds']:.0f} s; web server {peak_mb(web):.0f} MB")
    assert peak_mb(web) < WEB_MB and small_run_finishes(Visitor(stack))


@pytest.mark.proof
def test_the_form_of_a_large_diagram_is_prepared_in_a_job(stack):
    visitor, web = Visitor(stack), stack.pids()["web"]
    config = diagrams.chain(99, lambda following: [diagrams.call(following, share=0.01)] * 12)
    key = visitor.post("/api/scenarios/", {"document": POOL | {"system": "architecture", "config": config}})["key"]
    before = {pid: cpu_s(pid) for pid in (web, *children(web))}
    assert len(visitor.json(f"/api/experiments/proposal/?scenario={key}")["paths"]) > 1000
    assert sum(cpu_s(pid) - before.get(pid, 0) for pid in children(web)) > 3 * (cpu_s(web) - before[web])
