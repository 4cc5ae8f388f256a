"""Generates HAProxy configurations and requests. Each rule has a backend of its own, so the backend's name shows the route."""

import random
from operator import attrgetter

from simulator.importers.proxies.routing import Request
from tests.validation.routing.harness import REQUESTS, Case, Network, Probe
from tests.validation.setups import HOST

HOSTS = ("example.com", "api.example.com", "API.example.com", "www.example.org", "example.com:8080", "myexample.com", "a.b.example.com")
SEGMENTS = ("api", "API", "v1", "v2", "apiv1", "static", "a.png", "aXpng", "42", "admin", "a%20b", "")
QUERIES = ("", "", "", "?", "?a=1", "?a=2&b=x", "?b=X;a=1", "?ab=1&a=", "?a=3&a=1", "?next=/api")
METHODS = ("GET", "GET", "GET", "POST", "PUT", "DELETE", "HEAD", "OPTIONS", "PATCH")
FILES = {
    "maps/hosts.map": "# host backend\nexample.com   one\napi.example.com\ttwo\nwww.example.org missing\nexample.com two\n",
    "maps/paths.map": "/api one\n/api/v1 two\n/static empty\n/v1/ three\n",
    "maps/patterns.map": "\\.png$ one\n^/v[12] two\n^/v1/api three\n",
    "paths.lst": "# prefixes\n/admin\n  /v2/\n\n",
}
_MAPPED = (
    "%[req.hdr(host),lower,map(maps/hosts.map)]",
    "%[req.hdr(host),lower,field(1,:),map_dom(maps/hosts.map,three)]",
    "%[path,map_beg(maps/paths.map)]",
    "%[path,map_reg(maps/patterns.map,missing)]",
    "%[var(txn.pool)]",
)
_ACLS = (
    "hdr(host) {i} {host} {host2}",
    "hdr_beg(host) {i} api. www.",
    "hdr_end(Host) {i} .example.com",
    "hdr_dom(host) {i} example.com",
    "hdr_sub(host) {i} api",
    r"hdr_reg(host) {i} ^[a-z]+\.example\.(com|org)$",
    "req.hdr(host),lower,word(1,.) -m str api example",
    "req.hdr(host),regsub(:[0-9]+$,) -m str {i} example.com",
    "req.fhdr(host),field(-2,.) -m str example",
    "path {i} {path} {path2}",
    "path_beg {i} {path}",
    "path_beg {i} /{segment} /{segment2}/",
    "path -m beg {i} -- /{segment}",
    "path_end {i} .png /{segment}",
    "path_dir {i} /{segment}",
    "path_sub {i} {segment}",
    r"path_reg {i} \.png$ ^/v\d/",
    r"path_reg '^/(api|v1)/[^/]+$'",
    r'path_reg "^/a\.png"',
    "path_len gt 12",
    "path,length 3:7",
    "path,upper -m beg /API/",
    "path,url_dec -m sub 'a b'",
    "path,word(2,/) -m str {segment}",
    "path_beg {i} -f paths.lst",
    "path,map_beg(maps/paths.map) -m found",
    "url_beg {i} {path}",
    "url_end a=1",
    "url_dir api",
    "url_sub ?a=",
    "pathq -m end ?",
    "base_beg {i} {host}/{segment}",
    "query -m found",
    "query -m sub {i} b=x",
    "url_param(a) 1",
    "urlp(a) -m found",
    "urlp(a) -m int ge 2",
    "urlp(b) {i} x",
    "method POST PUT",
    "method PATCH",
    "method -i get",
    "var(txn.pool) -m str one",
    "var(txn.pool) -m found",
    "ssl_fc",
)
_OPEN_ACLS = ("hdr(x-beta) -m found", "cook(group) b", "src 127.0.0.0/8", "path_reg ^/(?!api)", "path,crc32,mod(2) eq 0")
_PREDEFINED = ("METH_GET", "METH_POST", "METH_OPTIONS", "METH_DELETE", "TRUE", "FALSE", "HTTP", "HTTP_URL_SLASH", "HTTP_URL_ABS")
_ANSWERS = (
    "http-request deny",
    "http-request return status 204",
    "http-request redirect location /elsewhere",
    "http-request use-service prometheus-exporter",
    "redirect prefix /new",
)
_OTHER_ACTIONS = (
    "http-request allow",
    "http-request set-path /v1%[path]",
    "http-request set-path /static",
    "http-request set-query a=1",
    "http-request set-header Host api.example.com",
    "http-request set-var(txn.pool) str(one)",
    "http-request set-var(txn.pool) path,map_beg(maps/paths.map)",
    "http-request set-var-fmt(txn.pool) t%[str(wo)]",
    "http-request unset-var(txn.pool)",
)
_OPEN_ACTIONS = (r"http-request replace-path ^/api(/.*) \1", "http-request cache-use pages", "http-request set-method PUT")


def has_unevaluated(case: Case) -> bool:
    return "cache pages" in case.text


