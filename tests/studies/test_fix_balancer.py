"""The search for a fix in a load balancer, against stress tests of the fixed scenarios and setups whose traps are known."""

import json
from functools import cache

import numpy as np
import pytest

from simulator.engine.clock import MS
from simulator.importers.proxies.read_back import read_back
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.fix.balancer import subject as balancer
from simulator.studies.fix.balancer.runs import read_scale
from simulator.studies.fix.search import conclusion
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.tasks import CONCLUSION, SETUP, Task
from simulator.studies.stress.study import StressStudy
from simulator.studies.study import Limits
from simulator.systems.load_balancer.remedies import list_remedies
from simulator.systems.load_balancer.remedies.base import Scale
from simulator.systems.load_balancer.remedies.retries import repeats_more
from simulator.systems.load_balancer.suspects import list_suspects
from tests.studies.computing import perform, plan_study
from tests.studies.fix_searches import FILES, find, imported, lock_all_but, set_up
from tests.studies.stress_tables import compute_own, pool

pytestmark = pytest.mark.slow

REFERENCE_TESTS = ("none", "errors")
REFERENCE_FAULT_S = 10


def list_single_configs(document, inputs=None, **request):
    """The options that each remedy of the menu gives, with its companions."""
    plan, setup = set_up(document, inputs, **request)
    keys, candidates = [item["key"] for item in setup["menu"]], balancer._build_candidates(document, plan, setup)
    wanted = [[key for key in keys if key in (item["key"], *more)] for item in setup["menu"] for more in ((), item["companions"])]
    return {tuple(candidate): applied.config for candidate in wanted if (applied := candidates.apply(tuple(candidate)))}


@cache
def list_product_configs(product):
    """A pool with requests that must not be repeated, behind this proxy or none, and the options of each of its remedies."""
    document = pool(70, 6, non_idempotent_share=0.3)
    document = imported(product, document) if product else document
    return document, list_single_configs(document)


@pytest.fixture(scope="module")
def reference():
    locks = ["strategy.name", *lock_all_but("strategy", "retries", "servers")]
    return find(pool(30, 4), *REFERENCE_TESTS, fault_s=REFERENCE_FAULT_S, locks=locks)


def compute_reference_row(document):
    return compute_own(document, *REFERENCE_TESTS, seeds=3, fault_s=REFERENCE_FAULT_S)


def test_the_rows_are_the_stress_tests_of_the_scenario_and_of_the_fixed_ones(reference):
    assert len(reference.result.rows) == 2 and reference.result.best == "settings"
    for row in reference.result.rows:
        table = compute_reference_row(reference.document if row.is_own else reference.fixed(row.key))
        assert [table.share("own", test.key) for test in table.result.tests] == reference.shares(row.key)
        assert table.row("own").passed == row.passed


def test_the_tests_get_all_seeds_of_the_stress_test_and_only_the_checks_fewer():
    document, limits = pool(70, 5), Limits(seeds=5, cell_requests=50_000)
    stress, study = plan_study(StressStudy, document, limits=limits).plan, plan_study(FixStudy, document, limits=limits)
    assert study.plan["details"]["stress"] == stress["details"]
    setup = perform(study, SETUP)
    test, check = perform(study, Task("confirm", (), (0, len(setup["tests"]) - 1)), setup)
    assert len(test["counted"]) == stress["details"]["seeds"] > len(check["counted"])


def test_the_search_has_seeds_of_its_own(reference):
    seeds = reference.plan["seeds"]
    assert seeds["confirm"] == [1, 2, 3] and min(seeds["screen"] + seeds["search"]) > 101


def test_a_fix_without_one_of_its_changes_does_what_its_reason_says(reference):
    fix, setup = reference.result.fixes[0], reference.results[SETUP]
    keys, passed = [change.key for change in fix.changes], reference.result.rows[1].passed
    for change in fix.changes:
        applied = balancer._build_candidates(reference.document, reference.plan, setup).apply(
            tuple(key for key in keys if key != change.key)
        )
        if applied is None:
            assert "depends on it" in change.reason
            continue
        document = parse(reference.document.document() | {"config": applied.config.model_dump(mode="json")})
        table = compute_reference_row(document)
        shares = [table.share("own", test.key) for test in table.result.tests]
        is_eased = any(without > 1.15 * share for without, share in zip(shares, reference.shares(fix.key), strict=True))
        assert table.row("own").passed < passed or is_eased or "do harm" in change.reason, change.title


def test_a_stored_conclusion_gives_the_same_result_as_the_search(reference):
    stored = json.loads(json.dumps(conclusion.conclude(reference.results), sort_keys=True))
    result = FixStudy(reference.document, reference.plan).conclude(reference.results | {CONCLUSION: stored})
    assert result.fixes and result.document() == reference.result.document()


def test_a_locked_option_stays(reference):
    assert all(fix.config["strategy"] == {"name": "round_robin"} for fix in reference.result.fixes)
    assert "strategy.name." in reference.result.caveat.partition("Locked: ")[2]
    with pytest.raises(Mistake, match="no setting “timeout”"):
        plan_study(FixStudy, pool(), {"locks": ["timeout"]})


