"""Measures one run, in a process and session of its own: `python -m tests.validation.services.rig.run SYSTEM CASE SEED FOLDER`."""

import asyncio
import os
import random
import signal
import sys
import tempfile
import time
from dataclasses import replace
from itertools import islice
from pathlib import Path

from tests.validation.rig.programs import port_blocks
from tests.validation.services import store
from tests.validation.services.cases import BASELINE, Case, System
from tests.validation.services.rig import priority
from tests.validation.services.rig.generator import generate
from tests.validation.services.rig.stack import PORTS, Stack
from tests.validation.services.rig.traces import packed
from tests.validation.services.systems import SYSTEMS

LATE_MS = 12
"""A run is discarded if more than 1 % of its requests were sent later than this."""
LATE_STATUS = 75
SETTLE_S, EXPORT_S = 2, 2


def measure(system: System, case: Case, seed: int, output: Path) -> bool:
    """Whether the generator was on time. Only then is the run stored."""
    with tempfile.TemporaryDirectory(prefix="distviz-services-") as folder:
        # Runs that start together see the same free ports.
        stack = Stack(system, case, Path(folder), random.choice(list(islice(port_blocks(PORTS), 200))))
        os.sched_setaffinity(0, {stack.first_core})
        priority.raise_session()
        try:
            system.start(stack)
            priority.raise_for(stack.process_ids, stack.last_core if system.needs_own_core else None)
            time.sleep(SETTLE_S)
            from_ns = time.time_ns() + system.warm_up_s * 10**9
            run = asyncio.run(generate(stack, seed))
            time.sleep(EXPORT_S if case.name == BASELINE else 0)
        finally:
            stack.stop()
            priority.restore()
        print(_line(f"{system.name}-{case.name}, seed {seed}", run), flush=True)
        if run.late_p99_ms > LATE_MS:
            return False
        store.save(store.run_file(system, case, seed, output), run)
        if case.name == BASELINE:
            lines = [line for file in sorted(Path(folder).glob("spans-*.jsonl")) for line in file.read_text().splitlines()]
            store.traces_file(system, output).write_bytes(packed(lines, from_ns))
    return True


def _line(name: str, run: store.Run) -> str:
    good = sorted(request.latency_ms for request in run.requests if request.latency_ms is not None)
    latency = f", p50 {good[len(good) // 2]:.0f} ms, p99 {good[len(good) * 99 // 100]:.0f} ms" if good else ""
    return f"{name}: {len(good)} of {len(run.requests)} succeeded{latency}; the generator was {run.late_p99_ms:.1f} ms late at p99"


def main(system_name: str, case_name: str, seed: str, output: str, seconds: str | None = None) -> int:
    signal.signal(signal.SIGTERM, lambda _number, _frame: sys.exit(1))
    system = SYSTEMS[system_name]
    case = system.case(case_name)
    return 0 if measure(system, replace(case, seconds=int(seconds or case.seconds)), int(seed), Path(output)) else LATE_STATUS


if __name__ == "__main__":
    raise SystemExit(main(*sys.argv[1:]))
