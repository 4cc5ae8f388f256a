"""The report of a run whose servers are pods."""

import json

import pytest

from simulator.reports.model import Severity, as_json
from simulator.reports.result import Result
from simulator.reports.run import run_report
from simulator.scenarios.document import parse
from simulator.stage.proposed_lanes import trial_lanes
from simulator.stage.systems import system
from simulator.systems.load_balancer.suspects import list_suspects
from tests.computed_runs import computed
from tests.front.pod_runs import S, rollout
from tests.importers.proxies.manifests import deployment, ingress, load, service

pytestmark = pytest.mark.slow


def report_on(scenario):
    document = parse(scenario)
    _payloads, summary, timeline = computed(document.document(), [])
    result = Result(document, json.loads(summary), timeline)
    report = run_report(result)
    return report, {finding.kind: finding for finding in report.findings}, result.summary


def test_a_rollout_that_drops_a_few_requests_fails_and_nothing_has_crashed():
    report, findings, summary = report_on(rollout(pre_stop_s=3.9, seconds=30))
    assert 0 < summary["failed"] < 0.01 * summary["sent"]
    assert report.severity is Severity.FAILURE and f"dropped {summary['failed']} of" in report.headline
    assert findings["late_requests"].evidence == {"refused": summary["failed"]}
    assert "keeps_up" not in findings and "crashed" not in json.dumps(as_json(report, str)).replace("outcomes.crashed", "")


def test_a_safe_rollout_passes_with_its_duration():
    report, findings, summary = report_on(rollout(pre_stop_s=5, seconds=30))
    assert report.severity is Severity.OK and findings["rollout"].evidence == {"took_s": summary["deployment"]["deploys_s"][0]}


def test_a_missing_readiness_probe_is_told_apart_from_a_missing_hook():
    _report, findings, summary = report_on(rollout(pre_stop_s=5, seconds=30, deployment={"readiness_probe": None}))
    assert findings["early_requests"].evidence == {"refused": summary["failed"]} and "late_requests" not in findings


def test_a_stalled_rollout_does_not_pass():
    liveness = {"liveness_probe": {"period_s": 1}}
    report, findings, _summary = report_on(rollout(pre_stop_s=0, seconds=30, deployment=liveness, max_unavailable=0))
    assert report.severity is Severity.WARNING and {"restarts", "unfinished_rollout"} <= findings.keys()


@pytest.mark.parametrize("deploys_s", [(), (5,)])
def test_a_crash_is_not_blamed_on_the_rollout_and_names_the_pod(deploys_s):
    scenario = rollout(pre_stop_s=5, seconds=30, deploys_s=deploys_s)
    scenario["actions"].insert(0, {"at_ns": S, "kind": "crash", "target": "server-0"})
    report, _findings, summary = report_on(scenario)
    assert summary["failed"] and "rollout" not in report.headline
    assert any("pod-0" in assumption for assumption in report.assumptions)


def test_the_suspects_of_pods_are_valid_and_leave_out_the_balancers_checks():
    suspects = list(list_suspects(parse(rollout()).options))
    assert suspects and not any({"health", "outliers", "drain_limit_ms"} & suspect.config.keys() for suspect in suspects)


def test_a_manifest_without_lanes_is_first_compared_with_a_longer_hook():
    document = parse(load(deployment(), service(), ingress()).document() | {"compare": None})
    own, first, *others = trial_lanes(document, system("load_balancer"))["lanes"]
    assert own["config"] == {} and first["config"]["deployment"]["rollout"]["pre_stop_s"] > 10
    assert all(lane["config"].get("strategy", {}).get("name") != "least_connections" for lane in others)
