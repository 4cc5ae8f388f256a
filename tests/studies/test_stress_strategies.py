"""The stress test of a load balancer against recounts of ordinary runs, theory, and setups whose answer is known."""

import json
from math import exp

import pytest

import distviz
from simulator.engine.clock import MS, S
from simulator.importers import proxies
from simulator.judges.ordering import Verdict
from simulator.judges.shares import relate_shares
from simulator.scenarios.document import configured, parse
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.tasks import SETUP, Task
from tests.importers.proxies import failure_samples
from tests.importers.proxies.reading import applied, import_without_cookie, read
from tests.studies.stress_tables import compute, pool

pytestmark = pytest.mark.slow
RETRYING = {"retries": {"retries": 3, "retrier": "client", "try_timeout_ms": 1000, "retry_on": ["timeout"]}}


@pytest.fixture(scope="module")
def reference():
    return compute(pool(), proxy="nginx")


def recount(scenario, late_ms):
    """The harmed requests of an ordinary run, and all whose outcome is known."""
    start_ns, end_ns, late_ns = scenario["warm_up_s"] * S, scenario["duration_s"] * S, late_ms * MS
    requests = [row for row in distviz.simulate(scenario).requests if row["sent_ns"] >= start_ns and row["attempt"] == 0]
    known = [row for row in requests if row["outcome"] != "in_system" or end_ns - row["sent_ns"] > late_ns]
    return sum(row["outcome"] != "ok" or row["done_ns"] - row["sent_ns"] > late_ns for row in known), len(known)


@pytest.mark.soak_except("hang", "spike")
@pytest.mark.parametrize("test", ["none", "crash", "unreachable", "hang", "slow", "errors", "deploy", "spike"])
def test_a_cell_pools_ordinary_runs_of_the_scenario_that_it_opens(reference, test):
    watched = reference.watch("power_of_two", test)
    counts = [recount(watched.document | {"seed": seed}, reference.result.report.late_ms) for seed in (1, 2, 3)]
    assert reference.share("power_of_two", test) == sum(harmed for harmed, _ in counts) / sum(known for _, known in counts)
    shares = [harmed / known for harmed, known in counts]
    assert shares[watched.document["seed"] - 1] == sorted(shares)[1]
    assert [lane["config"]["strategy"]["name"] for lane in watched.lanes] == ["round_robin", "power_of_two"]


def test_a_blind_strategy_loses_the_share_of_the_failing_server(reference):
    assert reference.share("own", "errors") == pytest.approx(1 / 10 * 1 / 2, abs=0.004)  # the fault lasts half of the run


def test_random_choice_is_late_as_often_as_an_mm1_queue():
    table = compute(pool(100), "none", seeds=10, objective={"percentile": 0.99, "below_ms": 300})
    assert table.share("random", "none") == pytest.approx(exp(-(20 - 10) * 0.3), rel=0.1)


def test_the_headline_names_the_offered_leader_and_where_it_does_harm(reference):
    result, leader = reference.result, reference.row(reference.recommended)
    assert leader.key in ("least_connections", "power_of_two") and [row.key for row in result.rows[:2]] == ["own", leader.key]
    assert result.report.headline == f"{leader.title} passes {leader.passed} of 8 tests, your round robin {result.rows[0].passed}."
    assert "worse than your setup in" in result.caveat and "“Errors”" in result.caveat and result.passed is False
    assert {reference.row(key).note for key in ("peak_ewma", "join_idle_queue")} == {"not in NGINX"}


def test_the_black_hole_is_explained(reference):
    cell = reference.cell("least_connections", "errors")
    during = cell.chart.lines[0].values[10:40]
    assert cell.is_worse and cell.cause.startswith("The failing server attracts") and "reacts to HTTP 500" in cell.detail
    assert int(cell.cause.split()[4]) / 100 == pytest.approx(sum(during) / 30, abs=0.01)


def test_a_partial_result_has_no_verdict_and_survives_json(reference):
    stored = {task: json.loads(json.dumps(result)) for task, result in reference.results.items()}
    plan = json.loads(json.dumps(reference.plan))
    assert StressStudy(reference.document, plan).conclude(stored).document() == reference.result.document()
    for done in ([], [SETUP], [SETUP, Task(1, 1)]):
        partial = StressStudy(reference.document, plan).conclude({task: stored[task] for task in done})
        assert (partial.report, partial.passed) == (None, None)
        assert sum(cell.state != "pending" for row in partial.rows for cell in row.cells) == len(done[1:])


