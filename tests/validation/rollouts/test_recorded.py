"""Sets the model against the stored rollouts. No real program has to be installed."""

import pytest

from tests.validation.rollouts import compare, report, store
from tests.validation.rollouts.cases import CASES
from tests.validation.rollouts.rig.cluster import is_disturbed


@pytest.mark.parametrize("name", CASES)
def test_a_case_was_measured_as_it_is_defined(name):
    measurement = store.load(CASES[name])
    assert measurement["fingerprint"] == CASES[name].fingerprint()
    assert len(measurement["runs"]) >= 3
    for run in measurement["runs"]:
        assert not is_disturbed(run)
        assert run["dropped"] == sum(count for *_, count in run["failures"])


@pytest.mark.parametrize(
    ("real", "simulated", "matches"),
    [((100, 100), 119, True), ((100, 100), 79, False), ((50, 150), 149, True), ((0, 0), 0, True), ((0, 0), 0.05, False)],
)
def test_a_count_matches_within_a_fifth_or_the_spread(real, simulated, matches):
    assert compare.Drops(real, simulated).matches == matches


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "planted_bug"),
    [
        ("rollout-traefik-short-prestop", "deployment.endpoints.throttle_s=0"),
        ("rollout-traefik-grace-cuts-prestop", "deployment.rollout.grace_s=30"),
        ("rollout-service-keep-alive", "balancers.kind.keep_alive_s=0"),
    ],
)
def test_the_real_count_is_matched_but_not_with_a_planted_bug(name, planted_bug):
    assert compare.count_drops(CASES[name], seeds=5).matches
    assert not compare.count_drops(CASES[name], [planted_bug], seeds=5).matches


@pytest.mark.slow
def test_a_planted_bug_that_calls_a_dropping_rollout_safe_is_caught():
    case = CASES["rollout-traefik-grace-cuts-prestop"]
    drops = compare.Drops(compare.load_real(case), 0)
    assert not report.Result(case, drops, compare.judge(case)).is_falsely_safe
    assert report.Result(case, drops, compare.judge(case, ["deployment.rollout.grace_s=30"])).is_falsely_safe


@pytest.mark.proof
@pytest.mark.soak_except("rollout-service-advice", "rollout-traefik-no-prestop")
@pytest.mark.parametrize("name", CASES)
def test_no_rollout_that_is_called_safe_drops_a_request_and_the_published_row_is_current(name):
    result = report.evaluate(CASES[name])
    assert not result.is_falsely_safe
    published = report.PAGE.read_text(encoding="utf-8").splitlines()
    assert report.format_result(result) in published, "Results have changed. Run: python -m tests.validation.rollouts publish"
