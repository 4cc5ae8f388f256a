"""The routes that distviz chooses are those of a real NGINX."""

from functools import partial

import pytest

from simulator.importers.proxies.nginx import routing, scopes, servers
from tests.validation.routing.harness import compare, observe
from tests.validation.routing.nginx_cases import generate

pytestmark = pytest.mark.proof


@pytest.mark.parametrize("seed", range(20))
def test_host_path_and_method_decide_the_route(seed, tmp_path):
    result = compare(observe("nginx", generate, seed, tmp_path))
    assert result.wrong[:3] == []
    assert result.undecided_share < 0.05  # whether a folder has an index file
    assert result.passed_share > 0.2


@pytest.mark.parametrize("seed", range(100, 110))
def test_an_undecided_choice_contains_the_real_route(seed, tmp_path):
    result = compare(observe("nginx", partial(generate, is_open=True), seed, tmp_path))
    assert result.wrong[:3] == []
    assert 0 < result.undecided_share < 0.6


@pytest.mark.parametrize(
    ("module", "name", "bug"),
    [
        (routing, "normalize_path", lambda path, _merges: path),
        (servers, "list_name_keys", lambda host: [host]),
        (scopes, "_descend", lambda outer, _path, _doubts: [outer]),
    ],
)
def test_a_planted_bug_is_caught(module, name, bug, tmp_path, monkeypatch):
    observed = observe("nginx", generate, 0, tmp_path)
    monkeypatch.setattr(module, name, bug)
    assert compare(observed).wrong
