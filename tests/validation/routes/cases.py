"""Setups with three routes to the same servers."""

import random
from dataclasses import dataclass
from typing import ClassVar

from tests.validation.setups import HOST, Fault, Request, Server, Setup

TIMEOUTS_S = {"/": 1, "/api/": 2, "/export/": 4}
SHARES = (0.5, 0.3, 0.2)
RUNS = 5


@dataclass(frozen=True)
class RoutedSetup(Setup):
    """own: a further directive for each route, or none. slowness: multiplies the work of every request."""

    counts_by_path: ClassVar[bool] = True
    own: tuple[str, ...] = ("", "", "")
    slowness: float = 1

    def config(self, port: int) -> str:
        """That of a plain setup, with its only route written once for each path."""
        write = {"nginx": _repeat_location, "caddy": _repeat_handler}[self.proxy]
        return write(super().config(port), list(zip(TIMEOUTS_S, TIMEOUTS_S.values(), self.own, strict=True)))

    def requests(self) -> list[Request]:
        plain = super().requests()
        paths = random.Random(self.seed + 1).choices(list(TIMEOUTS_S), SHARES, k=len(plain))
        pairs = zip(plain, paths, strict=True)
        return [Request(request.at_s, round(request.work_s * self.slowness, 6), path, HOST) for request, path in pairs]


def _repeat_location(text: str, routes: list[tuple[str, int, str]]) -> str:
    start = text.index("        location /")
    end = text.index("}\n", start) + 2
    blocks = (
        text[start:end].replace("/ {", f"{path} {{ proxy_read_timeout {seconds}s; {own and f'{own};'}") for path, seconds, own in routes
    )
    return text[:start] + "".join(blocks) + text[end:]


def _repeat_handler(text: str, routes: list[tuple[str, int, str]]) -> str:
    start = text.index("    reverse_proxy ")
    end = text.index("}\n", start) + 2
    blocks = (
        text[start:end]
        .replace("reverse_proxy", f"reverse_proxy {path}*")
        .replace("{\n", f"{{\n{own}\ntransport http {{\nresponse_header_timeout {seconds}s\n}}\n")
        for path, seconds, own in routes
    )
    return text[:start] + "".join(blocks) + text[end:]


_BUSY = {"rate": 16, "slowness": 10, "runs": RUNS}
_HANG = {"rate": 40, "runs": RUNS, "faults": (Fault(20, "pause", 0), Fault(40, "resume", 0))}

CASES = {
    case.name: case
    for case in (
        RoutedSetup(
            "r-nginx-busy",
            "1 s of work at 89 % load; no retries",
            "nginx",
            "",
            (Server(workers=6, options="max_fails=0"),) * 3,
            directives=("proxy_next_upstream off",),
            **_BUSY,
        ),
        RoutedSetup(
            "r-nginx-hang",
            "A server hangs for 20 s; only `/` retries",
            "nginx",
            "",
            (Server(workers=4, options="max_fails=0"),) * 3,
            own=("proxy_next_upstream_tries 2", "proxy_next_upstream off", "proxy_next_upstream off"),
            **_HANG,
        ),
        RoutedSetup("r-caddy-busy", "1 s of work at 89 % load; no retries", "caddy", "least_conn", (Server(workers=6),) * 3, **_BUSY),
        RoutedSetup(
            "r-caddy-hang",
            "A server hangs for 20 s; only `/` retries",
            "caddy",
            "round_robin",
            (Server(workers=4),) * 3,
            own=("lb_retries 1", "", ""),
            **_HANG,
        ),
    )
}
