"""Writes the synthetic access log of `distviz fix --example`: python -m tests.tools.example_log. It does not use the simulator."""

import gzip
import heapq
import math
import random
from collections.abc import Iterator
from datetime import UTC, datetime
from itertools import cycle
from pathlib import Path
from typing import NamedTuple

FILE = Path(__file__).parents[2] / "simulator/terminal/example/access.log.gz"
START = datetime(2026, 3, 2, 10, tzinfo=UTC).timestamp()
SECONDS, RATE_PER_S = 120, 50
SERVERS, WORKERS = [f"10.0.1.{host}:8000" for host in range(11, 17)], 2
SIGMA = 0.45
"""Of the logarithm of an endpoint's service times."""


class Endpoint(NamedTuple):
    path: str
    share: float
    median_s: float
    size: int


ENDPOINTS = (
    Endpoint("/", 0.20, 0.040, 18_204),
    Endpoint("/products", 0.45, 0.080, 42_816),
    Endpoint("/cart", 0.25, 0.060, 6_390),
    Endpoint("/search", 0.10, 0.400, 27_551),
)


def serve_requests() -> Iterator[tuple[float, str]]:
    """The end and the line of each request: Poisson arrivals, round robin, and a FIFO queue in front of each server's workers."""
    rng, arrival = random.Random(1), START
    free_at = {server: [START] * WORKERS for server in SERVERS}
    for server in cycle(SERVERS):
        arrival += rng.expovariate(RATE_PER_S)
        if arrival > START + SECONDS:
            return
        (endpoint,) = rng.choices(ENDPOINTS, [endpoint.share for endpoint in ENDPOINTS])
        end = max(arrival, free_at[server][0]) + rng.lognormvariate(math.log(endpoint.median_s), SIGMA)
        heapq.heapreplace(free_at[server], end)
        client, date, took = f"203.0.113.{rng.randint(1, 254)}", datetime.fromtimestamp(end, UTC), f"{end - arrival:.3f}"
        request = f'"GET {endpoint.path} HTTP/1.1" 200 {endpoint.size}'
        yield end, f"{client} [{date:%d/%b/%Y:%H:%M:%S %z}] {end:.3f} {request} {took} {server} {took}\n"


def write_log() -> bytes:
    """NGINX logs a request when it ends."""
    return "".join(line for _end, line in sorted(serve_requests())).encode()


if __name__ == "__main__":
    FILE.write_bytes(gzip.compress(write_log(), mtime=0))
