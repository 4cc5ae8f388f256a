"""Edits of Kubernetes manifests: the verdict on their rollouts, the responsible fields, migrations, and the editor's requests."""

import json
from functools import cache

import pytest

from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.cells import Drops, Outcome
from simulator.studies.edit.changes import compare_outcomes
from simulator.studies.edit.editor.scheduler import describe_error
from simulator.studies.edit.editor.session import Session
from simulator.studies.edit.exports.markdown import as_markdown
from simulator.studies.edit.exports.sarif import as_sarif
from simulator.studies.edit.verdict.result import describe_comparison
from tests.studies.edit.comparing import SHOP, find_cell, read_base, run_comparison
from tests.studies.edit.manifests import HOOK, INGRESS, READINESS, ROUTE, SAFE, SAMPLE, add_to_spec

pytestmark = pytest.mark.slow

TESTS = {"seeds": 2, "tests": [{"key": "deploy"}, {"key": "scale_in"}]}
LIVENESS = "          livenessProbe:\n            httpGet: {path: /healthz, port: 8000}\n            periodSeconds: 10\n"
PROBED = SAFE.replace(HOOK, LIVENESS + HOOK)
SCRIPTED = SAFE.replace(HOOK, "          lifecycle:\n            preStop:\n              exec: {command: [sleep, '15']}\n")
CART = "---\n" + SAFE.replace("shop", "cart")


@cache
def open_base(text):
    return read_base(text, **TESTS)


def compare(base, edited):
    return describe_comparison(run_comparison(open_base(base), edited))


def ask(session, kind, **body):
    return json.loads(json.dumps([reply for reply in session.answer(kind, body) if reply]))


@pytest.mark.parametrize(
    ("base", "edited", "line", "field"),
    [
        (SAFE, SAFE.replace(HOOK, ""), "preStop:", "preStop"),
        (SCRIPTED, SCRIPTED.replace("Seconds: 30", "Seconds: 5"), "terminationGracePeriodSeconds: 5", "terminationGracePeriodSeconds"),
        (SAFE, SAFE.replace(READINESS, ""), "readinessProbe:", "readinessProbe"),
        (PROBED, PROBED.replace(READINESS, ""), "readinessProbe:", "readinessProbe"),
        (SAFE, add_to_spec(SAFE, "  strategy:\n    type: Recreate"), "type: Recreate", "Recreate"),
        (SAFE, add_to_spec(SAFE, "  strategy:\n    rollingUpdate:\n      maxUnavailable: 100%"), "maxUnavailable: 100%", "maxUnavailable"),
        (PROBED, PROBED.replace("periodSeconds: 10", "periodSeconds: 1"), "periodSeconds: 1", "livenessProbe"),
    ],
    ids=["hook", "grace", "readiness", "one of two probes", "recreate", "unavailable", "liveness"],
)
def test_a_harmful_field_is_named_and_blamed_without_the_new_image(base, edited, line, field):
    result = compare(base, edited.replace("1.4.2", "1.5.0"))
    finding = result.findings[0]
    assert (result.is_regression, finding.test, find_cell(result, "deploy").state) == (True, "deploy", "fail")
    assert line in [place.text for place in finding.lines] and len(finding.lines) <= 4
    assert field in finding.cause and "0 dropped" in finding.evidence
    assert [place.text for part in result.unsimulated for place in part.lines] == ["image: example/shop:1.5.0"]


def test_a_safe_rollout_is_an_improvement_with_its_bounds_in_every_export():
    result = compare(SAMPLE, SAFE)
    cell, (rollout,) = find_cell(result, "deploy"), result.deployments
    assert (result.is_regression, cell.change, cell.dropped) == (False, "better", 0) and cell.dropped_before > 100
    assert "within 13 s" in rollout  # the sleep, less Traefik's throttle of 2 s
    for text in (as_markdown(result), as_sarif(result, {"main.conf": "main.conf"})):
        assert "within 13 s" in text and "up to 10 s" in text


