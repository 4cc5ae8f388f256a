"""Generates Caddyfiles whose rules overlap, and requests for them."""

import random
import re
from itertools import count

from simulator.importers.proxies.routing import Request
from tests.validation.routing.harness import REQUESTS, Case, Network, Probe, number_lines
from tests.validation.setups import HOST

_ADDRESSES = ("shop.test", "api.shop.test", "*.shop.test", "*.*.test", "blog.test", "*.test", "shop.test/api/*", "blog.test/v1*")
_HOSTS = ("shop.test", "SHOP.test", "api.shop.test", "eu.shop.test", "a.b.shop.test", "blog.test", "x.y.test", "other.test", "elsewhere")
_SEGMENTS = ("api", "api", "v1", "img", "app", "API", "apix", "a.png", "index.php")
_ODD_SEGMENTS = ("", ".", "..", "%61pi", "a%20b", "api%2Fv1")
_QUERIES = ("", "", "", "?a=1", "?a=2&b=1", "?b=", "?a=0&a=1", "?a=1;b=1", "?%61=1")
_METHODS = ("GET", "GET", "POST", "PUT", "DELETE")
_GLOBS = ("*.png", "*/v1/*", "/*/v1", "/api/*/img*", "/ap?/v1", "*.PHP", "/*")
_EXPRESSIONS = (r"^/api/v\d", r"\.(png|php)$", "^/img|/app$", "(?i)^/API/", "^/apix?/", "^/(app|v1)/.+")
_ORDERS = ("respond last", "reverse_proxy before handle", "uri before redir", "route first", "rewrite after handle", "invoke after route")
_FILES = {"www/index.php": "", "www/a.png": "", "www/img/a.png": "", "www/app/index.php": ""}
_UNEVALUATED = ("header X-Beta 1", "`{method} == 'PUT'`", "file", "path /api%2f*", "remote_ip 10.0.0.0/8")


def generate(rng: random.Random, network: Network) -> Case:
    """A quarter of the cases have rules that distviz does not evaluate."""
    writer = _Writer(rng, network, has_unevaluated=rng.random() < 0.25)
    options = ["admin off", "auto_https off", "persist_config off", f"default_bind {HOST}"]
    options += [f"order {order}" for order in rng.sample(_ORDERS, rng.choice((0, 0, 1, 2)))]
    lines = ["{", *options, "}", "(marked) {", "header X-Seen 1", "}", "&(shared) {", *writer.write_block(2, 3, may_invoke=False), "}"]
    for listener in (0, 1):
        addresses = [*rng.sample(_ADDRESSES, 6 if listener == 0 else 2), ""]
        rng.shuffle(addresses)
        while addresses:
            own = [addresses.pop().partition("/") for _ in range(min(len(addresses), rng.choice((1, 1, 2))))]
            keys = ", ".join(f"http://{host}:{network.listener(listener)}{slash}{path}" for host, slash, path in own)
            lines += [f"{keys} {{", "import marked", "root * www", *writer.write_site(), "}"]
    has_gap = any("http://:" in line and re.search(r"\d/", line) for line in lines)  # Caddy then limits the catch-all to that path
    probes = [_make_probe(rng, network, has_gap) for _ in range(REQUESTS)]
    return Case(number_lines("\n".join(lines)), probes, lambda route: str(route.line + 1), _FILES)


def has_unevaluated(case: Case) -> bool:
    """Whether the route may depend on headers or files."""
    return any(test in case.text for test in _UNEVALUATED[:2])


def _make_probe(rng: random.Random, network: Network, has_gap: bool) -> Probe:
    """has_gap: a request may be for no site. Without its host, distviz takes it to be for one of them."""
    segments = [rng.choice(_ODD_SEGMENTS if rng.random() < 0.08 else _SEGMENTS) for _ in range(rng.choice((0, 1, 1, 2, 2, 3, 4)))]
    target = "/" + "/".join(segments) + "/" * (rng.random() < 0.2) + rng.choice(_QUERIES)
    listener = int(rng.random() < 0.2)
    request = Request(f"{rng.choice(_HOSTS)}:{network.listener(listener)}", target, rng.choice(_METHODS))
    partial = (request._replace(host=""), request._replace(method=""), request._replace(host=request.host.partition(":")[0]))
    return Probe(request, {"X-Beta": rng.choice("01")}, listener, rng.choice(partial) if rng.random() < 0.03 and not has_gap else None)


