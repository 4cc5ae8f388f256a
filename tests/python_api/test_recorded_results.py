"""The verdicts, tables, reports and charts of the Python API are as recorded."""

from pathlib import Path

import pytest

import distviz
from tests.page_text import page_text
from tests.readable import checksum, sections
from tests.recorded_text import assert_as_recorded
from tests.runs.conftest import BUG, DOCUMENT, PROTOCOL
from tests.studies.questions import single

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")
STRATEGIES = {"strategy.name": ["random", "least_connections"]}
SHORT = DOCUMENT | {"duration_s": 2.05}  # just above a round length, a run has the fewest samples
RUNS = {
    "servers": dict(scenario=SHORT, actions=[(1, "crash", "server-1")], objective="p99 <= 300 ms"),
    "architecture": dict(scenario=single(80, duration_s=2.05)),
    "protocol": dict(scenario="paxos-lost-disk"),
}
EXPERIMENTS = {
    "grid": dict(scenario=DOCUMENT, axes=STRATEGIES | {"arrivals.rate_per_s": [100, 300, 900]}, seeds=3, objective="p99 <= 200 ms"),
    "sizing": dict(scenario=DOCUMENT, sizing={"low": 2, "high": 7, "below_ms": 150, "lost": 1}, seeds=5, warm_up_s=1, duration_s=6),
    "metrics": dict(scenario="mapreduce-lost-output", axes={"backups.on": [False, True]}, seeds=3),
}


def attributes(result, *names):
    """The report and these attributes, with a table as its rows."""
    values = {name: getattr(result, name) for name in names}
    return {"repr": repr(result)} | {name: value.rows if isinstance(value, distviz.Table) else value for name, value in values.items()}


def sampled(table):
    return [table[at] for at in range(0, len(table), 1 + len(table) // 100)]


@pytest.mark.parametrize("name", RUNS)
def test_run(pytestconfig, name):
    run = distviz.simulate(**RUNS[name])
    parts = attributes(run, "verdict", "ok", "warnings", "violations") | {table: sampled(run.table(table)) for table in run.table_names}
    if run.violations:
        parts["explanation"] = repr(run.explain(run.violations[0].invariant))
    assert_as_recorded(pytestconfig, FOLDER / f"run-{name}.txt", sections(parts, rows=3))


def test_comparison(pytestconfig):
    lanes = {"random": {"strategy.name": "random"}, "fewest": {"strategy.name": "least_connections"}, "one": {"servers.0.count": 1}}
    result = distviz.compare(DOCUMENT, lanes, options={"duration_s": 5.1})
    parts = attributes(result, "verdict", "warnings", "table", "metrics") | {"table in Jupyter": page_text(result.table._repr_html_())}
    assert_as_recorded(pytestconfig, FOLDER / "comparison.txt", sections(parts, rows=3))


@pytest.mark.parametrize("name", EXPERIMENTS)
def test_experiment(pytestconfig, name):
    result = distviz.experiment(**EXPERIMENTS[name], jobs=1)
    parts = attributes(result, "verdict", "warnings", "cells", "replications", "differences", "ranking", "load_limits", "sizes")
    parts |= {"chart": page_text(result.chart()), "checksum of the summary": checksum(result.summary)}
    assert_as_recorded(pytestconfig, FOLDER / f"experiment-{name}.txt", sections(parts, rows=2))


def test_hunt(pytestconfig):
    result = distviz.hunt(PROTOCOL, BUG, seeds=25, jobs=1)
    parts = attributes(result, "verdict", "ok", "rate", "interval", "table", "violation", "schedule", "minimal_violation")
    assert_as_recorded(pytestconfig, FOLDER / "hunt.txt", sections(parts | {"checksum of the summary": checksum(result.summary)}))


def test_hunt_for_a_consistency_model(pytestconfig):
    result = distviz.hunt("store-eventual", {"duration_s": 2}, seeds=2, model="linearizable", jobs=1)
    assert_as_recorded(pytestconfig, FOLDER / "hunt-model.txt", sections(attributes(result, "verdict", "ok", "unchecked", "table")))


def test_check(pytestconfig):
    result = distviz.check(distviz.simulate("store-eventual", {"duration_s": 2}))
    parts = attributes(result, "verdict", "ok", "table", "operations") | {"counterexample": repr(result.counterexample("linearizable"))}
    assert_as_recorded(pytestconfig, FOLDER / "check.txt", sections(parts, rows=3))
