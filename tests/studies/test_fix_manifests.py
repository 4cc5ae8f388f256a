"""The search for a fix in Kubernetes manifests."""

import pytest

from simulator.importers.proxies.patching.patch import follow_scenario
from simulator.studies.fix.exports.patch import write_patch
from simulator.studies.fix.search.evidence import ORIGINAL, Evidence
from simulator.studies.fix.search.harm import find_harm
from simulator.studies.fix.search.loss import measure_benefit
from simulator.studies.fix.tasks import SETUP, Task
from tests.importers.proxies.manifest_patching import PROBE, import_manifests, write_ingress, write_manifests
from tests.importers.proxies.patching import run_patch
from tests.studies.fix_searches import find, set_up

pytestmark = pytest.mark.slow


def collect_evidence(dropped_before, dropped_after):
    """One strict test with a million requests."""
    setup = {"menu": [], "tests": [{"key": "deploy", "role": "goal", "is_strict": True}], "objective": {"below_ms": 1000}, "load": 0.5}
    results = {SETUP: setup}
    for candidate, dropped in ((ORIGINAL, dropped_before), (("change",), dropped_after)):
        measured = {"counted": [10**6], "harmed": [dropped], "failed": dropped, "passes": not dropped, "attempts": 1, "p99_ms": 1}
        results[Task("search", candidate, (0,))] = [measured]
    return Evidence(results)


def test_a_single_dropped_request_is_harm_and_its_end_a_gain():
    assert find_harm(collect_evidence(0, 1), "search", ("change",), 0).kind == "verdict"
    assert find_harm(collect_evidence(1, 1), "search", ("change",), 0) is None
    assert measure_benefit(collect_evidence(1, 0), "search", ("change",)) > 2


def test_a_withheld_remedy_is_not_on_the_menu():
    document, _setup = import_manifests(write_manifests("strategy: {type: Recreate}"))
    _plan, setup = set_up(document)
    assert [item["key"] for item in setup["menu"] if not item["added"]] == ["pre_stop", "readiness_probe"]
    assert "Recreate" in str(setup["details"]["withheld"])


def test_the_checks_of_a_large_deployment_are_for_the_pods_that_are_simulated():
    def list_checks(replicas):
        document, _setup = import_manifests(write_manifests(replicas=replicas))
        return {test["key"]: test["params"] for test in set_up(document)[1]["details"]["tests"]}

    small, large = list_checks(8), list_checks(80)
    assert [large[key] for key in ("several_down", "streams")] == [small[key] for key in ("several_down", "streams")]
    assert large["broken_url"]["rate"] <= 2 * small["broken_url"]["rate"]


@pytest.mark.soak
def test_a_large_deployment_gets_a_fix():
    document, _setup = import_manifests(write_manifests(container=PROBE, replicas=30, rest=write_ingress("traefik")))
    (fix,) = find(document, "deploy", seeds=2, locks=["servers"]).result.fixes
    assert [change.key for change in fix.changes] == ["pre_stop"]


def test_changes_that_only_work_together_make_a_rollout_safe(tmp_path):
    text = write_manifests("strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 100%}}", replicas=2, rest=write_ingress("traefik"))
    document, setup = import_manifests(text)
    search = find(document, "deploy", seeds=2, locks=["servers"])
    (fix,) = search.result.fixes
    own, fixed = (row.cells[0] for row in search.result.rows[:2])
    assert {change.key for change in fix.changes} == {"pre_stop", "readiness_probe", "no_unavailable"}
    assert (own.dropped > 0, own.state, fixed.dropped, fixed.state) == (True, "fail", 0, "pass")
    assert all("propagate within" in sentence for sentence in (search.result.headline, fix.safety))

    (tmp_path / "shop.yaml").write_text(text)
    run_patch(write_patch(document, fix, setup, "shop.yaml").content, tmp_path, ("git", "apply"))
    patched, patched_setup = import_manifests((tmp_path / "shop.yaml").read_text())
    assert patched.config["deployment"] == fix.config["deployment"]
    follow_scenario(patched_setup, search.fixed())  # a saved scenario describes the patched file
