"""For generated Caddyfiles and requests, distviz chooses the route that the real Caddy takes."""

import pytest

from simulator.importers.proxies.caddy import rules
from tests.validation.routing.caddy_cases import generate, has_unevaluated
from tests.validation.routing.harness import compare, observe

pytestmark = pytest.mark.proof


@pytest.mark.parametrize("seed", range(24))
def test_the_chosen_route_is_the_real_one(seed, tmp_path):
    observed = observe("caddy", generate, seed, tmp_path)
    result = compare(observed)
    assert result.wrong == []
    assert result.passed_share > 0.4
    assert result.undecided_share < (0.7 if has_unevaluated(observed.case) else 0.06)


@pytest.mark.parametrize(
    ("name", "planted"),
    [
        ("is_more_specific", lambda first, second: False),
        ("sort_like_go", lambda items, is_less: items),
        ("_EXCLUSIVE", ()),
    ],
)
def test_a_planted_bug_is_caught(name, planted, tmp_path, monkeypatch):
    observed = observe("caddy", generate, 0, tmp_path)
    monkeypatch.setattr(rules, name, planted)
    assert compare(observed).wrong != []
