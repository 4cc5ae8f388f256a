"""Grids with too many values to compare every pair: each value is compared with the leaders, at the same family-wise error rate."""

import random
from dataclasses import replace

import pytest

from simulator.judges.paired import holm
from simulator.scenarios.document import parse
from simulator.studies.experiment.design import LATENCY, METRICS
from simulator.studies.experiment.plan import all_pairs, planned
from simulator.studies.experiment.verdict import findings, pairs, ranking
from simulator.studies.experiment.verdict.assumptions import LEADERS_ONLY, assumptions
from tests.studies.experiments import grid, report_of
from tests.studies.metric_samples import JOB, around

POOL = parse(
    {
        "format": "distviz-scenario/1",
        "system": "load_balancer",
        "title": "Pool",
        "duration_s": 2,
        "config": {"arrivals": {"law": "poisson", "rate_per_s": 100}, "service": {"law": "exponential", "mean_ms": 5}},
    }
)


def test_untested_hypotheses_count_as_if_their_p_were_one():
    rng = random.Random(1)
    ps = [rng.random() ** 6 for _ in range(40)]
    assert holm(ps, untested=500) == holm(ps + [1.0] * 500)[:40] != holm(ps)


@pytest.mark.parametrize(
    ("sizes", "of_metrics", "every"),
    [
        ([141], False, True),
        ([142], False, False),
        ([20, 50], False, True),
        ([50, 20], False, False),
        ([63], True, True),
        ([64], True, False),
    ],
)
def test_pair_limit_applies_to_whole_grid(sizes, of_metrics, every):
    assert pairs.compares_all(sizes, 0, (METRICS if of_metrics else LATENCY).max_pairs) == every


def test_leader_only_comparison_agrees_with_all_pairs(monkeypatch):
    plan, cells = grid(POOL, axes=[{"path": "service.mean_ms", "values": [8, 6, 1, 4, 4.001]}], seeds=6, warm_up_s=0)
    whole = findings.answer(POOL, plan, cells)
    assert LEADERS_ONLY not in [assumption.template for assumption in assumptions(POOL, plan)]
    monkeypatch.setattr("simulator.studies.experiment.design.LATENCY", replace(LATENCY, max_pairs=9))
    found = findings.answer(POOL, plan, iter(cells))
    [point], [complete] = found["points"], whole["points"]
    assert point["pairs"] == [pair for pair in complete["pairs"] if 2 in (pair["a"], pair["b"])] and len(point["pairs"]) == 4
    assert point["bests"] == complete["bests"] == {"mean_ms": 2, "p99_ms": 2}
    assert report_of(POOL, plan, found, cells).headline == report_of(POOL, plan, whole, cells).headline
    assert LEADERS_ONLY in [assumption.template for assumption in assumptions(POOL, plan)]


def test_metrics_of_many_values_are_ranked_against_the_leader():
    document, means = parse(JOB), [100 + (place * 37) % 70 for place in range(1, 71)]
    plan = planned(document, {"axes": [{"path": "workers", "values": list(range(1, 71))}], "seeds": 4})
    found = ranking.answer(document, plan, [ranking.pack_cell(**around(mean)) for mean in means])
    [point] = found["points"]
    assert not all_pairs(document, plan) and [(pair["a"], pair["b"]) for pair in point["pairs"]] == [(place, 69) for place in range(69)]
    assert point["ranks"]["job_s"]["best"] == [69] and len(point["ranks"]["job_s"]["behind"]) == 69


def test_post_hoc_leader_choice_controls_false_positives():
    rng, count, false_alarms = random.Random(2), 30, 0
    for _trial in range(100):
        columns = [{seed: rng.gauss(0, 1) for seed in range(20)} for _ in range(count)]
        leader = min(range(count), key=lambda place: sum(columns[place].values()))
        false_alarms += any(diff["significant"] for diff in pairs.diffs(columns, pairs.pairs_of(count, [leader])))
    assert false_alarms <= 5
