"""The rules for every verdict, on the cases that once broke them."""

import pickle

import pytest

import distviz
from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.reports.language import translator
from simulator.reports.model import Severity
from simulator.reports.run import run_report
from simulator.scenarios import library
from simulator.scenarios.challenges.library import challenges
from tests.reports.claims import false_claims
from tests.reports.claims_trace import Trace
from tests.reports.recorded_branch import record

CRASH = [{"at_ns": 19_470_000_000, "kind": "crash", "target": "server-2"}]


def service(duration_s: float, **api) -> dict:
    """60 requests a second for an instance that can serve 50."""
    clients = {"kind": "clients", "name": "users", "arrivals": {"law": "poisson", "rate_per_s": 60}, "asks": [{"part": "api"}]}
    work = {"do": "work", "time": {"law": "exponential", "mean_ms": 20}}
    parts = [clients, {"kind": "service", "name": "api", "endpoints": [{"steps": [work]}], **api}]
    return {"format": "distviz-scenario/1", "system": "architecture", "duration_s": duration_s, "config": {"parts": parts}}


def kinds(result) -> list[str]:
    return [finding.kind for finding in result.report.findings]


def test_requests_lost_to_a_crash_are_not_an_overload():
    lanes = {"Round robin": {"strategy.name": "round_robin"}, "Peak EWMA": {"strategy.name": "peak_ewma"}}
    comparison = distviz.compare("one-slow-server", lanes, actions=CRASH)
    assert comparison.verdict == "Peak EWMA keeps up, unlike Round robin: 0.3 % of requests failed or late instead of 10.5 %."
    assert comparison.report.conditions == "Assumptions: A slow server; server-2 down from 19.5 s."
    assert kinds(comparison) == ["growing", "crash_losses", "distribution", "ranking"]
    assert comparison["Peak EWMA"].summary["service"].startswith("Error limit exceeded: 8 of")
    totals = comparison.report.table("totals")
    for row in totals.rows:
        ok, failed, pending, sent = (cell.value for cell in row.cells[:4])
        assert ok + failed + pending == sent == 6406
    assert [row.cells[5].text for row in totals.rows] == ["keeps rising", "555 ms"]


