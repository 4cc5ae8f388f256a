"""Log import: CPU time and memory to parse NGINX logs of one million and ten million lines, each in a separate process."""

import resource
import sys
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from subprocess import PIPE, Popen

import numpy as np

from simulator.engine.clock import S
from simulator.importers import logs
from simulator.scenarios.recordings.queues import random

BEGIN_S = 1_797_240_600  # 2026-12-14T09:30:00Z
BLOCK = 100_000
SERVERS, MEAN_NS, GAP_NS = 8, 50e6, 10e6
PATHS = ("/", "/api/v1/items?page={}", "/static/app.js", "/checkout", "/orders/{}")


def main() -> None:
    """Print a line for each log."""
    for lines in (1_000_000, 10_000_000):
        with Popen([sys.executable, "-m", "tests.bench.logs"], stdin=PIPE) as reader:
            assert reader.stdin
            for text in log(lines):
                reader.stdin.write(text.encode())
            reader.stdin.close()


def log(lines: int) -> Iterator[str]:
    """Blocks of NGINX log lines with $request_time, for 100 requests/s on eight servers."""
    rng = np.random.default_rng(1)
    for block in range(lines // BLOCK):
        start = np.cumsum(rng.exponential(GAP_NS, BLOCK)) + block * BLOCK * GAP_NS
        took = random(start, rng.exponential(MEAN_NS, BLOCK), SERVERS)
        order = np.argsort(start + took)
        ends = ((start + took)[order] // S).astype(int) + BEGIN_S
        stamps = {end: datetime.fromtimestamp(end, UTC).strftime("%d/%b/%Y:%H:%M:%S +0000") for end in set(ends.tolist())}
        yield "".join(
            f'10.0.1.99 - - [{stamps[end]}] "GET {PATHS[item % 5].format(item)} HTTP/1.1" 200 512 "-" "Mozilla/5.0 (X11)" {ms / 1000:.3f}\n'
            for end, ms, item in zip(ends.tolist(), (took[order] // 1e6).tolist(), rng.integers(0, 5000, BLOCK).tolist(), strict=True)
        )


def read() -> None:
    """Read a log from standard input, and print the CPU time and peak memory."""
    began = time.process_time()
    found = logs.read(sys.stdin.buffer, "log")
    spent_s, memory_mb = time.process_time() - began, resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    print(f"{found.rows:12,} lines {spent_s:7.1f} CPU-s {memory_mb:7,.0f} MB", flush=True)


if __name__ == "__main__":
    read()
