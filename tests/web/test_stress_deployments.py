"""Manifests over REST."""

import pytest

from tests.importers.proxies.manifests import SLEEPING, behind_traefik, load
from tests.studies.edit.manifests import SAFE, SAMPLE
from tests.studies.stress_tables import list_inputs
from tests.web import stress
from tests.web.proxy_uploads import file
from tests.web.test_experiments import steps  # noqa: F401  an autouse fixture

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def test_stated_facts_decide_the_verdict_and_carry_over(visitor):
    body = {"document": load(*behind_traefik(SLEEPING)).document(), "tests": ["deploy"], "traffic": {"propagation_s": 20}}
    first = stress.compute(visitor, body)
    second = stress.compute(visitor, {"stress_test": first["id"], "tests": ["deploy"], "traffic": {"on_sigterm": "serve"}})["stress"]
    assert list_inputs(second) == {"propagation_s": (20, False), "startup_s": (5, True), "on_sigterm": ("serve", False)}
    assert [result["rollouts"]["own"]["is_safe"] for result in (first["stress"], second)] == [False, True]


def test_uploaded_manifests_are_tested_and_compared(visitor):
    scenario = visitor.post("/api/recordings/proxy-config/", {"file": file(SAMPLE.encode(), "shop.yaml")}).json()["key"]
    test = stress.compute(visitor, {"scenario": scenario, "tests": ["deploy"]})
    assert test["stress"]["rollouts"]["own"]["is_safe"] is False

    versions = {"proxy_config": file(SAMPLE.encode(), "shop.yaml"), "base": file(SAFE.encode(), "old.yaml")}
    compared = visitor.post("/api/recordings/proxy-config/stress-test/", versions | {"conditions": '{"tests": ["deploy"]}'})
    assert compared.json()["is_regression"]
