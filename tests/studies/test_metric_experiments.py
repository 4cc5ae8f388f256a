"""Metric experiments without a database: the record of a seed, the ranking, and the default axes."""

import pytest

from simulator.engine import system
from simulator.engine.system import registered
from simulator.scenarios.document import parse
from simulator.scenarios.library import builtin
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.play import simulate
from simulator.studies.experiment import metric_replication
from simulator.studies.experiment.axes import options, setting_of
from simulator.studies.experiment.plan import compared_axis, planned
from simulator.studies.experiment.proposal import proposed_axes
from simulator.studies.experiment.verdict import ranking
from tests.studies.experiments import report_of
from tests.studies.metric_samples import JOB, around, cell
from tests.tools.changed_system import changed_system

pytestmark = pytest.mark.slow

JOBS = {"path": "job", "values": ["word_count", "sort", "grep"]}
SLOW = {"path": "slow_workers", "values": [0, 1, 2]}

STUDIED = [key for key, system in registered().items() if system.experiments.experiment_metrics]


def answered(cells: list[dict], *axes: dict) -> tuple[dict, str]:
    """(ranking result, headline)."""
    document = parse(JOB)
    plan = planned(document, {"axes": list(axes), "seeds": 4})
    found = ranking.answer(document, plan, [ranking.pack_cell(**cell) for cell in cells])
    return found, report_of(document, plan, found, cells).headline


# One seed


@pytest.mark.proof_rows("federated_learning")
@pytest.mark.parametrize("key", STUDIED)
def test_replication_metrics_match_run_with_same_seed(key):
    document = parse(JOB | {"system": key})
    summary, record = simulate(document, 5), metric_replication.record(document, 5)
    told = {metric["key"]: metric["value"] for metric in summary["metrics"]}
    deciding = [measure.at.removeprefix("metrics.") for measure in document.facts.reporting.client_measures]
    expected = {key: told[key] for key in (*document.facts.experiments.experiment_metrics, *deciding) if key in told}
    assert metric_replication.values(record) == pytest.approx(expected, rel=1e-11)
    assert record["metrics"][0]["key"] == document.facts.experiments.experiment_metrics[0] and record["metrics"][0]["better"] != 0
    assert record["events"] == summary["events"]


def test_replication_records_invariant_violations_and_time():
    document = builtin()["mapreduce-two-attempts"]
    faulty = parse(document.document() | {"beats": None, "config": document.config | {"faulty": "output_is_not_renamed"}})
    breaches, record = simulate(faulty, 2)["breaches"], metric_replication.record(faulty, 2)
    assert (
        breaches and record["breaches"] == sorted(breach["property"] for breach in breaches) and record["worst_ns"] == breaches[0]["at_ns"]
    )


def test_non_numeric_metrics_are_none_and_floats_are_rounded(monkeypatch):
    told = [("a", "A", float("nan"), ""), ("b", "B", "text", ""), ("c", "C", True, "yes"), ("d", "D", 0.1 + 0.2, "")]
    changed = changed_system(registered()["map_reduce"], metrics=lambda _cluster: told, experiment_metrics=("d", "absent", "c", "b", "a"))
    monkeypatch.setitem(system._systems, "map_reduce", changed)
    assert list(metric_replication.values(metric_replication.record(parse(JOB), 1)).items()) == [
        ("d", 0.3),
        ("c", 1.0),
        ("b", None),
        ("a", None),
    ]


# One cell


def test_t_interval_uses_only_seeds_with_a_value():
    estimate = cell(10.0, None, 12.0, 14.0)["facts"]["metrics"][0]["estimate"]
    assert estimate == {"mean": 12.0, "half": pytest.approx(4.3027 * 2 / 3**0.5, rel=1e-4), "count": 3}
    assert cell(*[181.948] * 10)["facts"]["metrics"][0]["estimate"] == {"mean": 181.948, "half": 0.0, "count": 10}
    assert cell(None, None)["facts"]["metrics"][0]["estimate"] is None


@pytest.mark.parametrize(
    ("made", "worst"),
    [
        (lambda: cell(1.0, 9.0, 5.0), {"seed": 2, "at_ns": None}),
        (lambda: cell(5.0, 9.0, 1.0, better=1), {"seed": 3, "at_ns": None}),
        (lambda: cell(1.0, 9.0, None), {"seed": 3, "at_ns": None}),
        (lambda: cell(1.0, None, 5.0, broken={1: 70, 3: 40}), {"seed": 3, "at_ns": 40}),
    ],
)
def test_worst_seed_is_earliest_violation_then_missing_then_worst_value(made, worst):
    assert made()["facts"]["worst"] == worst


# Ranking


def test_paired_seeds_separate_overlapping_intervals():
    cells = [around(112, 0.1), around(100), around(115, -0.1)]
    found, sentence = answered(cells, JOBS)
    assert all(cell["facts"]["metrics"][0]["estimate"]["half"] > 30 for cell in cells)
    assert found["points"][0]["ranks"]["job_s"] == {"best": [1], "behind": [0, 2], "undecided": [], "lacking": []}
    assert found["points"][0]["pairs"][0]["metrics"]["job_s"]["difference"] == pytest.approx(-12)
    assert sentence.startswith("Sort is best: a job time of 105 s")


@pytest.mark.parametrize(("better", "start"), [(1, "Search is best"), (0, "“Time” is 11 % to 93 %"), (-1, "Word count is best")])
def test_without_client_measures_the_ranking_follows_the_direction_of_the_metrics(monkeypatch, better, start):
    monkeypatch.setitem(system._systems, "map_reduce", changed_system(registered()["map_reduce"], client_measures=()))
    rows = [(0.1, 0.12, 0.1, 0.12), (0.5, 0.52, 0.5, 0.52), (0.92, 0.94, 0.92, 0.94)]
    assert answered([cell(*row, better=better, unit="share") for row in rows], JOBS)[1].startswith(start)


