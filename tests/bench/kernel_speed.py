"""Requests per CPU-second of the load balancer's kernel on the default backend, beside a release and the C++ loop.

They take turns, and a ratio is the median of the rounds. Both versions must give every request the same latency in sum.
"""

from pathlib import Path
from statistics import median

from tests.bench import _peers, _release
from tests.bench.kernel import RESILIENT, config

SERVERS, REQUESTS, ROUNDS = 16, 500_000, 9
WORKER = Path(__file__).with_name("_kernel_worker.py")
NGINX = {
    "retries": {"retries": 10, "idempotent_only": True, "target": "untried", "try_timeout_ms": 60_000, "backoff_ms": 0},
    "passive": {"on": True},
    "client_delay": {"law": "constant", "delay_ms": 0.5},
}
CASES = {"plain": {}, "timeouts, retries and health checks": RESILIENT, "NGINX's timeouts, retries and passive checks": NGINX}


def main() -> None:
    """Print a line for each case."""
    with _release.unpacked(_release.LATEST) as released:
        if released is None:
            return
        with _release.converse(released, WORKER) as old, _release.converse(_release.CURRENT, WORKER) as new:
            rates = {title: _compare(title, old, new, options) for title, options in CASES.items()}
    loop = _peers.loop(REQUESTS)
    if isinstance(loop, str):
        print(loop)
        return
    print(f"{'bare C++ loop, -O3':<46}{loop[0]:12,.0f} requests per CPU-second; the plain kernel is {rates['plain'] / loop[0]:.2f} of that")


def _compare(title: str, old: _release.Worker, new: _release.Worker, options: dict) -> float:
    """Returns the best rate of today's version. The first two rounds compile, and do not count."""
    seconds = REQUESTS * _peers.SERVICE_S / (_peers.LOAD * SERVERS)
    request = config(SERVERS, **options).model_dump(mode="json", include={"arrivals", "service"}) | options
    request |= {"servers": [{"count": SERVERS}], "strategy": {"name": "power_of_two"}}
    rounds = [(old(request, seconds), new(request, seconds)) for _ in range(2 + ROUNDS)][2:]
    assert all(before[1:] == after[1:] for before, after in rounds), f"{title}: the results differ"
    old_rate, new_rate = (max(requests / spent_s for spent_s, requests, _latencies in version) for version in zip(*rounds, strict=True))
    ratio = median(before[0] / after[0] for before, after in rounds)
    print(f"{title:<46}{new_rate:12,.0f} requests per CPU-second, {_release.LATEST[:7]}: {old_rate:,.0f}; {ratio:.2f} times as fast")
    return new_rate