def test_a_comparison_is_undecided_if_one_lane_measured_nothing():
    document = {"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 30}
    lanes = {title: {"arrivals": {"law": "poisson", "rate_per_s": rate}} for title, rate in (("Light", 20), ("Idle", 0.001))}
    comparison = distviz.compare(document, lanes)
    assert [comparison[title].report.severity for title in lanes] == [Severity.OK, Severity.UNDECIDED]
    assert "nothing was measured" in comparison.verdict.lower()


def test_a_comparison_names_the_trade_off():
    comparison = distviz.compare("store-cut-consistent")
    assert comparison.verdict == "Trade-off: “Dynamo (AP)” has 93 stale reads, but “ABD quorums (CP)” has 69 failed operations."
    assert "ranking" not in kinds(comparison), "other findings show both counts"


@pytest.mark.parametrize(
    ("key", "words"),
    [
        pytest.param(key, words, id=key)
        for key, words in [
            (
                "commit-crash-all-voted-yes",
                "A transaction was blocked in doubt for 4.06 s; 4 transactions waited for locks and none succeeded for 3.76 s.",
            ),
            ("store-cut-consistent", "69 of 461 operations failed"),
            ("log-group-slow-handler", "Consumers were "),
        ]
    ],
)
def test_the_worst_fact_comes_before_the_invariants(key, words):
    run = distviz.simulate(key)
    assert run.verdict.startswith(words) and run.report.severity is Severity.FAILURE and "no_violation" in kinds(run)[1:]


def test_an_overload_that_has_passed_is_named_with_its_time():
    run = distviz.simulate(service(120, autoscaling={"min_instances": 1, "max_instances": 10, "target_utilisation": 0.5}))
    overload = run.report.findings[0]
    assert run.verdict.startswith("api was overloaded from 6.2 s to 63.9 s") and (overload.from_ns // S, overload.until_ns // S) == (6, 63)
    assert run.summary["bottleneck_sentence"] == "api was overloaded from 6.2 s to 63.9 s." and "No component is saturated" not in repr(run)


def test_a_fault_is_not_blamed_for_a_queue_that_grew_before_it():
    run = distviz.simulate("one-slow-server", {"strategy.name": "round_robin"}, actions=CRASH)
    assert "before the first action" in run.report.findings[0].detail
    assert "before the first" not in distviz.simulate("one-slow-server", {"strategy.name": "round_robin"}).report.findings[0].detail


def test_a_missing_name_node_is_reported_although_no_client_needs_it():
    at_ns = library.builtin()["hdfs-pipeline"].duration_ns - S
    run = distviz.simulate("hdfs-pipeline", actions=[{"at_ns": at_ns, "kind": "crash", "target": "name_node-0"}])
    assert run.verdict.endswith("ended without a running NameNode.") and run.report.severity is Severity.FAILURE


def test_a_run_that_is_too_short_does_not_pass():
    run = distviz.simulate(service(3))
    assert "undecided" in kinds(run) and "keeps_up" not in kinds(run) and "sustained" not in run.summary["service"]


def test_a_report_keeps_its_capitals_and_translations_in_a_pickle():
    report = distviz.simulate("paxos-minority").report
    copy = pickle.loads(pickle.dumps(report))
    assert copy == report and copy.document(translator("zh-hans")) == report.document(translator("zh-hans")) != report.document()


@pytest.mark.proof
def test_a_crash_does_not_pass_for_the_end_of_a_message_backlog():
    actions = [Action(25 * S, "crash", "mails-0"), Action(45 * S, "restart", "mails-0")]
    branch = record(library.builtin()["architecture-hidden-outage"], 1, actions)
    report = run_report(branch.result())
    told = " ".join(f"{finding.title} {finding.detail}" for finding in report.findings)
    assert "until it crashed" in told and "began at 45" not in told and not false_claims(report, [Trace(branch)])


@pytest.mark.proof
def test_a_growing_message_queue_does_not_make_latency_rise():
    run = distviz.simulate("architecture-hidden-outage", actions=[(40, "slower", "mailer-0", {"factor": 4})])
    assert "growing" in kinds(run) and "keeps rising" not in [cell.text for cell in run.report.table("totals").rows[0].cells]


@pytest.mark.proof
def test_a_second_outage_is_named():
    branch = record(library.builtin()["architecture-zone"], 1, [Action(15 * S, "crash", "database-1")])
    report = run_report(branch.result())
    assert report.findings[0].detail.endswith(" either.") and not false_claims(report, [Trace(branch)])


@pytest.mark.parametrize("at_ns", [0, S // 10])
def test_the_usual_latency_of_a_few_operations_is_no_outage_beside_a_harmless_crash(at_ns):
    document = challenges()["paxos-stop-the-vote"].with_options({})
    plain, crashed = (
        run_report(record(document, document.seed, journal).result()) for journal in ([], [Action(at_ns, "crash", "acceptor-0")])
    )
    assert crashed.severity is plain.severity is Severity.OK and "A value was chosen after 1.5 s" in crashed.headline


@pytest.mark.parametrize("delay", [{"law": "constant", "delay_ms": 100}, {"law": "uniform", "minimum_ms": 100, "maximum_ms": 140}])
def test_the_round_trips_of_a_slow_network_are_no_outage_in_a_short_run(delay):
    document = library.builtin_scenario("paxos-one-proposer").document()
    document["config"]["network"]["delay"] = delay
    harmless = [{"at_ns": 1000, "kind": "isolate", "target": "proposer-1"}]
    assert distviz.simulate(document, actions=harmless).report.severity is Severity.OK


def test_three_faults_are_named_in_order_of_time():
    document = challenges()["paxos-stop-the-vote"].with_options({})
    crashes = [Action((index + 1) * S // 10, "crash", f"acceptor-{index}") for index in range(3)]
    assert run_report(record(document, document.seed, crashes).result()).conditions == (
        "Assumptions: acceptor-0 down from 100 ms; acceptor-1 down from 200 ms; acceptor-2 down from 300 ms."
    )


def test_an_invariant_that_the_design_does_not_promise_does_not_hold_beside_its_counterexamples():
    report = distviz.simulate("store-sequential").report
    names = [row.name for row in report.table("invariants").rows]
    assert "stale read" in report.headline and names and not any(name.startswith("No stale reads") for name in names)


@pytest.mark.parametrize(("acknowledge", "listed"), [("sync", 3), ("async", 0)])
def test_a_guarantee_that_was_not_checked_does_not_hold_by_luck(acknowledge, listed):
    document = library.builtin_scenario("store-failover").document() | {"actions": [], "beats": None, "duration_s": 0.5}
    document["config"]["replication"]["acknowledge"] = acknowledge
    for report in (distviz.simulate(document).report, distviz.hunt(document, seeds=1).report):
        [table] = [table for table in report.tables if table.key == "invariants"]
        assert sum("only for designs" in row.name for row in table.rows) == listed


def test_minority_failures_while_the_majority_is_idle_are_no_outage():
    run = distviz.simulate("store-cut-consistent")
    (stall, *_shorter) = sorted(run.result.timeline["stalls"], key=lambda stall: stall["from_ns"] - stall["until_ns"])
    assert stall["until_ns"] - stall["from_ns"] > S and "failures" in kinds(run)
    assert "outage" not in kinds(run)


def test_a_retry_storm_explains_its_overload_and_both_counts_of_failures():
    summary = distviz.simulate("retry-storm").summary
    failed, hanging = (int(summary["service_values"][name].replace(",", "")) for name in ("failed", "hanging"))
    assert failed - hanging == summary["failed"] and 0 < hanging <= summary["in_system"]
    assert f"{sum(server['sent'] for server in summary['servers']):,}" in summary["stability"]