def test_faults_hit_the_server_whose_loss_hurts_most():
    servers = [{"count": 3}, {"count": 1, "speed": 4, "weight": 4}, {"count": 2}]
    table = compute(pool(120, servers, strategy={"name": "weighted_least_connections"}), "crash", seeds=2)
    assert {action["target"] for action in table.watch("own", "crash").document["actions"]} == {"server-3"}


def test_a_setup_that_passes_everything_is_kept():
    result = compute(pool(strategy={"name": "least_connections"}), "none", "hang", "slow").result
    assert result.passed and not any(row.is_recommended for row in result.rows)
    assert result.report.headline == "Your least connections passes all 3 tests."


def test_a_large_factor_is_clear_with_few_seeds_and_a_small_one_is_not():
    assert relate_shares([0.003, 0.002, 0.004], [0.2, 0.45, 0.14]) is Verdict.BETTER
    assert relate_shares([0.1, 0.2, 0.13], [0.2, 0.45, 0.14]) is Verdict.NOISY


def test_a_loss_of_affinity_is_stated():
    table = compute(pool(strategy={"name": "ring_hash"}, sources={"population": 500}), "none", "slow")
    assert "drops your affinity" in table.result.caveat and table.row(table.recommended).note == "drops affinity"


@pytest.mark.parametrize(("rate", "words"), [(20, "pass the same tests"), (260, "too heavy")])
def test_at_the_offered_load_the_choice_matters(rate, words):
    result = compute(pool(rate), "none", fault_s=30).result
    assert words in result.caveat and len({row.passed for row in result.rows}) == 1
    assert {row.passed for row in compute(pool(rate), "none", fault_s=30, **result.offer.change).result.rows} == {0, 1}


def test_a_pool_without_room_for_a_crash_is_told_so_and_offered_a_load_with_room():
    document = pool(84, [{"count": 3, "slots": 2}], detection_ms=0)
    table = compute(document, "none", "crash")
    assert "105 % of the remaining capacity" in table.result.caveat
    assert table.cell("least_connections", "crash").cause == "The other servers cannot take over"
    assert compute(document, "crash", **table.result.offer.change).cell("least_connections", "crash").state == "pass"


def test_a_crash_that_is_never_noticed_is_not_blamed_on_capacity():
    table = compute(pool(84, [{"count": 3, "slots": 2}], detection_ms=3_600_000), "none", "crash", seeds=2)
    assert table.cell("own", "crash").cause == "The crashed server still gets 33 % of the traffic"
    assert "remaining capacity" not in table.result.caveat


def test_a_drained_deploy_loses_nothing_even_without_health_checks():
    document = pool(60, detection_ms=3_600_000)
    plain, drained = (compute(document, {"key": "deploy", "params": {"drain": drain}}, seeds=2) for drain in (0, 1))
    assert plain.share("own", "deploy") == pytest.approx(1 / 10 * 1 / 3 * 1 / 2, rel=0.3)
    assert drained.share("own", "deploy") == 0


def test_a_deploy_names_ejections_that_outlast_its_steps():
    table = compute(pool(56, 4, detection_ms=3_600_000, outliers={"on": True, "max_ejection_share": 0.5}), "deploy", seeds=2)
    assert "An ejection lasts at least 30 s" in table.cell("own", "deploy").detail


def test_example_traffic_leaves_a_small_pool_room_for_a_crash():
    table = compute(parse(proxies.apply(read(failure_samples.nginx()), None)), "none", "crash")
    assert table.plan["details"]["load"] == 1 and "remaining capacity" not in table.result.caveat


def test_example_traffic_does_not_overload_a_server_with_a_backup():
    text = "upstream app { server a:80; server b:80 backup; }\nserver { location / { proxy_pass http://app; } }\n"
    assert compute(parse(proxies.apply(read(text), None)), "none", "crash").result.passed


def test_the_assumptions_name_what_a_real_proxy_would_have_to_be_told():
    unequal = pool(100, [{"count": 9}, {"count": 1, "speed": 0.5}], detection_ms=700)
    implicit = [
        "A crashed or unreachable server taken out of rotation after 700 ms",
        "Weights that match the servers' capacities, in the weighted strategies",
    ]
    assert set(implicit) <= set(compute(unequal, "crash", seeds=2, proxy="nginx").result.report.assumptions)
    imported = parse(proxies.apply(read(failure_samples.nginx()), None))
    assumptions = " ".join(compute(imported, "crash", seeds=2).result.report.assumptions)
    assert "rotation" not in assumptions and "Weights" not in assumptions