def generate(rng: random.Random, network: Network) -> Case:
    """A third of the cases has what distviz does not evaluate: headers, cookies, a second frontend, and requests without a host."""
    is_open = rng.random() < 1 / 3
    lines = ["defaults", "  mode http", *(f"  timeout {name} 5s" for name in ("connect", "client", "server"))]
    lines += ["cache pages", "  total-max-size 1"] * is_open
    pools = ["one", "two", "three"]
    listeners = range(1 + (is_open and rng.random() < 0.3))
    for number in listeners:
        lines += [f"frontend front{number}", f"  bind {HOST}:{network.listener(number)}"]
        lines += _write_frontend(rng, pools, is_open, has_default=len(listeners) > 1 or rng.random() < 0.8)
    for pool in pools:
        lines += [f"backend {pool}", f"  http-request set-header X-Route {pool}", f"  server only {network.server()}"]
        lines += [f"  {rng.choice(_ANSWERS)} if {{ {_write_acl(rng, is_open)} }} METH_GET"] * (rng.random() < 0.2)
    lines += ["backend empty", "frontend statistics", f"  bind {HOST}:{network.listener(9)}", "  stats uri /", ""]
    probes = [_draw_probe(rng, rng.choice(listeners), is_open) for _ in range(REQUESTS)]
    return Case("\n".join(lines), probes, attrgetter("pool"), FILES)


def _write_frontend(rng: random.Random, pools: list[str], is_open: bool, has_default: bool) -> list[str]:
    """The rules are shuffled, since their order among different kinds must not matter."""
    names = [f"acl{number}" for number in range(8)]
    acls = [f"acl {name} {_write_acl(rng, is_open)}" for name in (*names, *rng.sample(names, 2))]
    actions = [*_OTHER_ACTIONS, *_OPEN_ACTIONS * is_open]
    rules = [f"{rng.choice(actions)} {_write_condition(rng, names, is_open, 1)}" for _ in range(rng.randint(1, 4))]
    rules += [f"{rng.choice(_ANSWERS)} if {rng.choice(names)} METH_GET {{ path_sub 1 }}" for _ in range(rng.randint(1, 3))]
    rules += [line for line in ("monitor-uri /api", "stats uri /admin/") if rng.random() < 0.4]
    rules += [f"use_backend {rng.choice(_MAPPED)} {_write_condition(rng, names, is_open, 2)}" for _ in range(rng.randint(0, 2))]
    rules += ["use_backend empty if { path_end /42 }"]
    for _ in range(rng.randint(6, 12)):
        pools.append(f"pool{len(pools)}")
        rules.append(f"use_backend {pools[-1]} {_write_condition(rng, names, is_open, 2)}")
    rules += [f"default_backend {pool}" for pool in rng.sample(pools, 2)] * has_default
    rng.shuffle(rules)
    return [f"  {line}" for line in (*acls, "http-request set-var(txn.pool) str(three) if FALSE", *rules)]


def _write_condition(rng: random.Random, names: list[str], is_open: bool, length: int) -> str:
    """One with `unless` has alternatives only, so that it holds as rarely as the others."""
    if rng.random() < 0.1:
        return f"unless {' or '.join(_write_term(rng, names, is_open) for _ in range(5))}"
    alternatives = (" ".join(_write_term(rng, names, is_open) for _ in range(rng.randint(length, 2))) for _ in range(rng.randint(1, 2)))
    return f"if {rng.choice([' or ', ' || ']).join(alternatives)}"


def _write_term(rng: random.Random, names: list[str], is_open: bool) -> str:
    term = rng.choices([rng.choice(names), f"{{ {_write_acl(rng, is_open)} }}", rng.choice(_PREDEFINED)], [4, 5, 1])[0]
    return rng.choices(["", "!", "! "], [10, 1, 1])[0] + term


def _write_acl(rng: random.Random, is_open: bool) -> str:
    template = rng.choice(_OPEN_ACLS if is_open and rng.random() < 0.06 else _ACLS)
    values = {"i": rng.choice(["", "-i"])}
    for suffix in ("", "2"):
        values |= {f"host{suffix}": rng.choice(HOSTS), f"path{suffix}": draw_path(rng, 2), f"segment{suffix}": rng.choice(SEGMENTS[:-2])}
    return template.format(**values).replace("%20", "")


def draw_path(rng: random.Random, most: int, segments: tuple[str, ...] = SEGMENTS) -> str:
    return "/" + "/".join(rng.choices(segments, k=rng.randint(1, most)))


def _draw_probe(rng: random.Random, listener: int, is_open: bool) -> Probe:
    request = Request(rng.choice(HOSTS), draw_path(rng, 3) + rng.choice(QUERIES), rng.choice(METHODS))
    known = request._replace(**{rng.choice(["host", "method"]): ""}) if is_open and rng.random() < 0.1 else None
    return Probe(request, rng.choice([{}, {"X-Beta": "1"}, {"Cookie": "group=b"}]), listener, known)