def test_more_drops_are_worse():
    assert find_cell(compare(SAMPLE, SAFE.replace(HOOK, "")), "deploy").change == "worse"


@pytest.mark.parametrize(
    ("before", "after", "direction"),
    [
        ((0, 0), (0.01, 0), "worse"),
        ((0.01, 0), (0, 0), "better"),
        ((100, 0), (112, 0), None),
        ((2, 0), (3, 0), None),
        ((100, 0), (150, 0), "worse"),
        ((100, 0), (0, 1), "worse"),
        ((0, 1), (5, 0), "worse"),
        ((0, 1), (0, 0), "better"),
        ((0, 0), (0, 0, 7), "worse"),
        ((0, 0, 7), (0, 0), "better"),
    ],
)
def test_the_first_drop_and_a_stall_always_count_and_other_differences_must_exceed_the_noise(before, after, direction):
    def build_outcome(count, stalled, refused=0):
        pods = {"stalled": stalled, "failed_attempts": {"stopped": refused} if refused else {}}
        return Outcome(None, None, Drops(count, 0.5, {"pods": pods}))

    base, edited = build_outcome(*before), build_outcome(*after)
    change = compare_outcomes(base, edited, None, is_usual=False)
    assert (change and change.direction) == direction


def test_a_new_image_changes_nothing_and_a_secret_is_not_quoted():
    secret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: shop}\ndata:\n  password: "
    result = compare(f"{SAFE}{secret}b2xk\n", f"{SAFE.replace('1.4.2', '1.5.0')}{secret}bmV3\n")
    assert (result.is_regression, result.findings, len(result.changed)) == (False, (), 2)
    assert "nothing that is simulated" in result.headline and "bmV3" not in json.dumps(result.document())


def test_one_replica_cannot_scale_in_and_carries_all_traffic():
    base = read_base(SAFE, seeds=2, tests=[{"key": key} for key in ("scale_in", "crash")])
    result = describe_comparison(run_comparison(base, SAFE.replace("replicas: 3", "replicas: 1")))
    assert (find_cell(result, "scale_in").state, find_cell(result, "crash").change) == ("none", "worse")
    assert [place.text for place in result.findings[0].lines] == ["replicas: 1"]


@pytest.mark.soak_except("traefik", "alb")
@pytest.mark.parametrize(
    ("route", "name"),
    [
        (ROUTE, "Traefik"),
        (ROUTE.replace("traefik-gateway", "envoy"), "Envoy Gateway"),
        (INGRESS.replace("ClassName: nginx", "ClassName: alb"), "ALB"),
    ],
    ids=["traefik", "envoy", "alb"],
)
def test_a_migration_loses_the_retries_of_ingress_nginx(route, name):
    comparison = run_comparison(open_base(SAMPLE.replace(ROUTE, INGRESS)), SAMPLE.replace(ROUTE, route))
    result, (base, edited) = (
        describe_comparison(comparison),
        (next(iter(each.pools.values())) for each in (comparison.base, comparison.edited)),
    )
    assert base.config.arrivals == edited.config.arrivals and base.config.retries.retries > edited.config.retries.retries == 0
    assert find_cell(result, "deploy").change == "worse" and result.findings[0].lines
    assert "ingress-nginx" in result.deployments[0] and name in result.deployments[0]
    assert any(name in warning for warning in result.warnings) == edited.document.proxy.reports("unvalidated")


def test_manifests_are_not_compared_with_a_proxys_file():
    with pytest.raises(Mistake, match="manifests"):
        run_comparison(open_base(SAFE), SHOP)


@pytest.mark.parametrize(
    ("edited", "cause"),
    [
        (SAFE.replace("Seconds: 30", "Seconds: 5"), r"Line \d+: .*terminationGracePeriodSeconds"),
        (SAFE.replace("selector: {app: shop}", "selector: {app: shops}") + CART, "selector"),
        (SAFE.replace("{app: shop}", "{app: shop, version: v2}"), "selects none"),
        (SAFE.replace("8000", "9000"), "targetPort"),
    ],
    ids=["sleep", "selector", "new labels", "new port"],
)
def test_an_edit_that_cannot_work_is_refused(edited, cause):
    with pytest.raises(Mistake, match=cause):
        run_comparison(open_base(SAFE), edited)