def test_a_proxys_variant_of_the_users_strategy_has_another_title(reference):
    assert len({row.title for row in reference.result.rows}) == len(reference.result.rows)


def test_a_cookie_with_weights_comes_with_a_doubt():
    text = "backend app\n mode http\n cookie S insert\n server a a:80 cookie a weight 2\n server b b:80 cookie b\n"
    document = applied(text, pool(10, 2, sources={"population": 100}).document())
    assert compute(document, "none", seeds=2).result.caveat.startswith("The model of a cookie ignores your server weights")


def test_assumed_clients_are_named_until_the_population_is_set():
    text = "backend app\n mode http\n cookie S insert\n server a a:80 cookie a\n server b b:80 cookie b\n"
    imported = applied(text, pool(10, 2).document())
    assert "100 returning clients" in compute(imported, "none", seeds=2).result.report.conditions
    changed = configured(imported, imported.config | {"sources": {"population": 30}})
    assert "returning clients" not in compute(changed, "none", seeds=2).result.report.conditions


@pytest.mark.parametrize("later_clients", [0, 100])
def test_a_cookie_that_was_not_simulated_is_named_and_rules_out_no_strategy(later_clients):
    text = "backend app\n mode http\n cookie S insert\n server a a:80 cookie a\n server b b:80 cookie b\n"
    imported = import_without_cookie(text, pool(10, 2).document())
    table = compute(configured(imported, imported.config | {"sources": {"population": later_clients}}), "none", seeds=2)
    assert table.result.caveat.startswith("Your sticky sessions were not simulated")
    assert table.row("least_connections").note == "balance leastconn"


def test_a_recommendation_that_spares_the_faulty_server_says_so():
    """Caddy's random_choose picks the first server less often than the others. Its least_conn has no such bias."""
    options = "lb_policy round_robin\n lb_retries 2\n health_uri /health\n health_interval 5s"
    document = applied(f"example.com {{\n reverse_proxy a:80 b:80 c:80 d:80 {{\n {options}\n }}\n}}\n", pool(32, 4).document())
    biased, even = compute(document, "slow", "deploy", seeds=5), compute(document, "slow", seeds=5)
    assert biased.recommended == "power_of_two" and "a fault elsewhere may hurt it more" in biased.result.caveat
    assert even.recommended == "least_connections" and "elsewhere" not in even.result.caveat


def test_a_varying_load_is_stated_at_its_peak():
    result = compute(pool(arrivals={"law": "curve", "points": [[0, 20], [30, 100], [60, 20]]}), "none", seeds=2).result
    assert result.tests[0].detail == "peak 50 %" and "up to 100 requests/s" in result.basis


def test_a_retry_storm_is_named_and_a_backlog_that_drains_is_not():
    spike = {"key": "spike", "params": {"factor": 2.5}}
    storm, backlog = (
        compute(pool(strategy={"name": "least_connections"}, **options), "none", spike, seeds=2) for options in (RETRYING, {})
    )
    assert (storm.cell("own", "spike").mark, storm.cell("own", "spike").cause) == (
        "no recovery",
        "Repeated attempts keep the servers overloaded",
    )
    assert (backlog.cell("own", "spike").mark, backlog.cell("own", "spike").cause) == ("", "The load exceeds the capacity")


def test_a_hang_that_fills_the_balancers_limit_is_named():
    cell = compute(pool(breakers={"max_requests": 50}), "hang", seeds=2).cell("own", "hang")
    assert cell.cause == "Requests that wait for the hung server exhaust the balancer's limit"


def test_the_users_own_fault_is_explained_like_one_of_the_suite():
    hang = {"at_ns": 10 * S, "kind": "pause", "target": "server-4"}
    cell = compute(pool(fields={"duration_s": 40, "actions": [hang]}), "own", seeds=2).cell("own", "own")
    assert cell.cause == "The hung server still gets 10 % of the traffic"
    assert (cell.chart.band_title, cell.chart.from_s, cell.chart.until_s) == ("server-4 paused", 10, pytest.approx(40))


def test_a_fault_that_ends_before_the_timeout_is_a_warning():
    report = compute(pool(timeout_ms=60_000), "hang", fault_s=6, seeds=2).result.report
    assert any("was not exercised" in warning for warning in report.warnings)
