"""What each proxy does about errors, unreachable servers, POSTs and old cookies. Expected values: the products' manuals and sources."""

import pytest

from tests.importers.proxies.failure_samples import SESSION, caddy, envoy, haproxy, nginx, traefik
from tests.importers.proxies.reading import applied, option, read, scenario

pytestmark = pytest.mark.slow

CLIENTS = scenario(sources={"population": 100})
ALL = [500, 501, 502, 503, 504]
CONNECT, STATUSES, RETRY_ON = "retries.connect_timeout_ms", "retries.statuses", "retries.retry_on"
SPARES_POSTS, AGE = "retries.idempotent_only", "sessions.max_age_s"
L7 = "retry-on all-retryable-errors\n  http-request disable-l7-retry"
HEADERS = "retry_policy: {retry_on: 5xx, retriable_request_headers: [%s]}"
GATEWAY = "outlier_detection: {consecutive_gateway_failure: 2, enforcing_consecutive_gateway_failure: 100, %s}"
UNSENT = ["refused", "no_server", "overflow"]

CASES = [
    (nginx(), {CONNECT: 60_000, STATUSES: [], SPARES_POSTS: True}),
    (nginx("proxy_connect_timeout 250ms;"), {CONNECT: 250}),
    (nginx("proxy_next_upstream http_500 http_504;"), {STATUSES: [500, 504], RETRY_ON: [], "retries.retries": 10}),
    (nginx("proxy_next_upstream http_503 non_idempotent;"), {STATUSES: [503], RETRY_ON: ["rejected"], SPARES_POSTS: False}),
    (nginx("proxy_next_upstream http_500 off;"), {STATUSES: [], "retries.retries": 0}),
    ("upstream a { server 192.0.2.1; } server { location / { fastcgi_pass a; fastcgi_connect_timeout 2; } }", {CONNECT: 2000}),
    (haproxy(), {CONNECT: None, STATUSES: [], SPARES_POSTS: False, "outliers.on": False}),
    (haproxy("timeout connect 4s"), {CONNECT: 4000, "retries.wait_ms": 1000}),
    (haproxy("retry-on 500 501"), {STATUSES: [500, 501], RETRY_ON: []}),
    (haproxy("retry-on all-retryable-errors"), {STATUSES: [500, 502, 503, 504], SPARES_POSTS: False}),
    (haproxy(L7), {STATUSES: [], RETRY_ON: ["refused"]}),
    *(
        (haproxy(f"{L7} {condition}"), {SPARES_POSTS: True, STATUSES: [500, 502, 503, 504]})
        for condition in (
            "if METH_POST",
            "if METH_PUT || METH_POST",
            "if { method POST PATCH }",
            "if !METH_GET",
            "unless METH_GET",
            "if ! { method GET HEAD }",
        )
    ),
    *(
        (haproxy(f"{L7} {condition}"), {SPARES_POSTS: False})
        for condition in (
            "if METH_GET",
            "unless METH_POST",
            "if METH_POST { path /pay }",
            "if is_write",
        )
    ),
    (f"frontend f\n  http-request disable-l7-retry unless METH_GET\n  default_backend pool\n{haproxy()}", {SPARES_POSTS: True}),
    (
        haproxy("default-server check rise 3 observe layer7 error-limit 4 on-error mark-down"),
        {"outliers.consecutive": 4, "outliers.statuses": [500, 502, 503, 504], "outliers.base_ejection_ms": 4000},
    ),
    (haproxy("default-server check observe layer4"), {"outliers.consecutive": 30, "outliers.statuses": []}),
    (haproxy("default-server check observe layer7 on-error sudden-death"), {"outliers.consecutive": 20}),
    (haproxy("default-server check observe layer7 on-error fastinter"), {"outliers.on": False}),
    (haproxy("default-server observe layer7"), {"outliers.on": False}),
    (haproxy("cookie ID insert dynamic maxlife 90"), {AGE: 90}),
    (haproxy("cookie ID insert maxidle 5m maxlife 2h dynamic"), {AGE: 7200}),
    (envoy(), {CONNECT: 5000, STATUSES: [], SPARES_POSTS: False}),
    (envoy(cluster="connect_timeout: 0.25s"), {CONNECT: 250}),
    (envoy("retry_policy: {retry_on: 5xx}"), {STATUSES: ALL, SPARES_POSTS: False}),
    (envoy("retry_policy: {retry_on: gateway-error}"), {STATUSES: [502, 503, 504]}),
    (
        envoy("retry_policy: {retry_on: retriable-status-codes, retriable_status_codes: [429, 500]}"),
        {STATUSES: [500], "retries.retries": 1},
    ),
    (envoy("retry_policy: {retry_on: reset, retriable_status_codes: [500]}"), {STATUSES: []}),
    (envoy(HEADERS % "{name: ':method', exact_match: GET}, {name: ':method', string_match: {exact: PUT}}"), {SPARES_POSTS: True}),
    (envoy(HEADERS % "{name: ':method', string_match: {exact: POST}, invert_match: true}"), {SPARES_POSTS: True}),
    (envoy(HEADERS % "{name: ':method', string_match: {safe_regex: {regex: '^(GET|POST)$'}}}"), {SPARES_POSTS: False}),
    (envoy(HEADERS % "{name: x-retry, exact_match: GET}"), {SPARES_POSTS: False}),
    (envoy(cluster="outlier_detection: {}"), {"outliers.consecutive": 5, "outliers.statuses": ALL}),
    (envoy(cluster=GATEWAY % "enforcing_consecutive_5xx: 0"), {"outliers.consecutive": 2, "outliers.statuses": [502, 503, 504]}),
    (envoy(filters=SESSION), {"strategy.name": "sticky_cookie", "strategy.first": "round_robin", AGE: 120}),
    (caddy(), {CONNECT: 3000, SPARES_POSTS: True}),
    (caddy("transport http {\ndial_timeout 500ms\n}"), {CONNECT: 500}),
    (caddy("transport http {\ndial_timeout 0\n}"), {CONNECT: 3000}),
    (caddy("lb_retries 2"), {STATUSES: [], SPARES_POSTS: True, RETRY_ON: ["timeout", "crashed", *UNSENT]}),
    (caddy("lb_retries 2\nlb_retry_match {\nmethod GET POST\n}"), {SPARES_POSTS: False, RETRY_ON: ["timeout", "crashed", *UNSENT]}),
    (caddy("lb_retries 2\nlb_retry_match `{rp.status_code} in [500, 502]`"), {STATUSES: [500, 502], RETRY_ON: UNSENT, SPARES_POSTS: False}),
    (
        caddy("lb_retries 2\nlb_retry_match {\nmethod GET\nexpression `{rp.is_transport_error} || {rp.status_code} >= 500`\n}"),
        {STATUSES: ALL, SPARES_POSTS: True, RETRY_ON: ["timeout", "crashed", "refused", "rejected", "no_server", "overflow"]},
    ),
    (caddy("lb_retries 2\nlb_retry_match path /a"), {STATUSES: [], SPARES_POSTS: True}),
    (caddy("fail_duration 9s\nmax_fails 3"), {"outliers.statuses": [], "outliers.window_ms": 9000, "outliers.consecutive": 3}),
    (caddy("fail_duration 9s\nunhealthy_status 500 429\nunhealthy_status 503"), {"outliers.statuses": [500, 503]}),
    (caddy("fail_duration 9s\nunhealthy_status 5xx"), {"outliers.statuses": ALL}),
    (caddy("lb_policy cookie {\nmax_age 1m\n}"), {AGE: 60}),
    (traefik(), {CONNECT: 30_000, SPARES_POSTS: True, STATUSES: []}),
    (traefik(timeouts="dialTimeout: 2"), {CONNECT: 2000}),
    (traefik(timeouts="dialTimeout: 0"), {CONNECT: None}),
    (traefik(retry="status: ['500-502']"), {STATUSES: [500, 501, 502], SPARES_POSTS: True, RETRY_ON: ["crashed", "refused"]}),
    (traefik(retry="status: ['500'], retryNonIdempotentMethod: true"), {STATUSES: [500], SPARES_POSTS: False}),
    (traefik("passiveHealthCheck: {maxFailedAttempts: 3}"), {"outliers.statuses": ALL, "outliers.window_ms": None}),
    (traefik("sticky: {cookie: {maxAge: 45}}"), {AGE: 45}),
    (traefik("sticky: {cookie: {maxAge: 0}}"), {AGE: None}),
]


