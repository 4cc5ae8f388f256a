"""The stage of a rollout: pods come and go in fixed places, and requests are seen failing at those that have exited."""

# ruff: noqa: F811  (the imported fixtures)

import pytest
from playwright.sync_api import expect

from simulator.scenarios.document import parse
from simulator.systems.load_balancer.actions import ACTIONS, explain_misfit
from tests.front.balancer_form import load_balancer
from tests.front.balancer_requests import document, requests_of
from tests.front.fake_cluster import FakeCluster
from tests.front.fan_probe import SIZES, probe  # noqa: F401 (a fixture)
from tests.front.pod_runs import S, rollout
from tests.front.setup_form import STARTED, submitted
from tests.front.status_line import lines, load, recorded
from tests.front.test_setup import form, shown  # noqa: F401 (a fixture)

pytestmark = pytest.mark.proof

LIST_ACTIONS = """async ([actions, config]) => {
    const { listActions } = await import("/static/distviz/systems/load_balancer/offers.js");
    return listActions({ actions }, [config]).map(({ kind }) => kind);
}"""


def open_stage(page, site, scenario, at_s):
    page.set_viewport_size({"width": 1440, "height": 900})
    page.emulate_media(reduced_motion="reduce")
    runs = FakeCluster(scenario)
    runs.open(page, site, t_ns=round(at_s * S))
    runs.wait_until_loaded(page)
    return runs


def test_requests_fail_at_a_pod_that_has_exited_until_it_leaves(probe):
    call, _payloads = probe(rollout(seconds=20))
    before, ghost, after = (call("draw", at_s * S, 1076, 470) for at_s in (4, 7, 9.5))
    assert (before["failedAt"], ghost["failedAt"]) == ([], ["server-5"])
    assert "pod-5" in ghost["texts"] and any(text.startswith("exited") for text in ghost["texts"])
    assert "pod-5" not in after["texts"]
    assert not any("server" in text or "crash" in text for text in ghost["texts"])
    assert call("draw", 4 * S, 1076, 470)["texts"] == before["texts"]


def test_no_request_fails_at_a_pod_whose_hook_outlasts_the_propagation(probe):
    call, _payloads = probe(rollout(pre_stop_s=5, seconds=20))
    drawn = call("draw", 7 * S, 1076, 470)
    assert drawn["failedAt"] == [] and any(text.startswith("terminating") for text in drawn["texts"])


@pytest.mark.soak_except("6")
@pytest.mark.parametrize("replicas", [1, 6, 50])
def test_pods_keep_their_places_through_two_rollouts_and_are_legible(probe, replicas):
    call, _payloads = probe(rollout(replicas, deploys_s=(2, 20), seconds=40))
    for width, height in SIZES:
        drawings = [call("draw", round(at_s * S), width, height) for at_s in (1, 8.5, 13, 26.5, 39)]
        assert [fault for drawn in drawings for fault in drawn["faults"]] == []
        racks = [drawn["layout"]["servers"] for drawn in drawings]
        assert len({(rack["count"], rack["pitch"], rack["y"]) for rack in racks}) == 1
        assert racks[0]["count"] <= 2 * replicas < len(racks[-1]["places"])
        assert all(rack["places"] == racks[-1]["places"][: len(rack["places"])] for rack in racks)


def test_the_status_line_counts_the_requests_that_the_pod_has_dropped(page, site):
    load(page, site, run := recorded(rollout(seconds=20)))
    dropped = sum(request["outcome"] > 1 and request["sent_ns"] + request["done"] <= 8 * S for request in requests_of(run.payloads))
    (line,) = lines(page, [8 * S])
    assert line["tone"] == "failed" and f"pod-5 has exited, but is still in rotation ({dropped} dropped)" in line["words"]


def test_the_status_line_follows_a_safe_rollout(page, site):
    load(page, site, recorded(rollout(pre_stop_s=5, seconds=20)))
    (line,) = lines(page, [12 * S])
    assert line["tone"] == "ok" and "Rollout: 3 of 6" in line["words"]


def test_a_button_deploys_and_a_key_scales(page, site):
    runs = open_stage(page, site, rollout(deploys_s=(), seconds=3), 1)
    page.get_by_role("group", name="Tools").get_by_role("button", name="Deploy").click()
    expect(page.locator(".branch-chip")).to_contain_text("Deploy")
    page.keyboard.press("a")
    page.get_by_label("Change in replicas").fill("2")
    page.get_by_role("button", name="Apply").click()
    assert [(action["kind"], action["params"]) for action in runs.acts(2)] == [("deploy", {}), ("scale", {"change": 2})]


def test_a_run_without_a_deployment_offers_nothing_for_pods(page, site):
    open_stage(page, site, document(2, 30, 20, [{"count": 3}]), 1)
    page.keyboard.press("b")
    expect(page.get_by_role("menuitem", name="Add a server")).to_be_visible()
    for text in ("Deploy", "Scale", "terminating"):
        expect(page.get_by_text(text)).to_have_count(0)


@pytest.mark.parametrize("has_pods", [False, True])
def test_the_stage_offers_the_actions_that_the_model_accepts(page, site, has_pods):
    page.goto(f"{site}/tests/front/charts/blank.html")
    offered = page.evaluate(
        LIST_ACTIONS, [[{"kind": spec.kind} for spec in ACTIONS], {"deployment": {"on_sigterm": "finish"} if has_pods else None}]
    )
    targets = {spec.kind: "balancer-0" if spec.suits("balancer") else "" for spec in ACTIONS}
    assert offered == [kind for kind, target in targets.items() if not explain_misfit(kind, target, has_pods)]


def test_the_form_edits_a_deployment(shown):
    page, asked = form(shown, STARTED, document=parse(rollout()).document(), system=load_balancer())
    expect(page.get_by_role("group", name="Liveness probe").get_by_label("Period", exact=True)).to_have_count(0)
    page.get_by_role("checkbox", name="Readiness probe").uncheck()
    page.get_by_role("checkbox", name="Liveness probe").check()
    page.get_by_role("group", name="Liveness probe").get_by_label("Period", exact=True).fill("7")
    deployment = submitted(page, asked).deployment
    assert (deployment.readiness_probe, deployment.liveness_probe.period_s, deployment.autoscaling) == (None, 7, None)


def test_the_form_of_other_scenarios_has_nothing_for_pods(shown):
    page, _asked = form(shown, system=load_balancer())
    page.get_by_role("button", name="Add an action").click()
    expect(page.get_by_role("option", name="Crash")).to_be_attached()
    expect(page.get_by_text("Deploy")).to_have_count(0)
