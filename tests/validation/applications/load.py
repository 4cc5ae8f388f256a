"""Sends requests to an application: open-loop Poisson load, or as many as it can take."""

import asyncio
import random
import time
from collections.abc import Sequence

from tests.validation.applications.store import Run
from tests.validation.services.rig.generator import get

TIMEOUT_S, USERS, KEYS = 30, 8, 50


def _path(paths: Sequence[str], draw: random.Random) -> str:
    return draw.choice(paths).format(draw.randrange(1, KEYS))


async def saturate(port: int, paths: Sequence[str], seconds: float) -> float:
    """The throughput for a few users who do not think."""
    draw, end = random.Random(0), time.monotonic() + seconds

    async def use() -> int:
        served = 0
        while time.monotonic() < end:
            served += await get(port, _path(paths, draw), TIMEOUT_S)
        return served

    return sum(await asyncio.gather(*(use() for _user in range(USERS)))) / seconds


async def offer(port: int, paths: Sequence[str], rate_per_s: float, seconds: float, seed: str) -> Run:
    """Latency counts from the planned time of a request. The number of requests is exact, which takes some noise out of a short run."""
    draw, start, late_ms = random.Random(seed), time.monotonic(), []
    planned = sorted(draw.uniform(0, seconds) for _request in range(round(rate_per_s * seconds)))

    async def send(at_s: float, path: str) -> int:
        late_ms.append(1000 * (time.monotonic() - start - at_s))
        ok = await get(port, path, TIMEOUT_S)
        return round(1000 * (time.monotonic() - start - at_s if ok else TIMEOUT_S))

    sent = []
    async with asyncio.TaskGroup() as tasks:
        for at_s in planned:
            await asyncio.sleep(start + at_s - time.monotonic())
            sent.append(tasks.create_task(send(at_s, _path(paths, draw))))
    return Run(rate_per_s, round(sorted(late_ms)[len(late_ms) * 99 // 100], 1), [task.result() for task in sent])
