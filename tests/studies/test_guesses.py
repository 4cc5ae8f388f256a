"""A guessed number decides neither a verdict nor a fix."""

from dataclasses import replace

import pytest

import distviz
from simulator.scenarios.traffic_facts import state_traffic
from simulator.studies.fix.search.course import search
from simulator.studies.fix.search.evidence import ORIGINAL, Evidence
from simulator.studies.fix.tasks import SETUP, Measured
from simulator.studies.fix.verdict.fixes import _summarise_harm
from simulator.studies.fix.verdict.table import Entry, Sheet
from simulator.studies.stress.balancer import timing
from simulator.studies.stress.balancer.cells import Runner
from simulator.studies.stress.exports.files import list_cells
from simulator.studies.stress.exports.page import as_html
from simulator.studies.stress.study import StressStudy
from simulator.studies.stress.verdict.guesses import find_missing_fact
from simulator.studies.stress.verdict.model import StressTest
from tests.importers.proxies.reading import import_pool
from tests.studies.computing import compute_all, plan_study
from tests.studies.stress_tables import compute, plan_details, pool

FLIP = {"fact": "workers", "value": 200, "share": 0.0}


def compute_own_row(document, *tests):
    study = plan_study(StressStudy, document, {"tests": list(tests), "seeds": 3, "fault_s": 30})
    del study.plan["details"]["rows"][1:]
    return study.conclude(compute_all(study))


def list_states(result):
    return [cell.state for cell in result.rows[0].cells]


def test_only_guessed_numbers_have_extremes():
    extremes = plan_details(state_traffic(import_pool("", ""), {"rate_per_s": 10}))["guesses"]["extremes"]
    assert [tuple(extreme.values()) for extreme in extremes] == [("service_ms", 5), ("service_ms", 200), ("workers", 2), ("workers", 200)]
    assert "guesses" not in plan_details(pool())


def test_the_missing_fact_is_the_one_on_which_most_tests_depend():
    rate = FLIP | {"fact": "rate_per_s"}
    missing = find_missing_fact({0: [rate, rate, FLIP], 2: [FLIP]}, [StressTest(key, key) for key in "abc"])
    assert (missing.key, missing.flag, missing.tests) == ("workers", "--workers", ("a", "c"))


@pytest.mark.slow
def test_two_servers_that_fail_over_pass_a_crash_over_the_whole_range():
    result = compute_own_row(import_pool("", ""), "none", "crash")
    assert (result.passed, result.missing_fact, result.slo.objective["below_ms"]) == (True, None, 1000)


@pytest.mark.slow
def test_a_test_that_depends_on_a_guess_neither_passes_nor_fails():
    result = compute_own_row(import_pool("", ""), "crash", "slow")
    assert (list_states(result), result.passed, result.report.severity) == (["pass", "undecided"], None, "undecided")
    assert (result.missing_fact.key, result.missing_fact.tests, result.rows[0].passes) == ("service_ms", ("slow",), "1 of 1")
    assert [cell["passed"] for cell in list_cells(result)] == [True, None]
    assert 'class="undecided"' in as_html(result)


@pytest.mark.slow
@pytest.mark.parametrize(("is_large", "is_stable", "screened"), [(False, True, {1, 2}), (True, True, {1}), (True, False, {1, 2, 3})])
def test_one_seed_screens_an_extreme_only_if_its_run_is_large_and_stable(is_large, is_stable, screened, monkeypatch):
    count, seen = Runner.count, set()

    def note_seeds(runner, scenario, seeds):
        seen.update(seeds)
        return [replace(run, is_stable=is_stable) for run in count(runner, scenario, seeds)]

    monkeypatch.setattr(Runner, "count", note_seeds)
    if is_large:
        monkeypatch.setattr(timing, "LARGE_RUN_REQUESTS", 100)
    result = compute_own_row(import_pool("", ""), "none")
    assert (seen, list_states(result)) == (screened, ["pass" if is_stable else "undecided"])


@pytest.mark.slow
def test_a_failure_over_the_whole_range_still_fails():
    result = compute_own_row(import_pool("", ""), "errors", "slow")
    assert (list_states(result), result.passed) == (["fail", "undecided"], False)


