"""Proxy configurations, and the changes of options to make in each."""

from simulator.scenarios.document import merged, parse
from tests.importers.proxies.reading import SAMPLES, scenario

DIRECT = (
    SAMPLES["nginx"].partition("    upstream")[0]
    + """    server {
        listen 127.0.0.1:18080;
        location / { proxy_pass http://198.51.100.1:8000/app/; }
    }
}
"""
)
PLAIN = """defaults
    mode http
    timeout connect 5s
    timeout client 1m
    timeout server 1m
listen shop
    bind 127.0.0.1:18080
    server a 198.51.100.1:80
    server b 198.51.100.2:80
"""
FILES = SAMPLES | {"direct": DIRECT, "plain": PLAIN}
CLIENTS = scenario(sources={"population": 100})


def group(index, **values):
    return lambda config: {"servers": [old | values if position == index else old for position, old in enumerate(config["servers"])]}


def strategy(name, **values):
    return {"strategy": {"name": name, **values}}


SERVERS = [group(1, count=1), group(1, count=5), group(0, count=2), group(1, weight=7), group(1, disabled=True)]
CONNECT = {"connect_timeout_ms": 100, "wait_ms": 100}
WISHES = {
    "nginx": [
        *SERVERS,
        strategy("smooth_weighted_round_robin"),
        strategy("power_of_two"),
        strategy("power_of_two", choices=1),
        strategy("nginx_hash", method="ip"),
        strategy("nginx_hash", method="modulo"),
        group(1, max_connections=None),
        group(0, max_connections=4),
        group(1, backup=True),
        group(2, disabled=False),
        {"passive": {"max_fails": 5}},
        {"retries": {"retries": 1, "try_timeout_ms": 1500, "within_ms": 4000, "retry_on": ["timeout"], "statuses": []}},
        {"balancers": {"count": 1}, "rate_limit": {"rate_per_s": 2.5, "burst": 5}},
        {"rate_limit": {"rate_per_s": None, "burst": 100}},
    ],
    "direct": [
        {"rate_limit": {"rate_per_s": 50}},
        {"retries": {"try_timeout_ms": 2000}},
    ],
    "haproxy": [
        *SERVERS,
        strategy("haproxy_round_robin"),
        strategy("haproxy_random", draws=3),
        strategy("haproxy_hash", consistent=True),
        strategy("first", maxconn=1_000_000),
        group(1, max_connections=None),
        group(2, backup=False, unchecked=False),
        {"first_backup_only": False},
        {"retries": {"retries": 5, "target": "redispatch", "retry_on": ["timeout"], "statuses": [], "try_timeout_ms": None} | CONNECT},
        {"health": {"interval_ms": 500, "timeout_ms": 200, "rise": 4, "connect_only": True}},
        {"queue": {"timeout_ms": 2000, "max_in_flight": 900}},
        strategy("haproxy_round_robin", static=True),
    ],
    "plain": [
        group(0, count=4, max_connections=1),
        strategy("sticky_cookie", first="least_connections"),
        {"queue": {"max_in_flight": 50}},
        {"health": {"on": True, "interval_ms": 1000, "timeout_ms": 1000, "connect_only": False, "path": "/up"}},
        {"retries": {"target": "redispatch", "redispatch_every": 1}},
    ],
    "envoy": [
        *SERVERS,
        strategy("smooth_weighted_round_robin"),
        strategy("random"),
        strategy("maglev"),
        strategy("least_request", choice_count=5),
        {"timeout_ms": 700, "breakers": {"max_requests": 10}, "panic_share": 0.25},
        {"retries": {"retries": 4, "target": "untried", "retry_on": ["timeout", "crashed", "refused"], "statuses": [], "backoff_ms": 100}},
        {"health": {"interval_ms": 1500}, "outliers": {"consecutive": 9}},
    ],
}


def wanted_by(document, wish):
    config = merged(document.config, wish(document.config) if callable(wish) else wish)
    return parse(document.document() | {"config": config, "compare": None})