class _Writer:
    def __init__(self, rng: random.Random, network: Network, has_unevaluated: bool) -> None:
        self._rng, self._network, self._has_unevaluated = rng, network, has_unevaluated
        self._numbers = count()

    def write_site(self) -> list[str]:
        """Go sorts more than 20 directives in another way than fewer."""
        lines = self.write_block(0, self._rng.choice((4, 8, 12, 30, 60)))
        if self._has_unevaluated and self._rng.random() < 0.3:
            lines += ["handle_errors {", *self._write_proxy(""), "}"]
        return [*lines, *self._write_proxy("")] if self._rng.random() < 0.7 else lines

    def write_block(self, depth: int, size: int, may_invoke: bool = True) -> list[str]:
        lines: list[str] = []
        matcher = ""
        for _ in range(size):
            if not matcher or self._rng.random() < 0.85:  # otherwise Caddy may consolidate the two directives
                matcher = self._write_matcher(lines, may_be_empty=size < 10)
            lines += self._write_directive(matcher, depth, may_invoke)
        return lines

    def _write_directive(self, matcher: str, depth: int, may_invoke: bool) -> list[str]:
        rng = self._rng
        kind = rng.choice(["proxy"] * 4 + ["block"] * 5 * (depth < 3) + ["change"] * 3 + ["other"])
        if kind == "proxy":
            return self._write_proxy(matcher)
        if kind == "change":
            return [self._write_change(matcher or "*")]
        if kind == "block":
            name = rng.choice(("handle", "handle", "route", "handle_path" if matcher.startswith("/") else "handle"))
            return [f"{name} {matcher} {{", *self.write_block(depth + 1, rng.randint(1, 4), may_invoke), "}"]
        matcher = matcher or self._make_path()
        others = [f"redir {matcher} /moved", f"respond {matcher} 204", f"abort {matcher}", f"error {matcher} 403", f"file_server {matcher}"]
        others += [f"header {matcher} X-Other 1", *[f"invoke {matcher} shared"] * 3 * may_invoke]
        if self._has_unevaluated:
            others += [
                "try_files {path} {path}/ /app/index.php",
                f"uri {matcher} path_regexp ^/api /v1",
                f"file_server {matcher} {{\npass_thru\n}}",
            ]
        return [rng.choice(others)]

    def _write_proxy(self, matcher: str) -> list[str]:
        servers = " ".join(self._network.server(number) for number in self._rng.sample(range(3), self._rng.randint(1, 2)))
        return [f"reverse_proxy {matcher} {servers} {{", "header_up X-Route @LINE@", "}"]

    def _write_change(self, matcher: str) -> str:
        rng = self._rng
        target = rng.choice(("/api{path}", "/v1{uri}", "/img/a.png", "/app?a=1", "?b=1&{query}", "/api/v1?", "{path}/"))
        operation = rng.choice(
            ("strip_prefix /api", "strip_prefix v1", "strip_suffix .png", "strip_suffix /", "replace app api", "replace 1 2 1")
        )
        return rng.choice((*[f"rewrite {matcher} {target}", f"uri {matcher} {operation}"] * 3, f"method {matcher} post"))

    def _write_matcher(self, lines: list[str], may_be_empty: bool) -> str:
        """Returns its token, and adds the definition of a named one to `lines`."""
        draw = self._rng.random()
        if draw < 0.55:
            return "" if draw < 0.15 and may_be_empty else self._make_path()
        name = f"@m{next(self._numbers)}"
        tests = [self._make_test() for _ in range(self._rng.randint(1, 3))]
        by_kind = {test.split()[0] if test.startswith(("path_regexp", "host")) else test: test for test in tests}  # these may not repeat
        tests = list(by_kind.values())
        lines += (
            [f"{name} {tests[0]}"] if len(tests) == 1 else [f"{name} {{", *(test.replace("`{", "expression `{") for test in tests), "}"]
        )
        return name

    def _make_test(self) -> str:
        rng = self._rng
        if self._has_unevaluated and rng.random() < 0.15:
            return rng.choice(_UNEVALUATED)
        tests = (
            f"path {self._make_path()}",
            f"path {self._make_path()} {rng.choice(_GLOBS)}",
            f"path {rng.choice(_GLOBS)}",
            f"path_regexp {rng.choice(_EXPRESSIONS)}",
            f"host {' '.join(rng.sample(_ADDRESSES[:6], rng.randint(1, 2)))}",
            f"method {' '.join(rng.sample(_METHODS[1:], rng.randint(1, 2)))}",
            "query " + rng.choice(("a=1", "a=*", "a=1 a=2", "a=2 b=1", "b=", '""')),
            f"not path {self._make_path()}",
            f"not {{\npath {self._make_path()}\nmethod GET\n}}",
        )
        return rng.choice(tests)

    def _make_path(self) -> str:
        segments = self._rng.choices(_SEGMENTS[:6], k=self._rng.choice((1, 1, 2)))
        return "/" + "/".join(segments) + self._rng.choice(("", "*", "*", "/*", "/*", "/"))
