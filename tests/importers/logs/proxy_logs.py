"""An independent simulation of a proxy and its servers, and the access logs that NGINX and HAProxy would write of it."""

import random
from dataclasses import dataclass
from datetime import UTC, datetime
from heapq import heappop, heappush

BEGIN_S = 1_797_240_600.37
OVERHEAD_S = 0.001

Traffic = list[tuple[float, float]]
"""The arrival and the work of each request, in s."""


@dataclass(frozen=True)
class Setup:
    """`speeds` and `weights` are those of the first servers; the others have 1."""

    servers: int
    workers: int = 1
    strategy: str = "round_robin"
    speeds: tuple[float, ...] = ()
    weights: tuple[int, ...] = ()


@dataclass(frozen=True)
class Served:
    start: float
    end: float
    server: int


def traffic(count: int, rate: float, seed: int, law: str = "exponential", mean: float = 0.1) -> Traffic:
    """Poisson arrivals."""
    rng, now, found = random.Random(seed), 0.0, []
    laws = {
        "exponential": lambda: rng.expovariate(1),
        "lognormal": lambda: rng.lognormvariate(-0.18, 0.6),
        "heavy": lambda: rng.lognormvariate(-0.72, 1.2),
        "narrow": lambda: rng.uniform(0.8, 1.2),
    }
    for _ in range(count):
        found.append((now, mean * laws[law]()))
        now += rng.expovariate(rate)
    return found


def serve(requests: Traffic, setup: Setup, seed: int = 0) -> list[Served]:
    """Every server has a FIFO queue in front of its workers."""
    rng, numbers = random.Random(seed), range(setup.servers)
    speeds, weights = ([*given, *[1] * setup.servers][: setup.servers] for given in (setup.speeds, setup.weights))
    free = [[0.0] * setup.workers for _ in numbers]
    active, credit, found = [0] * setup.servers, [0.0] * setup.servers, []
    leaving: list[tuple[float, int]] = []
    for now, work in requests:
        while leaving and leaving[0][0] <= now:
            active[heappop(leaving)[1]] -= 1
        if setup.strategy == "round_robin":
            credit = [have + weight for have, weight in zip(credit, weights, strict=True)]
            server = credit.index(max(credit))
            credit[server] -= sum(weights)
        else:
            choices = {"random": 1, "power_of_two": 2, "least_connections": setup.servers}[setup.strategy]
            server = min(rng.sample(numbers, choices), key=active.__getitem__)
        end = max(heappop(free[server]), now) + work / speeds[server]
        heappush(free[server], end)
        heappush(leaving, (end, server))
        active[server] += 1
        found.append(Served(now, end + OVERHEAD_S, server))
    return found


def percentile_ms(served: list[Served], share: float) -> float:
    return 1000 * sorted(request.end - request.start for request in served)[int(share * len(served))]


def nginx_log(served: list[Served], named: bool = True) -> bytes:
    """Whole seconds, in order of completion."""
    lines = []
    for request in sorted(served, key=lambda request: request.end):
        took = (_ms(request.end) - _ms(request.start)) / 1000
        upstream = f' ua="10.0.0.{request.server + 1}:80" urt="{took:.3f}"' if named else ""
        lines.append(f'10.1.1.1 - - [{_date(request.end)} +0000] "GET /item HTTP/1.1" 200 2 "-" "load" rt={took:.3f}{upstream}\n')
    return "".join(lines).encode()


def haproxy_log(served: list[Served]) -> bytes:
    """Milliseconds, in order of completion."""
    lines = []
    for request in sorted(served, key=lambda request: request.end):
        took = _ms(request.end) - _ms(request.start)
        lines.append(
            f"10.1.1.1:4000 [{_date(request.start)}.{_ms(request.start) % 1000:03}] web pool/s{request.server} "
            f'0/0/0/{took}/{took} 200 60 - - ---- 1/1/0/0/0 0/0 "GET /item HTTP/1.1"\n'
        )
    return "".join(lines).encode()


def csv_log(served: list[Served]) -> bytes:
    """Milliseconds, in order of completion, without the server."""
    rows = (
        f"{_ms(request.start) / 1000:.3f},{_ms(request.end) - _ms(request.start)}\n"
        for request in sorted(served, key=lambda request: request.end)
    )
    return ("start_time,duration_ms\n" + "".join(rows)).encode()


def _ms(seconds: float) -> int:
    return int((BEGIN_S + seconds) * 1000)


def _date(seconds: float) -> str:
    return datetime.fromtimestamp(_ms(seconds) // 1000, UTC).strftime("%d/%b/%Y:%H:%M:%S")
