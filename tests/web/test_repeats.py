"""Repeating a run or comparison with other seeds, checked against runs of the Python API."""

from statistics import mean, stdev

import pytest

import distviz
from simulator.reports.lanes import Lanes
from simulator.runs.runs.creation import branch_comparison, create_comparison, create_run
from simulator.scenarios.library import builtin_scenario
from simulator.studies.repeats.former import report_former_repeats
from simulator.studies.repeats.verdict import Repeat, repeats_report, verdict
from tests.web.conftest import DOCUMENT, who_of
from tests.web.my_work import expanded
from tests.web.repeats import finished, repeated
from tests.web.test_experiments import finish, post, steps  # noqa: F401 (a fixture)

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
S, T_975_OF_9 = 10**9, 2.2621571628
SLOW_SERVER = DOCUMENT | {"config": builtin_scenario("one-slow-server").config, "duration_s": 20}
LANES = {"Round robin": {"strategy": {"name": "round_robin"}}, "Peak EWMA": {"strategy": {"name": "peak_ewma"}}}


@pytest.mark.proof
def test_the_repeats_of_a_comparison_are_those_of_the_python_api(visitor):
    who, lanes = who_of(visitor), [{"title": title, "config": config} for title, config in LANES.items()]
    parent = create_comparison(SLOW_SERVER, lanes, who)
    found = repeated(visitor, branch_comparison(parent, 5 * S, {"kind": "crash", "target": "server-2", "params": {}}, who))
    base, *others = (distviz.compare(SLOW_SERVER, LANES, seed=seed, actions=[(5, "crash", "server-2")]) for seed in range(7, 18))
    report, held = found["report"], sum(other.report.outcome == base.report.outcome for other in others)
    assert report["headline"] == f"The verdict holds in {held} of 10 seeds." and base.report.headline in report["basis"]
    assert (report["lanes"], report["assumptions"]) == ([*LANES], ["A slow server", "server-2 down from 5 s"])
    rows = {row["name"]: row["cells"][-1]["text"] for row in report["tables"][0]["rows"]}
    assert rows == {str(seed): other.verdict for seed, other in enumerate(others, 8)}
    late, queue, failed = (finding for finding in report["findings"] if finding["chart"])
    assert (queue["title"], queue["detail"]) == ("Requests queued at server-9, at 20 s", "clear difference")
    shares = [{row.name: row.cells[0].value for row in other.report.table("measures").rows} for other in others]
    failures = [{title: other[title].summary["failed"] for title in LANES} for other in others]
    for finding, seeds in ((late, shares), (failed, failures)):
        samples = [[values[title] for values in seeds] for title in LANES]
        for series, values in zip(finding["chart"]["series"], samples, strict=True):
            half = T_975_OF_9 * stdev(values) / 10**0.5
            assert series["values"] == pytest.approx([mean(values), mean(values) - half, mean(values) + half])
    chinese = visitor.get(f"/api/repeats/{found['id']}/", headers={"Accept-Language": "zh-hans"}).json()["report"]
    assert "。" in chinese["tables"][0]["rows"][0]["cells"][-1]["text"]


@pytest.mark.proof
def test_an_action_that_does_not_apply_under_another_seed_is_skipped(visitor):
    document = DOCUMENT | {"system": "paxos", "config": {}, "duration_s": 1}
    message = distviz.simulate(document).messages.rows[0]
    drop = {"at_ns": message["arrive_ns"] - 1, "kind": "drop", "target": str(message["id"]), "params": {}}
    report = repeated(visitor, create_run(document, who_of(visitor), journal=[drop]))["report"]
    skipped = sum("was skipped" in str(distviz.simulate(document | {"actions": [drop]}, seed=seed).warnings) for seed in range(8, 18))
    assert 0 < skipped < 10 and report["warnings"][0].startswith(f"In {skipped} of 10 seeds, an action was skipped")


