"""The backtracking of NGINX's regular expressions is bounded for a whole log, and what it leaves open is reported."""

from io import BytesIO

import pytest

from simulator.importers import proxies
from simulator.importers.proxies import backtracking
from simulator.importers.proxies.log_routing import LogRouting
from simulator.scenarios.recordings.placement import Trail

POOLS = "upstream a { server 10.0.0.1:80; } upstream b { server 10.0.0.2:80; }"


def place_requests(rules, targets):
    """The pools that each request may have gone to, and whether a rule is reported as not evaluated."""
    text = f"{POOLS} server {{ {rules} location / {{ proxy_pass http://a; }} }}"
    routing = LogRouting("nginx", proxies.read(BytesIO(text.encode()), "nginx.conf").configuration)
    trails = [Trail(routing.number_choice("", target, "GET"), "", "") for target in targets]
    return [("".join(placed[0]), bool(placed[2])) for placed in routing.place(trails, "ab")]


@pytest.fixture(autouse=True)
def small_budget(monkeypatch):
    monkeypatch.setattr(backtracking, "MAX_LOG_STEPS", 2 * backtracking.MAX_MATCH_STEPS)


def test_expensive_matches_are_left_open_once_the_budget_is_spent():
    rules = 'location ~ "^/(?!x)(.*)(.*)(.*)z$" { proxy_pass http://b; }'
    targets = [*(f"/{'a' * 150}{number:02}z" for number in range(30)), "/az", "/ab"]
    placed = place_requests(rules, targets)
    assert placed[0] == ("b", False) and set(placed[3:30]) == {("ab", True)}
    assert placed[30:] == [("b", False), ("a", False)]
    assert place_requests(rules, targets) == placed


def test_an_ordinary_rewrite_never_spends_it():
    rules = "rewrite ^/(.*)/(.*)/(.*)$ /$3; location /to-b { proxy_pass http://b; }"
    targets = [f"/shop/{'a' * 80}{number}/to-b" for number in range(100)]
    assert set(place_requests(rules, targets)) == {("b", False)}
