"""`distviz.experiment` on local cores: its estimates against theory and recounts, its display, and its errors."""

import json
from math import exp, factorial, log, sqrt
from statistics import fmean, stdev
from xml.etree import ElementTree

import numpy as np
import pytest

import distviz
from simulator.python_api import pool
from tests.own_folder import opened
from tests.python_api.experiment_cases import CASES, RING, STRATEGIES, arguments

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("error::RuntimeWarning")]

T_975 = {2: 4.302653, 3: 3.182446}
"""Quantiles of Student's t, by degrees of freedom."""
SVG = "{http://www.w3.org/2000/svg}"
NO_DELAY = {"law": "none"}


@pytest.fixture
def ring(tmp_path):
    (path := tmp_path / "systems").mkdir()
    with opened(path) as folder:
        folder.save("token_ring.py", RING)
        assert folder.said() == []
        yield folder


@pytest.fixture(scope="module")
def grid():
    return distviz.experiment(**CASES["grid with pilots"], jobs=1)


def ring_scenario(**more):
    return {"system": "token_ring", "duration_s": 2} | more


@pytest.mark.proof
@pytest.mark.soak_except("sizing", "custom system")
@pytest.mark.parametrize("name", CASES)
def test_two_processes_give_the_results_of_one(name, ring, tmp_path, monkeypatch):
    sent, submit, steps = [], pool.Pool._in_worker, []
    monkeypatch.setattr(pool, "START_AFTER_S", 0)
    monkeypatch.setattr(pool.Pool, "_in_worker", lambda *task: sent.append(task) or submit(*task))
    given = arguments(name, tmp_path)
    alone = distviz.experiment(**given, jobs=1)
    assert not sent
    shared = distviz.experiment(**given, jobs=2, progress=lambda done, total: steps.append((done, total)))
    assert sent and (shared.summary, shared.cells, shared.replications) == (alone.summary, alone.cells, alone.replications)
    assert shared.html() == alone.html() and shared._repr_html_() == alone._repr_html_()
    assert steps[0][0] == 1 and steps[-1] == (alone.summary["done"],) * 2 and all(done <= total for done, total in steps)
    assert name != "sizing" or set(shared.cells["seeds"]) == {5, 10, 15}, "some server counts need further stages"
    assert ElementTree.fromstring(shared.chart()).tag == f"{SVG}svg"


@pytest.mark.proof
def test_latencies_are_those_of_an_mm1_queue():
    options = {"servers": [{"count": 1}], "service.mean_ms": 10, "client_delay": NO_DELAY, "server_delay": NO_DELAY}
    found = distviz.experiment("calm", {"arrivals.rate_per_s": [30, 70, 130]}, options=options, duration_s=600, jobs=1)
    for row in found.cells[:2]:
        mean_ms = 1000 / (100 - row["arrivals.rate_per_s"])
        for column, expected in (("mean_ms", mean_ms), ("p99_ms", mean_ms * log(100)), ("utilisation", row["arrivals.rate_per_s"] / 100)):
            assert abs(row[column] - expected) < 2 * row[f"{column}_half"] < 0.2 * expected, column
    assert found.cells["stable"] == [True, True, False] and found.load_limits["largest_served"] == [70]


@pytest.mark.proof
def test_a_sizing_finds_the_server_count_of_erlang_c():
    def slower_than_380_ms(servers, erlangs=12, limit=3.8):
        """The tail of the response time of M/M/c, in units of the mean service time."""
        busy = erlangs**servers / factorial(servers) * servers / (servers - erlangs)
        queued = busy / (busy + sum(erlangs**count / factorial(count) for count in range(servers)))
        spare = servers - erlangs - 1
        return exp(-limit) * (1 + queued * ((1 - exp(-limit * spare)) / spare if spare else limit))

    assert slower_than_380_ms(13) > 0.07 and slower_than_380_ms(14) < 0.04
    options = {"strategy.name": "least_work_left", "client_delay": NO_DELAY, "server_delay": NO_DELAY}  # equivalent to one shared queue
    found = distviz.experiment(
        "calm", options=options, duration_s=300, jobs=1, sizing={"low": 8, "high": 24, "percentile": 0.95, "below_ms": 380}
    )
    assert found.sizes["servers"] == [14] and " is 14." in found.verdict
    assert found.cells[found.sizes["cell"][0]]["servers"] == 14


