"""Generates dynamic configurations of Traefik, and requests. A middleware of each router names it by its line."""

import json
import random

from simulator.importers.proxies.routing import Request
from tests.validation.routing.haproxy_cases import HOSTS, METHODS, QUERIES, SEGMENTS, draw_path
from tests.validation.routing.harness import REQUESTS, Case, Network, Probe

_PLAIN = SEGMENTS[:-2]
_COMMON = ("Host(`{host}`)", "Path(`{path}`)", "PathPrefix(`/{segment}`)", 'PathPrefix("/{segment}/")', "Method(`{method}`)")
_MATCHERS = {
    "v2": (
        "Host(`{host}`, `www.example.org`)",
        "HostHeader(`{host}`)",
        "HostRegexp(`{{name:[a-z]+}}.example.com`)",
        "HostRegexp(`{{name}}.example.org`, `example.com`)",
        "Path(`/{segment}/{{id:[0-9]{{2}}}}`, `/{{any}}`)",
        "PathPrefix(`/{{version:v[12]}}/`, `/admin`)",
        "Method(`PUT`, `post`)",
        "Query(`a=1`)",
        "Query(`a=2`, `b=x`)",
        "Query(`a={{number:[2-9]}}`)",
    ),
    "v3": (
        r"HostRegexp(`^[a-z]+\.example\.com$`)",
        r"HostRegexp(`example\.(org|net)`)",
        r"PathRegexp(`\.png$`)",
        r"PathRegexp(`(?i)^/api/v\d{{1,2}}`)",
        "Query(`a`, `1`)",
        "Query(`a`)",
        "QueryRegexp(`b`, `^[a-z]$`)",
    ),
}
_OPEN = {"v2": ("Headers(`X-Beta`, `1`)", "ClientIP(`127.0.0.0/8`)"), "v3": ("Header(`X-Beta`, `1`)", "ClientIP(`10.0.0.0/8`)")}
_READY = Request("ready.example.com", "/")


def has_unevaluated(case: Case) -> bool:
    return "# unevaluated" in case.text


def generate(syntax: str, rng: random.Random, network: Network) -> Case:
    is_open = rng.random() < 1 / 3
    routers = [{"rule": f"Host(`{_READY.host}`)", "priority": 9999}, {"rule": "PathPrefix(`/`)", "priority": 1}]
    priorities = rng.sample(range(2, 90), 14)
    for priority in priorities:
        rule = f"{_write_rule(rng, syntax, is_open, 1)} && {_write_rule(rng, syntax, is_open, 1)}"
        routers.append({"rule": rule, **({"priority": priority} if rng.random() < 0.3 else {})})
    lines = ["http:", "  routers:"]
    for number, router in enumerate(routers):
        middleware = rng.choices([[], ["moved"], ["chained"], ["secure"]], [8, 1, 1, 0.5])[0] if number else []
        service = rng.choices(["one", "two@file", "noop@internal", "empty"], [6, 6, 1, 1])[0] if number > 1 else "one"
        options = router | {"service": service, "middlewares": [f"line{len(lines) + 1}", *middleware]}
        lines.append(f"    router{number}: {json.dumps(options)}")
    lines += ["  middlewares:", *(f"    line{line}: {{headers: {{customRequestHeaders: {{X-Route: '{line}'}}}}}}" for line in range(3, 20))]
    lines += [
        r"    moved: {redirectRegex: {regex: '^https?://[^/]+/(api|v1)/', replacement: 'http://example.net/'}}",
        "    chained: {chain: {middlewares: [moved]}}",
        "    secure: {redirectScheme: {scheme: https}}",
        "  services:",
        *(f"    {name}: {{loadBalancer: {{servers: [url: 'http://{network.server()}']}}}}" for name in ("one", "two")),
        "    empty: {loadBalancer: {servers: []}}",
        "# unevaluated" * is_open,
    ]
    return Case("\n".join(lines), [_draw_probe(rng, is_open) for _ in range(REQUESTS)], ready=Probe(_READY))


def _write_rule(rng: random.Random, syntax: str, is_open: bool, depth: int) -> str:
    if depth and rng.random() < 0.4:
        first, second, third = (_write_rule(rng, syntax, is_open, depth - 1) for _ in range(3))
        return rng.choice([f"({first} || {second})", f"!({first} || {second})", f"({first} && {second} || {third})"])
    template = rng.choice(_OPEN[syntax] if is_open and rng.random() < 0.08 else (*_COMMON * 2, *_MATCHERS[syntax]))
    host = rng.choice(HOSTS).partition(":")[0]
    matcher = template.format(host=host, path=draw_path(rng, 2, _PLAIN), segment=rng.choice(_PLAIN), method=rng.choice(METHODS))
    return "!" * (rng.random() < 0.1) + matcher


def _draw_probe(rng: random.Random, is_open: bool) -> Probe:
    path = draw_path(rng, 3, (*SEGMENTS * 3, "..", "%61pi", "api%2Fv1") if is_open else _PLAIN) + "/" * (rng.random() < 0.1)
    request = Request(rng.choice(HOSTS), path + rng.choice(QUERIES), rng.choice(METHODS))
    known = request._replace(host="") if is_open and rng.random() < 0.1 else None
    return Probe(request, rng.choice([{}, {"X-Beta": "1"}]), known=known)
