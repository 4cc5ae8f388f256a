"""Request logs that were misread."""

import csv
import json
from statistics import mean

import pytest
from pytest import approx

import distviz
from simulator.engine.clock import MS, S
from tests.regressions import CASES

pytestmark = pytest.mark.slow

FAILED_LOAD_TEST = {"requests": 200, "failed": 50, "mean_demand_ms": approx(50, rel=0.05)}
ENDPOINTS = {
    "dropped/jmeter-no-response.jtl": FAILED_LOAD_TEST,
    "dropped/jmeter-assertion.jtl": FAILED_LOAD_TEST,
    "dropped/gatling-ko.log": FAILED_LOAD_TEST,
    "dropped/duration-in-one-line.log": {"requests": 60, "mean_duration_ms": approx(100, rel=0.05)},
    "imports/status-with-point.csv": {"requests": 30, "failed": 6},
}


@pytest.mark.parametrize("name", ENDPOINTS)
def test_counts_and_times(name):
    (endpoint,) = distviz.read_log(CASES / name).endpoints
    assert {key: endpoint[key] for key in ENDPOINTS[name]} == ENDPOINTS[name]


def test_log_sorted_by_completion_gives_the_original_requests():
    original = json.loads((CASES / "sixty-requests.json").read_bytes())
    requests = distviz.read_log(CASES / "aws-alb.log").requests
    assert requests["arrival_ns"] == approx([(request["a"] - original[0]["a"]) * S for request in original], abs=MS)
    assert requests["duration_ns"] == approx([request["d"] * S for request in original])


@pytest.mark.proof
def test_queueing_in_response_times_is_not_replayed_as_work():
    log = distviz.read_log(CASES / "own-output-as-log.csv.gz", servers=15)
    assert any("queueing" in warning for warning in log.warnings)
    assert mean(log.requests["duration_ns"]) == approx(78 * MS, rel=0.01)
    assert distviz.simulate(log).metric("latency_ms.mean") == approx(78, rel=0.1)


def test_traces_are_rejected_with_the_function_that_reads_them():
    with pytest.raises(distviz.DistvizError, match=r"trace export.*distviz\.read_traces"):
        distviz.read_log(CASES / "imports/zipkin-as-log.json")


def test_formula_in_a_path_is_escaped_in_the_results(tmp_path):
    log = distviz.read_log(CASES / "imports/formula-as-path.csv")
    results = tmp_path / "results.csv"
    distviz.experiment(log, {"classes.0.name": ["=1+1", "b"]}, seeds=2, jobs=1).save(results)
    rows = csv.DictReader(results.read_text(encoding="utf-8").splitlines())
    assert [row["classes.0.name"] for row in rows] == ["'=1+1", "b"]