@pytest.mark.slow
@pytest.mark.parametrize(("service_ms", "state"), [(5, "pass"), (150, "fail")])
def test_stating_the_missing_fact_settles_it(service_ms, state):
    result = compute_own_row(state_traffic(import_pool("", ""), {"service_ms": service_ms, "rate_per_s": 13, "workers": 4}), "slow")
    assert list_states(result) == [state] and not any(item.is_guessed for item in result.inputs)


@pytest.mark.slow
def test_no_strategy_is_recommended_for_an_undecided_test():
    facts = {"rate_per_s": 120, "service_ms": 100, "workers": 4}
    assert compute(state_traffic(import_pool(*[""] * 10), facts), "none", "slow", fault_s=30).recommended
    assert not compute(import_pool(*[""] * 10), "none", "slow", fault_s=30).recommended


@pytest.mark.proof
def test_a_log_without_queueing_only_bounds_the_workers(tmp_path):
    path = tmp_path / "requests.csv"
    path.write_text("time,duration_ms\n" + "".join(f"{1_700_000_000 + row / 30:.3f},{80 + row * 7 % 41}\n" for row in range(3000)))

    def stress(**known):
        log = distviz.read_log(path, servers=3, strategy="round_robin", **known)
        return distviz.stress(log, ["none", "slow"], seeds=2, fault_s=30, jobs=1).result

    guessed = stress()
    assert (list_states(guessed), guessed.missing_fact.key) == (["pass", "undecided"], "workers")
    assert list_states(stress(workers=200)) == ["pass", "pass"]


def search_table(shares, flips=()):
    """A search with one remedy, two tests and one of them at an extreme. shares: before and after, by test."""
    tests = [{"key": "a", "role": "goal"}, {"key": "b", "role": "goal"}, {"key": "a@", "role": "range", "varies": 0, "extreme": FLIP}]
    menu = [{"key": "remedy", "setting": "remedy", "companions": [], "added": 0}]
    objective = {"percentile": 0.99, "below_ms": 1000.0, "failure_share": 0.01}
    results = {SETUP: {"menu": menu, "tests": tests, "objective": objective, "load": 0.3, "details": {}}}

    def measure(task, test):
        harmed = round(10_000 * shares[test][bool(task.candidate)])
        measured = Measured(counted=[10_000] * 2, harmed=[harmed] * 2, failed=0, passes=harmed <= 100, attempts=1, p99_ms=1)
        return measured | ({"flips": [FLIP]} if test in flips and task.candidate == ORIGINAL else {})

    while tasks := (outcome := search(results)).tasks:
        results |= {task: [measure(task, test) for test in task.tests] for task in tasks}
    return outcome.settings and outcome.settings.candidate, Evidence(results)


def test_a_fix_does_not_rest_on_an_undecided_test():
    shares = [(0.2, 0), (0, 0), (0, 0)]
    assert search_table(shares)[0] == ("remedy",)
    fix, evidence = search_table(shares, flips=[0])
    assert (fix, evidence.goals, evidence.checks) == (None, [1], [0])


def test_an_undecided_test_is_not_counted_as_a_further_check():
    fix, evidence = search_table([(0, 0), (0.2, 0), (0, 0)], flips=[0])
    summary = _summarise_harm(Sheet(evidence, None), Entry("settings", "A", fix, None, {}))
    assert evidence.checks == [0] and "none of 0 further" in str(summary)


def test_a_fix_must_not_harm_an_undecided_test_or_an_extreme():
    assert search_table([(0, 0), (0.2, 0), (0, 0)], flips=[0])[0] == ("remedy",)
    assert search_table([(0, 0.05), (0.2, 0), (0, 0)], flips=[0])[0] is None
    assert search_table([(0, 0), (0.2, 0), (0, 0.05)])[0] is None


@pytest.mark.slow
def test_a_search_leaves_the_same_test_undecided():
    result = distviz.fix(import_pool("", "").document(), ["crash", "slow"], seeds=3, fault_s=30, jobs=1).result
    assert (list_states(result), result.passed, result.is_solved, result.fixes) == (["pass", "undecided"], None, None, ())
    assert result.missing_fact.key == "service_ms"
