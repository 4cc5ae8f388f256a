"""A process that computes branches as a worker does, with the product that is on its path. See branch.py.

Each input line has a scenario, a node and a share of the duration. It prints the scaled CPU time of the branch that crashes the node then.
"""

import gc
import os
import sys
import time
from functools import cache
from unittest.mock import patch

import django

from tests.bench._meter import REFERENCE_PER_S
from tests.bench._peers import simpy_pattern

SIMPY_REQUESTS = 4_000


def main() -> None:
    set_up()
    for line in sys.stdin:
        key, node, share = line.split()
        run = new_branch(key, node, float(share))
        gc.collect()
        simpy_s = simpy_pattern(16, SIMPY_REQUESTS)[0]
        seconds = execute(run)
        simpy_s += simpy_pattern(16, SIMPY_REQUESTS)[0]
        print(seconds * (2 * SIMPY_REQUESTS / simpy_s) / REFERENCE_PER_S, flush=True)


def set_up() -> None:
    """An empty database, no broker, and the cycle collector as in a job process."""
    os.environ.pop("DATABASE_URL", None)
    django.setup()
    from django.core.management import call_command

    from simulator.engine.runtime.garbage import GARBAGE_AFTER

    gc.set_threshold(GARBAGE_AFTER)
    call_command("migrate", verbosity=0)
    patch("simulator.runs.scheduling.task_queue.queue").start()
    patch("simulator.runs.announce._silent_until", float("inf")).start()


def new_branch(key: str, node: str, share: float):
    from simulator.runs.runs.creation import branch

    parent = _parent(key)
    return branch(parent, int(share * parent.duration_ns), {"kind": "crash", "target": node}, _visitor())


def execute(run) -> float:
    """Compute a run, and return the CPU-seconds."""
    from simulator.runs.runs import worker

    began = time.process_time()
    worker.execute(run.pk, "bench")
    seconds = time.process_time() - began
    run.refresh_from_db()
    assert run.state == "done", run.error
    assert not run.journal or "change" in run.summary, "a branch has its effect"
    return seconds


@cache
def _parent(key: str):
    from simulator.runs.runs.creation import create_run
    from simulator.scenarios.library import builtin_scenario

    run = create_run(builtin_scenario(key).document(), _visitor())
    execute(run)
    return run


def _visitor():
    from simulator.runs.access import Who

    return Who(session_key="bench", open_mode=True)


if __name__ == "__main__":
    main()
