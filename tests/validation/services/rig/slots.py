"""Measures many runs, a few at a time, and repeats those whose generator was late."""

import subprocess
import sys
import time
from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path

from tests.validation.rig.programs import RigError
from tests.validation.services import store
from tests.validation.services.cases import Case, System
from tests.validation.services.rig import environment, run

SLOTS, ATTEMPTS = 3, 4
MAX_CORE_SHARE = 0.65
STAGGER_S = 5
"""Between two starts, because starting needs far more CPU than running."""
ROOT = Path(__file__).resolve().parents[4]


@dataclass(frozen=True)
class Job:
    system: System
    case: Case
    seed: int
    attempt: int = 1


def jobs_of(cases: Iterable[tuple[System, Case]]) -> list[Job]:
    return [Job(system, case, seed) for system, case in cases for seed in range(1, case.runs + 1)]


def measure(jobs: list[Job], slots: int = SLOTS, output: Path = store.FOLDER) -> None:
    for runtime in sorted({job.system.runtime for job in jobs}):
        environment.prepare(runtime)
    queue, failed = sorted(jobs, key=lambda job: not job.system.needs_own_core), []
    running: dict[subprocess.Popen, Job] = {}
    try:
        while queue or running:
            ready = next((job for job in queue if fit_together([job, *running.values()])), None)
            if ready and len(running) < slots:
                queue.remove(ready)
                running[_start(ready, output)] = ready
                time.sleep(STAGGER_S)
            time.sleep(0.2)
            for process in [process for process in running if process.poll() is not None]:
                job = running.pop(process)
                if process.returncode == run.LATE_STATUS and job.attempt < ATTEMPTS:
                    queue.insert(0, replace(job, attempt=job.attempt + 1))
                elif process.returncode:
                    failed.append(f"{job.system.name}-{job.case.name}")
    finally:
        for process in running:
            process.terminate()
        for process in running:
            process.wait()
    if failed:
        raise RigError(f"These cases failed, or their generator was late {ATTEMPTS} times: {', '.join(failed)}.")


def fit_together(jobs: list[Job]) -> bool:
    """Whether they can run at once without competing for a core, which would change their capacity."""
    on_last_core = [job.system for job in jobs if job.system.needs_own_core or job.system.shares_last_core]
    if len(on_last_core) > 1 and any(system.needs_own_core for system in on_last_core):
        return False
    return len(jobs) == 1 or sum(job.system.core_share * job.case.load for job in jobs) <= MAX_CORE_SHARE


def _start(job: Job, output: Path) -> subprocess.Popen:
    arguments = [job.system.name, job.case.name, job.seed, output, job.case.seconds]
    return subprocess.Popen([sys.executable, "-m", run.__name__, *map(str, arguments)], cwd=ROOT, start_new_session=True)