def test_estimates_and_differences_equal_a_recount_of_the_replications(grid):
    def latencies(cell):
        return [row["mean_ms"] for row in grid.replications if row["cell"] == cell]

    assert grid.replications["seed"] == [1, 2, 3, 4] * 6 and grid.cells["stable"] == [True, True, False] * 2
    for cell in (0, 1, 3, 4):
        assert grid.cells[cell]["mean_ms"] == pytest.approx(fmean(latencies(cell)))
        assert grid.cells[cell]["mean_ms_half"] == pytest.approx(T_975[3] * stdev(latencies(cell)) / sqrt(4))
    paired = [b - a for a, b in zip(latencies(1), latencies(4), strict=True)]
    (row,) = (row for row in grid.differences if (row["arrivals.rate_per_s"], row["metric"]) == (170, "mean_ms"))
    assert (row["a"], row["b"], row["significant"]) == ("round_robin", "least_connections", True)
    assert (row["difference"], row["half"]) == pytest.approx((fmean(paired), T_975[3] * stdev(paired) / sqrt(4)))
    ranked = [row for row in grid.ranking if (row["arrivals.rate_per_s"], row["metric"]) == (170, "mean_ms")]
    assert [(row["strategy.name"], row["status"]) for row in ranked] == [("least_connections", "best"), ("round_robin", "sustained")]


def test_the_ranking_separates_pooled_percentiles_from_the_means_that_are_compared(grid):
    best, other = (row for row in grid.ranking if (row["arrivals.rate_per_s"], row["metric"]) == (170, "p99_ms"))
    (paired,) = (row for row in grid.differences if (row["arrivals.rate_per_s"], row["metric"]) == (170, "p99_ms"))
    assert abs(paired["difference"]) == pytest.approx(other["seed_mean"] - best["seed_mean"])
    assert best["estimate"] == grid.cells[best["cell"]]["p99_ms"] != pytest.approx(best["seed_mean"])
    assert "requests of all seeds together" in repr(grid)


@pytest.mark.proof
def test_a_replication_is_the_run_of_its_seed():
    found = distviz.experiment(**CASES["metrics"], jobs=1)
    for row in found.replications:
        run = distviz.simulate("mapreduce-slow-disk", {"backups.on": row["backups.on"]}, seed=row["seed"])
        assert row["metrics.job_s"] == pytest.approx(next(metric["value"] for metric in run.summary["metrics"] if metric["key"] == "job_s"))
    slowest = max(found.replications[3:], key=lambda row: row["metrics.job_s"])
    assert found.run(1).digest == distviz.simulate("mapreduce-slow-disk", {"backups.on": True}, seed=slowest["seed"]).digest
    assert [(row["backups.on"], row["status"]) for row in found.ranking[:2]] == [(True, "best"), (False, "behind")]


@pytest.mark.proof
def test_a_custom_system_reports_its_metric_and_its_violations(ring):
    found = distviz.experiment(**CASES["custom system"], jobs=1)
    assert found.cells["metrics.lap_ms"] == [60, 100, 60, 100] and found.cells["broken_seeds"] == [0, 0, 2, 2]
    assert "+" in found.summary["engine_version"] and not found.run(3).ok


@pytest.mark.proof
def test_each_seed_resamples_a_log_unless_an_option_forbids_it(tmp_path):
    varied, exact = (distviz.experiment(**arguments(name, tmp_path) | {"warm_up_s": 0}, jobs=1) for name in ("resampled log", "exact log"))
    assert len(set(varied.replications["sent"])) > 1 and set(exact.replications["sent"]) == {1500}
    assert varied.summary["recording"]["rows"] == 1500 and "least_conn" in json.dumps(varied.summary["changes"])


@pytest.mark.proof
@pytest.mark.parametrize(
    ("key", "given"),
    [
        ("architecture-retry-storm", {"axes": {"parts.0.arrivals.rate_per_s": [10, 20]}}),
        ("edge-qos-2-forgot", {}),
        ("federated-first-rounds", {"duration_s": 1}),
        ("mapreduce-lost-output", {}),
        ("calm", {}),
    ],
)
def test_every_system_with_experiments_has_results_and_a_chart(key, given):
    found = distviz.experiment(key, seeds=2, jobs=1, **given)
    assert len(found.cells) > 1 and len(found.replications) == 2 * len(found.cells) and found.verdict in repr(found)
    assert ElementTree.fromstring(found.chart()) is not None and len(found.ranking) + len(found.load_limits) and "<h1>" in found.html()


@pytest.mark.proof
def test_an_axis_keeps_the_options_that_the_new_alternative_also_has():
    axes = {"service.law": ["exponential", "deterministic"], "strategy.name": ["power_of_two", "random"]}
    found = distviz.experiment("calm", axes, options={"service.mean_ms": 7, "strategy.choices": 3}, seeds=2, duration_s=2, warm_up_s=0)
    setups = [found.run(cell).scenario.options for cell in range(4)]
    assert [(setup["service.mean_ms"], setup.get("strategy.choices")) for setup in setups] == [(7, 3), (7, None)] * 2


def test_axis_values_may_come_from_numpy_or_a_range():
    found = distviz.experiment(
        "calm",
        {"servers.0.count": range(20, 22), "arrivals.rate_per_s": np.linspace(10, 20, 2)},
        seeds=np.int64(2),
        duration_s=2,
        warm_up_s=0,
    )
    assert found.cells["servers.0.count"] == [20, 20, 21, 21] and found.cells["arrivals.rate_per_s"] == [10, 20, 10, 20]