def test_a_cell_opens_its_own_run_beside_the_setup(reference):
    watched = FixStudy(reference.document, reference.plan).watch(reference.results, "settings", "errors")
    before, after = (with_config(parse(watched.document), lane["config"]).options for lane in watched.lanes)
    assert (before, after) == (reference.document.options, reference.fixed().options) and watched.document["seed"] in (1, 2, 3)
    with pytest.raises(Mistake):
        FixStudy(reference.document, reference.plan).watch(reference.results, "settings", "nothing")


def test_a_custom_test_can_be_fixed():
    custom = {"key": "mine", "actions": [{"at_ns": 5 * 10**9, "kind": "crash", "target": "server-1"}]}
    result = find(pool(15, 3), custom, seeds=2, fault_s=10, locks=lock_all_but("retries")).result
    assert result.is_solved and not result.passed and "hang" in [check.key for check in result.checks]


def test_a_cell_that_fails_only_by_its_errors_says_so():
    few_errors = {"key": "errors", "params": {"share": 0.05}}
    result = find(pool(30, 6), few_errors, objective={"percentile": 0.95, "below_ms": 2000, "failure_share": 0.001}).result
    (cell,) = result.rows[0].cells
    assert cell.state != "pass" and cell.values["failed_or_late"].value < 0.05 and cell.mark == "too many errors"
    assert "“Errors” (too many errors)" in " ".join(change.reason for change in result.fixes[0].changes)


def test_a_setup_that_passes_gets_no_fix():
    result = find(pool(40), "none", "spike").result
    assert result.passed and not result.fixes and result.candidates == 0 and "nothing to fix" in result.headline


@pytest.mark.proof
def test_an_overload_is_named_and_needs_servers_beyond_its_load():
    found = find(pool(96, 4), "none", seeds=2, fault_s=30, locks=["strategy", "hedging", "health_checks", "ejection", "retries"])
    assert "of the capacity" in found.result.headline and found.result.best == "servers"
    assert 96 / 20 < found.fixed("servers").options.servers[0].count <= 7
    assert found.shares("alternative")[0] < 0.3 < 0.8 < found.shares("own")[0]  # at best, 1 - 80 / 96 are turned away
    for row in ("servers", "alternative"):
        assert [compute_own(found.fixed(row), "none", seeds=2, fault_s=30).share("own", "none")] == found.shares(row)


def test_timeouts_and_retries_that_make_a_spike_last_are_not_proposed():
    """With nothing else allowed, they are the only way to hide a hang."""
    locks = lock_all_but("timeouts", "retries")
    result = find(pool(75, 5), "hang", seeds=2, objective={"below_ms": 3000, "failure_share": 0.01}, locks=locks).result
    assert not result.fixes and result.candidates > 10 and not result.is_solved


@pytest.mark.parametrize("product", ["", *FILES])
def test_no_remedy_repeats_unsafe_requests_unless_that_is_allowed(product):
    document, configs = list_product_configs(product)
    assert any(config.retries != document.options.retries for config in configs.values())
    assert not [candidate for candidate, config in configs.items() if repeats_more(document.options, config)]


@pytest.mark.parametrize(
    ("product", "anchor", "line"),
    [
        ("nginx", "location / {\n", "proxy_next_upstream_tries 1;"),
        ("haproxy", "backend shop\n", "retries 0"),
        ("haproxy", "backend shop\n", "retry-on none"),
    ],
)
def test_retries_that_the_file_turns_off_can_be_turned_on(product, anchor, line, monkeypatch):
    monkeypatch.setitem(FILES, product, FILES[product].replace(anchor, f"{anchor}  {line}\n"))
    document = imported(product)
    options = [document.options, *list_single_configs(document).values()]
    is_retried = [bool(config.retries.retries) and "refused" in config.retries.retry_on for config in options]
    assert not is_retried[0] and any(is_retried)


def test_locked_retries_are_not_restricted_to_make_a_timeout_safe():
    document = pool(retries={"retries": 2})
    assert list_single_configs(document)["attempt_timeout",].retries.idempotent_only
    assert not any(config.retries.idempotent_only for config in list_single_configs(document, locks=["retries"]).values())


def test_unsafe_retries_are_offered_once_they_are_allowed():
    document = pool(non_idempotent_share=0.3, retries={"retries": 1, "idempotent_only": True})
    assert ("retry_unsafe",) not in list_single_configs(document)
    assert not list_single_configs(document, allow=["unsafe_retries"])["retry_unsafe",].retries.idempotent_only


@pytest.mark.parametrize("name", ["ring_hash", "sticky_cookie"])
def test_affinity_stays_unless_its_loss_is_allowed(name):
    document = pool(strategy={"name": name}, sources={"population": 500})
    assert {config.strategy.name for config in list_single_configs(document).values()} == {name}
    assert ("least_connections",) in list_single_configs(document, allow=["no_affinity"])
    assert ("least_connections",) not in list_single_configs(document, allow=["no_affinity"], locks=["affinity"])


