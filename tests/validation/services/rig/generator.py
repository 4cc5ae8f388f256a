"""Sends a case's open-loop Poisson load, and applies its faults on time."""

import asyncio
import random
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial

from tests.validation.services.cases import Case, Flush, Kill, Slower, System
from tests.validation.services.rig.stack import Stack
from tests.validation.services.store import Request, Run
from tests.validation.setups import HOST


def arrivals(system: System, case: Case, seed: int) -> list[tuple[float, str, int]]:
    """Time in seconds, endpoint and key. The count and the shares are exact, which takes some noise out of a short run."""
    draw, length_s = random.Random(f"{system.name} {case.name} {seed}"), system.length_s(case)
    count = round(system.rate_per_s * case.load * length_s)
    endpoints = [system.mix[number % len(system.mix)] for number in range(count)]
    draw.shuffle(endpoints)
    keys = draw.choices(range(system.keys), system.key_weights(), k=count)
    return list(zip(sorted(draw.uniform(0, length_s) for _ in range(count)), endpoints, keys, strict=True))


async def generate(stack: Stack, seed: int) -> Run:
    """Latency counts from the planned time of a request."""
    system, case, late_ms = stack.system, stack.case, []
    planned, start = arrivals(system, case, seed), time.monotonic()

    async def send(at_s: float, path: str) -> Request:
        late_ms.append(1000 * (time.monotonic() - start - at_s))
        ok = await get(stack.entry_port, path, case.client_timeout_s)
        return Request(int(1000 * at_s), 1000 * (time.monotonic() - start - at_s) if ok else None)

    async def inject(at_s: float, fault: Callable[[], None]) -> None:
        await asyncio.sleep(at_s)
        await asyncio.to_thread(fault)

    counted = []
    async with asyncio.TaskGroup() as tasks:
        for at_s, fault in _faults(stack):
            tasks.create_task(inject(at_s, fault))
        for at_s, endpoint, key in planned:
            await asyncio.sleep(start + at_s - time.monotonic())
            task = tasks.create_task(send(at_s, f"/{endpoint}/{key}"))
            if endpoint == system.endpoint(case) and at_s >= system.warm_up_s:
                counted.append(task)
    return Run(system.fingerprint(case), sorted(late_ms)[len(late_ms) * 99 // 100], [task.result() for task in counted])


def _faults(stack: Stack) -> list[tuple[float, Callable[[], None]]]:
    system, case = stack.system, stack.case
    faults: list[tuple[float, Callable[[], None]]] = [
        (system.warm_up_s, partial(stack.kill, kill.component)) for kill in case.of_kind(Kill)
    ]
    for flush in case.of_kind(Flush):
        faults += [(at_s, stack.flush) for at_s in range(system.warm_up_s, system.length_s(case), flush.every_s)]
    for slower in case.of_kind(Slower):
        faults.append((slower.from_s, partial(stack.slow_down, slower.component, slower.factor)))
        if slower.until_s:
            faults.append((slower.until_s, partial(stack.slow_down, slower.component, 1)))
    return faults


async def get(port: int, path: str, timeout_s: float) -> bool:
    """Whether the response was 200. A client that times out closes its connection."""
    with suppress(OSError):
        async with asyncio.timeout(timeout_s):
            reader, writer = await asyncio.open_connection(HOST, port)
            try:
                writer.write(f"GET {path} HTTP/1.1\r\nHost: {HOST}:{port}\r\nConnection: close\r\n\r\n".encode())
                return (await reader.read()).startswith(b"HTTP/1.1 200")
            finally:
                writer.close()
    return False
