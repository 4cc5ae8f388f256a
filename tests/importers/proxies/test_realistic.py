"""Common configurations whose meaning is easy to miss. The expected values come from the products' manuals and sources."""

import time

import pytest

from simulator.importers import proxies
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.reading import applied, option, read

POOL = "upstream pool { server 192.0.2.1:80; server 192.0.2.2:80; }\n"
SOCKETS = "location /ws { proxy_pass http://pool; proxy_read_timeout 1h; }\n"
PASS = "{ proxy_pass http://pool; proxy_read_timeout 5s; }"
BACKEND = "backend pool\n  server a 192.0.2.1:80\n"
CLUSTER = "clusters:\n- name: pool\n  lb_policy: ROUND_ROBIN\n  %s\n"
LIMITS = CLUSTER % "circuit_breakers: {thresholds: [{%s}]}"
TCP_PROXY = "filters: [{name: envoy.filters.network.tcp_proxy, typed_config: {cluster: pool}}]\n"

CASES = {
    "default worker_connections": ("events {} http {" + POOL + "}", {"breakers.max_requests": 256}),
    "site file without events": (POOL, {"breakers.max_requests": None}),
    "upstream names ignore case": (POOL.replace("pool", "Pool") + f"location / {PASS}", {"retries.try_timeout_ms": 5000}),
    "root with a modifier": (POOL + SOCKETS + f"location ^~ / {PASS}", {"retries.try_timeout_ms": 5000}),
    "fallback of try_files": (
        POOL + SOCKETS + f"location / {{ try_files $uri @app; }} location @app {PASS}",
        {"retries.try_timeout_ms": 5000},
    ),
    "file included in stream": (
        POOL + "server { listen 3306; proxy_pass pool; }",
        {"retries.retry_on": ["refused"], "retries.try_timeout_ms": 600_000},
    ),
    "backend from a map": (
        "frontend web\n  maxconn 300\n  use_backend %[req.hdr(host),map(hosts.map)]\n" + BACKEND,
        {"queue.max_in_flight": 300},
    ),
    "equal limits queue": (
        LIMITS % "max_connections: 100, max_requests: 100, max_pending_requests: 500",
        {"queue.on": True, "queue.max_in_flight": 100, "queue.limit": 500},
    ),
    "TCP proxy refuses": (TCP_PROXY + LIMITS % "max_connections: 100", {"queue.on": False, "breakers.max_requests": 100}),
    "TCP proxy has no requests": (TCP_PROXY + LIMITS % "max_connections: 5000, max_requests: 9", {"breakers.max_requests": 5000}),
    "threshold of 0 is off": (
        CLUSTER % "outlier_detection: {consecutive_5xx: 0, consecutive_gateway_failure: 3, enforcing_consecutive_gateway_failure: 100}",
        {"outliers.consecutive": 3},
    ),
}


@pytest.mark.parametrize(("text", "expected"), CASES.values(), ids=CASES)
def test_configuration_sets_options(text, expected):
    document = applied(text)
    assert {path: option(document, path) for path in expected} == expected


def test_features_that_are_off_cause_no_warning():
    text = "events {} http { proxy_cache pages;" + POOL + "location / { proxy_pass http://pool; %s } }"
    assert read(text % "proxy_cache off; mirror off;").warnings == []
    assert len(read(text % "mirror /a; mirror /b;").warnings) >= 2


def test_limit_of_a_tcp_proxy_is_written_as_max_connections():
    document = applied(TCP_PROXY + LIMITS % "max_connections: 100")
    changes = proxies.lines_to_change(document, document.config | {"breakers": document.config["breakers"] | {"max_requests": 40}})
    assert "max_connections: 40" in changes.document(str)["text"]


@pytest.mark.parametrize("line", ["server b 192.0.2.2:80", "server-template b hunter2 192.0.2.2:80"])
def test_server_in_defaults_is_an_error(line):
    with pytest.raises(Mistake, match="Line 2: a server must be in a backend"):
        read(f"defaults\n  {line}\n{BACKEND}")


def test_long_address_takes_linear_time():
    started = time.process_time()
    read("upstream pool { server " + ":1" * 100_000 + "]; }")
    assert time.process_time() - started < 5  # quadratic: over a minute