@pytest.mark.parametrize("product", FILES)
def test_each_remedy_for_a_proxy_is_simulated_as_its_patched_file_reads(product):
    document, configs = list_product_configs(product)
    assert len(configs) > 8 and not {("shedding",), ("hedging",), ("peak_ewma",), ("queue_limit",)} & set(configs)
    for candidate, config in configs.items():
        assert read_back(document, config.model_dump(mode="json")) == config.model_dump(mode="json"), candidate


def test_a_patch_from_example_traffic_says_so():
    result = find(imported("nginx"), "unreachable", seeds=2, fault_s=15, locks=lock_all_but("timeouts")).result
    assert result.headline.startswith("With example traffic") and result.product == "NGINX"
    assert result.fixes and all(any("example traffic" in warning for warning in fix.warnings) for fix in result.fixes)


@pytest.mark.parametrize(
    ("candidate", "options", "warning"),
    [
        (("retry_statuses", "no_passive_checks"), {"passive": {"on": True}}, None),
        (("retry_statuses",), {"strategy": {"name": "sticky_cookie"}, "sources": {"population": 100}}, "another server"),
    ],
)
def test_what_no_test_shows_is_named_beside_the_change(candidate, options, warning):
    document = pool(retries={"retries": 1}, **options)
    warnings = balancer.describe_candidate(document, *set_up(document), candidate).warnings
    assert [warning in text for text in warnings] == ([True] if warning else [])


def test_example_traffic_gives_no_limit_and_no_shorter_response_timeout():
    document = imported("haproxy")
    for config in list_single_configs(document).values():
        assert config.retries.try_timeout_ms >= 10_000 and not any(group.max_connections for group in config.servers)


def test_no_timeout_cuts_off_a_rare_slow_endpoint():
    count, noise = 20_000, np.random.default_rng(1)
    endpoint = (np.arange(count) % 5000 == 7).astype(np.int32)
    work_ns = np.where(endpoint, 8000 * MS, noise.exponential(50 * MS, count) + 1).astype(np.int64)
    arrival_ns = np.arange(count, dtype=np.int64) * 20 * MS
    log = Recording("log", arrival_ns, work_ns, duration_ns=work_ns, endpoint=endpoint, endpoints=("/", "/report"))
    document = pool(arrivals={"law": "recorded", "recording": log.key}, service={"law": "recorded"})
    timeouts = {
        config.retries.try_timeout_ms for config in list_single_configs(document, {log.key: log}, allow=["short_timeouts"]).values()
    } - {None}
    assert timeouts and min(timeouts) > 8000


def test_the_default_slo_leaves_room_for_a_slow_endpoint():
    count = 20_000
    work_ns = np.where(np.arange(count) % 50 == 0, 1400 * MS, 20 * MS)
    log = Recording("log", np.arange(count, dtype=np.int64) * 50 * MS, work_ns, duration_ns=work_ns)
    document = pool(arrivals={"law": "recorded", "recording": log.key}, service={"law": "recorded"})
    result = find(document, "none", inputs={log.key: log}).result
    assert result.passed and result.report.late_ms == 5000


@pytest.mark.parametrize(("failed_ms", "is_named"), [(301, True), (20, False)])
def test_logged_requests_that_the_own_timeout_cut_off_are_named_beside_the_headline(failed_ms, is_named):
    failures = np.arange(5000) % 100 == 0
    work_ns = np.where(failures, failed_ms * MS, 20 * MS)
    log = Recording("log", np.arange(5000, dtype=np.int64) * 50 * MS, work_ns, duration_ns=work_ns, status=np.where(failures, 504, 200))
    document = pool(arrivals={"law": "recorded", "recording": log.key}, service={"law": "recorded"}, retries={"try_timeout_ms": 300})
    caveat = find(document, "none", inputs={log.key: log}, locks=["timeouts", "servers"]).result.caveat
    assert caveat.startswith("Logged requests that failed at your timeout of 300 ms: 50.") == is_named


def test_faults_hit_a_server_with_traffic_although_retries_hide_every_crash():
    servers = [{"count": 1, "slots": 1, "backup": True}, {"count": 2, "slots": 2}, {"count": 2, "slots": 8}]
    document = pool(100, servers, retries={"retries": 2, "target": "untried"}, strategy={"name": "weighted_least_connections"})
    for first_seed in range(5):
        _plan, setup = set_up(document, objective={"below_ms": 200}, first_seed=first_seed)
        assert setup["details"]["pilot"]["victims"][0] in (3, 4)


def test_the_slowest_request_is_that_of_the_distribution():
    assert read_scale(set_up(pool())[1]).slowest_ms == pytest.approx(50 * np.log(1000), rel=0.1)


def test_the_advice_on_a_run_proposes_the_same_changes():
    config = pool(retries={"retries": 2, "connect_timeout_ms": 5000}, passive={"on": True}).options
    changes = [remedy.config for remedy in list_remedies(config, Scale())]
    advised = {suspect.key: suspect.config in changes for suspect in list_suspects(config)}
    keys = ("no_retries", "strategy", "connect_timeout", "no_passive_checks", "health_checks", "ejection", "retry_statuses")
    assert advised == dict.fromkeys(keys, True)