def test_repeats_are_an_experiment_for_lists_limits_and_access(visitor, client_of, boss):
    run = create_run(DOCUMENT | {"duration_s": 1}, who_of(visitor))
    assert post(visitor, "/api/repeats/", {"run": str(run.pk)}).status_code == 409
    body, stranger = finished(run), client_of()
    assert [post(client, "/api/repeats/", sent).status_code for client, sent in ((stranger, body), (visitor, {}))] == [404, 400]
    first, second, third = (post(visitor, "/api/repeats/", body) for _ in range(3))
    first, second = first.json(), second.json()
    assert third.status_code == 429
    assert [found["id"] for found in visitor.get("/api/repeats/", body).json()["results"]] == [second["id"], first["id"]]
    assert stranger.get("/api/repeats/", body).json()["results"] == []
    assert "Repeated with 10 seeds" in expanded(visitor)
    for page in ("/experiments/", "/api/experiments/", f"/api/experiments/{first['id']}/", first["url"]):
        assert "Repeated with 10 seeds" in visitor.get(page).content.decode()
    assert visitor.get(f"/api/experiments/{first['id']}/results.json").status_code == 404
    assert boss.get(f"/admin/runs/experiment/{first['id']}/change/").status_code == 200
    assert [stranger.get(address).status_code for address in (f"/api/repeats/{first['id']}/", first["url"])] == [404, 404]


def test_the_report_quotes_the_most_frequent_other_verdict_and_corrects_for_several_tests():
    lanes = Lanes(["a", "b"], [distviz.simulate(DOCUMENT | {"duration_s": 2, "config": {"servers": [{"count": 20}]}}).result] * 2)
    outcomes = [*[verdict(lanes).outcome] * 5, "rare", *["usual"] * 4]
    # Paired t is 2.45 for the second figure: significant alone (2.26), but not as the second of three (2.69).
    repeats = [
        Repeat(seed, outcome, f"{outcome} {seed}", [[seed, seed + 1 + seed % 2], [0, int(seed < 4)], [seed % 2, 1 - seed % 2]], False)
        for seed, outcome in enumerate(outcomes)
    ]
    report = repeats_report(lanes, repeats)
    other, *figures = report.findings
    assert (report.headline, report.severity) == ("The verdict holds in 5 of 10 seeds.", "failure")
    assert (other.title, other.detail) == ("4 seeds, such as seed 6, agree on another verdict", "usual 6")
    assert [figure.evidence["clear"] for figure in figures] == [True, False, False]


def test_all_seeds_together_answer_what_one_is_too_noisy_for(visitor):
    config = {
        "servers": [{"count": 6}],
        "arrivals": {"law": "poisson", "rate_per_s": 10},
        "service": {"law": "exponential", "mean_ms": 100},
    }
    document = DOCUMENT | {"config": config, "duration_s": 6}
    lanes = [{"title": title, "config": {"servers": [{"count": 6, "speed": speed}]}} for title, speed in (("Slow", 2), ("Fast", 2.6))]
    report = repeated(visitor, create_comparison(document, lanes, who_of(visitor)))["report"]
    assert "The original verdict: Too noisy to tell" in report["basis"]
    assert report["headline"].startswith("Over 10 seeds, “Fast” is better: a p99 latency of")
    estimate = next(finding["evidence"] for finding in report["findings"] if finding["kind"] == "estimate")
    assert estimate == {"figure": "latency_ms.p99", "clear": True}


def test_repeats_that_were_stored_under_the_former_rules_keep_their_figures():
    comparison = distviz.compare(SLOW_SERVER, LANES)
    lanes = Lanes([*LANES], [run.result for run in comparison.runs.values()])
    outcomes = ["growing in [0]"] * 9 + ["same"]
    repeats = [Repeat(seed, outcome, "Old", [[seed, 0], [99, 106], [None, 500]], False) for seed, outcome in enumerate(outcomes)]
    report = report_former_repeats(lanes, repeats)
    assert report.headline == "The same verdict came up in 9 of 10 seeds."
    assert [finding.title for finding in report.findings if finding.chart] == [
        "Requests queued at server-9, at 20 s",
        "Throughput",
        "p99 latency",
    ]