def test_noise_alone_yields_no_winner():
    assert "too noisy" in answered([around(100, 30), around(101, -30), around(100.5)], JOBS)[1].lower()
    assert "about the same" in answered([around(100, 1), around(101, -1), around(100.5)], JOBS)[1]


def test_bad_mean_with_high_variance_is_not_ranked_best():
    assert answered([around(900, 2000), around(100), around(200)], JOBS)[1].startswith("Sort leads")


def test_empty_metric_is_omitted():
    cells = [around(100) for _job in JOBS["values"]]
    for copies, changed in enumerate(cells):
        for record in changed["records"]:
            record["metrics"] += [
                {"key": key, "title": key.title(), "unit": "", "better": 0, "value": value}
                for key, value in (("again", None), ("copies", copies))
            ]
        changed["facts"] = metric_replication.facts(parse(JOB), changed["records"])
    found, sentence = answered(cells, JOBS)
    assert found["measures"] == ["job_s", "copies"] and "about the same" in sentence


def test_cell_with_missing_values_is_the_worst():
    sometimes = cell(1.0, None, 1.0, 1.0)
    sentence = answered([sometimes, around(100), around(200)], JOBS)[1]
    assert sentence.startswith("Sort is best") and "an incomplete job" in sentence
    assert "an incomplete job" in answered([sometimes] * 3, JOBS)[1]


def test_the_headline_is_about_the_scenarios_own_point():
    means = [(100, 200, 300), (100, 50, 200), (110, 60, 300)]
    found, sentence = answered([around(mean) for row in means for mean in row], SLOW, JOBS)
    assert found["compared"] == 1 and [point["cells"] for point in found["points"]] == [[0, 1, 2], [3, 4, 5], [6, 7, 8]]
    own = parse(JOB).config["slow_workers"]
    assert ("Sort is best" if own else "Word count is best") in sentence


def test_ranking_reports_invariant_violations():
    found, sentence = answered([around(100, broken={1: 5, 4: 9}), around(200), around(300)], JOBS)
    assert found["broken"] == 2 and sentence.startswith("Word count violates ")
    elsewhere = [around(100, broken={1: 5} if number == 8 else ()) for number in range(9)]
    assert answered(elsewhere, SLOW, JOBS)[1].startswith("An invariant was violated in 1 of 9 configurations")


def test_a_faster_job_that_skips_records_is_a_trade_off():
    cells = [around(100), around(200), around(300)]
    for record in cells[0]["records"]:
        record["metrics"].append({"key": "skipped", "title": "Skipped", "unit": "", "better": -1, "value": 3})
    cells[0]["facts"] = metric_replication.facts(parse(JOB), cells[0]["records"])
    sentence = answered(cells, JOBS)[1]
    assert sentence.startswith("Trade-off") and "Word count has 3 skipped records" in sentence and "Sort" in sentence


def test_single_cell_reports_its_mean():
    assert answered([around(12_340)], {"path": "workers", "values": [4]})[1] == "“Time” is 12,345 s on average."


# Planning


@pytest.mark.parametrize(
    ("wanted", "field"),
    [
        ({"kind": "sizing", "sizing": {"servers": "workers", "below_ms": 100}}, "kind"),
        ({"axes": [JOBS], "warm_up_s": 5}, "warm_up_s"),
    ],
)
def test_sizing_and_a_warm_up_are_refused(wanted, field):
    with pytest.raises(Mistake) as refused:
        planned(parse(JOB), wanted)
    assert refused.value.field == field and "map_reduce" in refused.value.sentence


def test_a_system_that_names_no_metrics_has_no_experiments():
    with pytest.raises(Mistake, match="paxos does neither"):
        planned(parse(JOB | {"system": "paxos"}), {"axes": [{"path": "network.loss", "values": [0, 0.1]}]})


def test_qos_is_compared_axis_and_loss_label_names_its_link():
    document = parse(JOB | {"system": "edge"})
    axes = [{"path": "network.local.loss", "values": [0, 0.1]}, {"path": "readings.qos", "values": [0, 1, 2]}]
    assert compared_axis(document, planned(document, {"axes": axes})) == 1
    assert setting_of(document, "network.local.loss", 0.1) == "Device to site › Message loss = 0.1"


def test_proposed_axes_come_from_lanes_else_system_defaults():
    lanes = [{"title": str(count), "config": {"reducers": count}} for count in (8, 2)]
    plain, laned = parse(JOB), parse(JOB | {"compare": lanes})
    assert proposed_axes(plain, options(plain)) == [{"path": "backups.on", "values": [False, True]}, SLOW]
    assert proposed_axes(laned, options(laned)) == [{"path": "reducers", "values": [2, 8]}]


def test_null_lane_option_stays_null_on_axis():
    lanes = [{"title": str(seconds), "config": {"sites": {"summary_s": seconds}}} for seconds in (None, 60)]
    document = parse(JOB | {"system": "edge", "compare": lanes})
    assert proposed_axes(document, options(document)) == [{"path": "sites.summary_s", "values": [None, 60]}]


@pytest.mark.proof_rows("edge")
@pytest.mark.parametrize("key", STUDIED)
def test_default_grid_of_every_builtin_scenario_has_a_compared_axis(key):
    for document in (scenario for scenario in builtin().values() if scenario.system == key):
        plan = planned(document, {"axes": proposed_axes(document, options(document))})
        assert compared_axis(document, plan) is not None, document.title