def reasons(text):
    return {found.reason for found in applied(text, CLIENTS).proxy.report}


@pytest.mark.parametrize(("text", "expected"), CASES, ids=range(len(CASES)))
def test_directives_set_the_options(text, expected):
    document = applied(text, CLIENTS)
    assert {path: option(document, path) for path in expected} == expected


@pytest.mark.parametrize(
    "text",
    [
        haproxy(f"{L7} if hunter2"),
        haproxy("default-server check observe layer7"),
        haproxy("default-server check observe hunter2"),
        envoy(HEADERS % "{name: ':method', prefix_match: hunter2}"),
        caddy("lb_retries 2\nlb_retry_match header X-Key hunter2"),
        caddy("lb_retries 2\nlb_retry_match `path('/hunter2') && {rp.status_code} == 500`"),
        caddy("lb_retries 2\nlb_retry_match method GET POST\nlb_retry_match `method('GET') && {rp.status_code} == 500`"),
    ],
)
def test_rules_that_are_not_simulated_warn_and_are_not_stored(text):
    assert reasons(text) & {"rules", "observed_checks", "unreadable", "not_modelled", "mixed_methods"}
    assert "hunter2" not in str(applied(text).document())


@pytest.mark.parametrize(
    ("mode", "retried", "warns"),
    [("layer7", "500", True), ("layer7", "response-timeout", True), ("layer7", "conn-failure", False), ("layer4", "500", False)],
)
def test_older_haproxy_does_not_observe_the_responses_that_it_retries(mode, retried, warns):
    text = haproxy(f"default-server check observe {mode} on-error mark-down\n  retry-on {retried}")
    assert ("observed_retries" in reasons(text)) == warns


def test_the_assumptions_about_health_checks_are_reported_where_a_server_must_respond():
    assert "health_endpoint" not in reasons(haproxy("default-server check")) | reasons(caddy())
    rows = read(haproxy("option httpchk\n  default-server check")).report(str)["directives"]
    assert any("health.queued" in row["note"] and "health.sees_errors" in row["note"] for row in rows)


def test_facts_about_servers_and_clients_outlast_the_import():
    facts = {"health": {"queued": True, "sees_errors": True, "answer_ms": 5}, "non_idempotent_share": 0.25}
    document = applied(caddy("health_uri /"), scenario(sessions={"mean_s": 30, "max_age_s": 9}, **facts))
    health = document.options.health
    assert (health.queued, health.sees_errors, health.answer_ms, document.options.non_idempotent_share) == (True, True, 5, 0.25)
    assert document.config["sessions"] == {"mean_s": 30, "max_age_s": None}