def test_the_chart_places_its_marks_by_the_estimates(grid):
    root = ElementTree.fromstring(grid.chart("goodput_per_s"))
    marks = [path.get("transform")[10:-1].split() for path in root.iter(f"{SVG}path") if path.get("transform")]
    x, y = np.array(marks[:6], float).T
    assert np.corrcoef(x, grid.cells["arrivals.rate_per_s"])[0, 1] > 0.9999 and np.corrcoef(y, grid.cells["goodput_per_s"])[0, 1] < -0.9999
    assert {"Goodput (requests/s)", "Round robin", "Least connections"} <= set(root.itertext())
    assert "Not shown: 2 of 6 configurations" in grid.chart()


def test_bars_are_as_long_as_the_estimates():
    found = distviz.experiment("calm", STRATEGIES, seeds=3, duration_s=20, jobs=1)
    bars = [path.get("d") for path in ElementTree.fromstring(found.chart()).iter(f"{SVG}path") if path.get("stroke-width") == "14"]
    first, second = (float(bar.partition("H")[2]) - float(bar[1:].split()[0]) for bar in bars)
    assert first / second == pytest.approx(found.cells["p99_ms"][0] / found.cells["p99_ms"][1], rel=0.01)


def test_text_from_users_is_escaped(ring):
    found = distviz.experiment(ring_scenario(title="<script>alert(1)</script>"), {"nodes": [3, 4]}, seeds=2, jobs=1)
    for page in (found._repr_html_(), found.chart(), found.html()):
        assert "Lap &lt;b&gt;time" in page and "<b>" not in page and "<script" not in page


@pytest.mark.proof
def test_it_saves_by_suffix_and_the_json_reproduces_it(grid, tmp_path):
    for name in ("a.json", "a.html", "a.svg"):
        grid.save(tmp_path / name)
    saved = json.loads((tmp_path / "a.json").read_text())
    again = distviz.experiment(saved["document"], {axis["path"]: axis["values"] for axis in saved["plan"]["axes"]}, seeds=saved["seeds"])
    assert saved["format"] == "distviz-experiment/1" and saved == again.summary
    assert "Paired differences" in (tmp_path / "a.html").read_text() and (tmp_path / "a.svg").read_text() == grid.chart()


@pytest.mark.proof_rows("given14-no default axes")
@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"axes": {"arrivals.rate_per_sec": [1, 2]}}, "is not an option of this scenario. Did you mean arrivals.rate_per_s?"),
        ({"axes": {"arivals.rate_per_s": [1, 2]}}, "Did you mean arrivals.rate_per_s?"),
        ({"axes": {"arrivals.rate_per_s": [1, -2]}}, 'axes["arrivals.rate_per_s"][1] must be'),
        ({"axes": {"strategy.name": ["random", "least_conections"]}}, "least_connections"),
        ({"axes": {"arrivals.rate_per_s": [1, 1]}}, 'axes["arrivals.rate_per_s"][1] duplicates'),
        ({"axes": {"arrivals.rate_per_s": []}}, 'axes["arrivals.rate_per_s"] must'),
        ({"axes": {"strategy.name": "random"}}, 'axes["strategy.name"] must be a list of values, not str.'),
        ({"axes": [1, 2]}, "axes must map"),
        ({"axes": {}}, "at least one axis"),
        ({"seeds": 1}, "seeds must be"),
        ({"warm_up_s": 1e6}, "warm_up_s must be shorter"),
        ({"sizing": True}, "sizing must be a mapping"),
        ({"jobs": 0}, "jobs must be"),
        ({"token": "secret"}, "token is only used with server"),
        ({"scenario": "architecture-retry-storm", "axes": None}, "no default axes"),
        ({"scenario": "paxos-duel", "axes": None}, "define experiment metrics"),
        ({"scenario": "mapreduce-slow-disk", "axes": None, "sizing": {"below_ms": 1}}, "sizing does not apply"),
    ],
)
def test_bad_input_gets_one_sentence(given, message):
    with pytest.raises(distviz.DistvizError) as raised:
        distviz.experiment(**{"scenario": "calm", "axes": STRATEGIES} | given)
    assert message in str(raised.value) and "\n" not in str(raised.value)


def test_bad_arguments_of_a_result_get_one_sentence(grid, tmp_path):
    for call, message in (
        (lambda: grid.chart("p42"), "metric must be one of: p99_ms"),
        (lambda: grid.run(6), "from 0 to 5"),
        (lambda: grid.save(tmp_path / "a.png"), r"must end in \.csv"),
    ):
        with pytest.raises(distviz.DistvizError, match=message):
            call()


def test_charts_and_reports_give_a_strategy_its_colour(grid):
    for page in (grid.chart("goodput_per_s"), grid.html()):
        purple, olive = (page.partition("<svg")[2].index(colour) for colour in ("#c0188c", "#876e00"))
        assert purple < olive, "round robin is the first line, and least connections the second"