NAMED = SAFE.replace("- containerPort: 8000", "- {name: web, containerPort: 8000}")
BY_NAME = NAMED.replace("targetPort: 8000", "targetPort: web")
LABELLED = SAFE.replace("      labels: {app: shop}", "      labels: {app: shop, tier: web}")


@pytest.mark.parametrize(
    ("base", "edited"),
    [
        (SAFE, LABELLED),
        (LABELLED, LABELLED.replace("selector: {app: shop}", "selector: {tier: web}")),
        (NAMED, BY_NAME),
        (BY_NAME, BY_NAME.replace("8000", "9000")),
    ],
    ids=["labels first", "then the selector", "the port's name", "then its number"],
)
def test_a_service_that_still_reaches_the_running_pods_may_change(base, edited):
    assert compare(base, edited).is_regression is False


def test_stated_facts_apply_to_both_versions():
    base = read_base(SAFE, **TESTS, traffic={"propagation_s": 2})
    result = describe_comparison(run_comparison(base, SAMPLE))
    assert not result.is_regression and [each.is_assumed for each in result.application.inputs] == [False, True, True]


def test_the_playback_shows_requests_failing_at_stopped_pods():
    session = Session()
    session.comparison = run_comparison(open_base(SAMPLE), SAFE.replace("seconds: 15", "seconds: 60").replace("Seconds: 30", "Seconds: 90"))
    pair = session.comparison.tests[0]
    ((reply,),) = [ask(session, "play", pool=pair.pool, test="deploy")]
    original, edited = reply["playback"]["lanes"]
    *others, stopped = (sum(row["failed"]) for row in original["rows"])
    assert stopped == sum(original["harmed"]) > 0 and not any(others) and not sum(edited["harmed"])
    assert sum(original["timely"]) + stopped == sum(edited["timely"])
    assert all(lane["rows"][1]["faulty"][0] == lane["rows"][1]["faulty"][-1] == 3 for lane in (original, edited))


def test_several_files_get_their_errors_notes_and_remedies_at_their_own_lines():
    deployment, service, route = SAMPLE.replace(SAMPLE[SAMPLE.index("          lifecycle:") : SAMPLE.index("---")], "").split("---\n")
    files, session = {"route.yaml": route, "service.yaml": service, "shop.yaml": deployment}, Session()
    ask(session, "open", files=files, conditions={"tests": ["deploy"], "seeds": 2})
    broken = {"files": files | {"shop.yaml": deployment.replace("replicas: 3", "replicas: 3: 4")}}
    with pytest.raises(Mistake) as caught:
        ask(session, "edit", **broken)
    error = describe_error(caught.value, broken)
    assert (error["file"], error["line"]) == ("shop.yaml", 6)
    (pending,) = ask(session, "edit", files=files)[-1]["notes"]
    note = ask(session, "note", pool=pending["pool"], test=pending["test"])[-1]["note"]
    assert note["file"] == "shop.yaml" and list(note["remedy"]["files"]) == ["shop.yaml"]
    assert find_cell(describe_comparison(run_comparison(session.baseline, files | note["remedy"]["files"])), "deploy").state == "pass"


def test_a_fault_of_a_large_deployment_plays_on_its_simulated_pods():
    session = Session()
    session.comparison = run_comparison(read_base(SAFE, seeds=2, tests=["hang"]), SAFE.replace("replicas: 3", "replicas: 40"))
    (reply,) = ask(session, "play", pool=session.comparison.tests[0].pool, test="hang")
    assert [sum(row["servers"] for row in lane["rows"] if row) for lane in reply["playback"]["lanes"]] == [3, 8]
