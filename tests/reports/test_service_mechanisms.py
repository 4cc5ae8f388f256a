"""The headline of an architecture, a load balancer or an edge site names the mechanism that was at work, and only then."""

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.reports.result import Result
from simulator.reports.run import run_report
from simulator.scenarios import library
from simulator.scenarios.document import parse
from tests.reports.recorded_branch import Branch, record
from tests.reports.true_reports import kinds, true_report

pytestmark = pytest.mark.slow

SMALL_CACHE = {"arrivals": {"law": "poisson", "rate_per_s": 400}}
EMPTIED = [(6, "crash", "balancer-0"), (6, "restart", "balancer-0")]


def simulate(key: str, duration_s: float, actions: list[tuple] | None = None, **config: object) -> Branch:
    """The start of a built-in scenario. actions: (seconds, kind, target, factor if it has one), instead of its own."""
    raw = {name: value for name, value in library.builtin()[key].document().items() if name not in ("beats", "compare")}
    own = [action for action in raw.get("actions", ()) if action["at_ns"] < duration_s * S and actions is None]
    journal = [Action(round(at_s * S), kind, target, {"factor": rest[0]} if rest else {}) for at_s, kind, target, *rest in actions or ()]
    return record(parse(raw | {"duration_s": duration_s, "actions": own, "config": raw["config"] | config}), journal=journal)


@pytest.mark.parametrize(
    ("key", "duration_s", "words"),
    [
        ("architecture-three-layers", 14, "calls to database per request"),
        ("architecture-shop-checkout", 14, "; an instance of payment crashed, and its callers made"),
        ("architecture-payment-failover", 16, "; the primary ledger-0 failed over to ledger-1"),
        ("architecture-circuit-breaker", 14, "calls to recommendations fail fast"),
        ("architecture-pool-deadlock", 20, "; the thread pool of orders deadlocked"),
        ("architecture-social-post", 14, "; while mentions-0 was slow, frontend.post took"),
        ("architecture-functions-or-servers", 30, "of the invocations of reports had a cold start"),
        pytest.param("architecture-account-limit", 50, "mostly by pictures, and orders was throttled", marks=pytest.mark.proof),
        pytest.param("architecture-stolen-passwords", 32, "of the finished requests", marks=pytest.mark.proof),
        pytest.param("architecture-cache-flushed", 20, "after the flush", marks=pytest.mark.proof),
        ("rolling-update", 36, "; unlike crashes, draining 1 server caused no failure"),
        ("edge-everyday", 90, "; 1 will message reported a failed device"),
    ],
)
def test_the_headline_names_the_mechanism(key, duration_s, words):
    assert words in true_report(simulate(key, duration_s)).headline


@pytest.mark.parametrize(
    ("key", "duration_s", "actions", "silent"),
    [
        ("architecture-three-layers", 5, [], {"retry_amplification", "new_primary", "cold_cache", "attack_traffic", "cold_starts"}),
        ("architecture-payment-failover", 6, [(1, "crash", "ledger-0"), (2, "restart", "ledger-0")], {"new_primary"}),
        ("architecture-three-layers", 9, None, {"masked_crash"}),
        ("architecture-circuit-breaker", 3, [], {"short_circuits"}),
        ("architecture-hotel-search", 3, [(1, "slower", "geo-0", 0.5)], {"slow_instance"}),
        ("rolling-update", 6, [(1, "drain", "server-0"), (3, "crash", "server-1")], {"draining", "slow_server", "cold_cache"}),
        ("edge-roaming", 60, None, {"wills", "buffering", "placement"}),
    ],
)
def test_a_mechanism_that_did_nothing_is_not_named(key, duration_s, actions, silent):
    assert not silent & kinds(true_report(simulate(key, duration_s, actions)))


def test_a_balancer_that_restarts_has_a_cold_cache():
    assert "cold_cache" in kinds(true_report(simulate("a-cache-in-front", 10, EMPTIED, **SMALL_CACHE)))


def test_a_server_that_restarts_is_not_blamed_for_the_balancers_cold_cache():
    actions = [(5.9, "crash", "server-0"), (5.9, "restart", "server-0"), *EMPTIED]
    report = true_report(simulate("a-cache-in-front", 10, actions, **SMALL_CACHE))
    assert [finding.from_ns for finding in report.findings if finding.kind == "cold_cache"] == [6 * S]


def test_a_load_aware_strategy_sends_a_slow_server_less():
    def share(strategy: str) -> float:
        report = true_report(simulate("calm", 16, [(9, "slow", "server-0", 10)], strategy={"name": strategy}))
        [evidence] = [finding.evidence for finding in report.findings if finding.kind == "slow_server"]
        return evidence["share"] / evidence["before"]

    assert share("round_robin") == pytest.approx(1, abs=0.1)
    assert share("least_connections") < 0.5


def test_the_time_to_serve_a_queue_that_grew_in_the_warm_up_is_true():
    report = true_report(simulate("calm", 20, [(2, "slow", "server-0", 5)], strategy={"name": "round_robin"}))
    assert "Serving them would take" in report.findings[0].detail


def test_a_site_buffers_through_an_uplink_outage():
    report = true_report(simulate("edge-everyday", 60, [(10, "cut_uplink", "site-0"), (40, "mend_uplink", "site-0")]))
    assert report.headline.endswith("messages, losing no reading.")


def test_an_autoscaler_that_sees_no_load_in_an_outage_scales_down():
    config = {"servers": [{"count": 4}], "scaling": {"minimum": 1, "maximum": 4, "every_s": 7, "calm_s": 7}}
    config["arrivals"] = {"law": "poisson", "rate_per_s": 20}
    assert "scale_down" in kinds(true_report(simulate("calm", 10, [(1, "crash", "balancer-0")], **config)))
    assert "scale_down" not in kinds(true_report(simulate("calm", 10, [], **config)))


def test_a_run_of_an_earlier_release_has_a_report_without_them():
    branch = simulate("architecture-three-layers", 9)
    timeline = {key: value for key, value in branch.timeline.items() if key != "effects"}
    for stored in (timeline, None):
        assert "retry_amplification" not in kinds(run_report(Result(branch.document, branch.summary, stored)))
