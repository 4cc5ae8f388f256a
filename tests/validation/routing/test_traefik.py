"""For generated configurations and requests, distviz chooses the route that the real Traefik takes, in the rule syntax of its release."""

from functools import partial

import pytest

from simulator.importers.proxies.traefik import routers
from tests.validation.rig.programs import find, version
from tests.validation.routing.harness import compare, observe
from tests.validation.routing.traefik_cases import generate, has_unevaluated

pytestmark = [pytest.mark.proof, pytest.mark.skipif(not find("traefik"), reason="traefik is not installed")]


@pytest.fixture(scope="module")
def generate_case():
    return partial(generate, f"v{version('traefik')[0]}")


@pytest.mark.parametrize("seed", range(8))
def test_the_chosen_route_is_the_real_one(seed, generate_case, tmp_path):
    observed = observe("traefik", generate_case, seed, tmp_path)
    result = compare(observed)
    assert result.wrong == []
    assert result.passed_share > 0.3
    assert has_unevaluated(observed.case) or result.undecided_share < 0.1  # equal priorities


def test_a_planted_bug_is_caught(generate_case, tmp_path, monkeypatch):
    observed = observe("traefik", generate_case, 0, tmp_path)
    monkeypatch.setattr(routers, "_find_priority", lambda router: -router.line)
    assert compare(observed).wrong != []
