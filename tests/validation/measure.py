"""Runs cases against the real programs, many at a time, and stores what was measured."""

import gzip
import json
import multiprocessing
import os
import signal
import sys
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from tests.validation import store
from tests.validation.cases import LOGGED, SETUPS
from tests.validation.rig import etcd, mosquitto, programs, proxy
from tests.validation.services.rig import priority
from tests.validation.setups import Setup

LATE_MS = 15
"""A run is repeated if the client sent more than 1 % of its requests later than this: the machine was too busy."""
REPEATS = 2
"""For each case, at most. After that, late runs are kept, and the report shows their lateness."""
PORTS_PER_CASE = 20
OTHER_PROGRAMS = {store.ETCD: "etcd", store.MOSQUITTO: "mosquitto"}


@dataclass(frozen=True)
class Task:
    name: str
    port: int
    raw: Path | None


@dataclass(frozen=True)
class Outcome:
    name: str
    measurement: store.Measurement | None = None
    log: bytes | None = None
    error: str = ""


def program_of(name: str) -> str:
    return OTHER_PROGRAMS.get(name) or SETUPS[name].proxy


def measure(names: list[str], parallel: int, raw: Path | None = None) -> None:
    """Measure and store the cases. `raw` gets a folder for each, with its configuration, requests, log and figures."""
    programs.require({program_of(name) for name in names})
    if sys.platform != "linux":
        raise programs.RigError("Measuring needs Linux. `make validate RECORDED=1` works everywhere.")
    ports, errors = programs.port_blocks(PORTS_PER_CASE), []
    tasks = [Task(name, next(ports), raw) for name in names]
    with multiprocessing.get_context("fork").Pool(min(parallel, len(tasks)), prepare_worker) as pool:
        for count, outcome in enumerate(pool.imap_unordered(_measure_case, tasks), 1):
            print(f"[{count}/{len(tasks)}] {outcome.name}: {outcome.error or 'measured'}", flush=True)
            if outcome.measurement is None:
                errors.append(outcome.name)
            else:
                store.save(outcome.name, outcome.measurement, outcome.log)
        pool.close()  # terminating could hang: an idle worker may miss SIGTERM while it waits for the queue's lock
        pool.join()
    if errors:
        raise programs.RigError(f"Could not measure {', '.join(errors)}.")


def prepare_worker() -> None:
    """Ask for punctual timers on a busy machine, and stop the proxy when the pool is terminated."""
    os.setsid()  # Linux shares the CPU between sessions first
    priority.raise_session()
    with suppress(PermissionError):
        os.nice(-15)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))


def _measure_case(task: Task) -> Outcome:
    try:
        facts = store.Measurement(version=programs.version(program_of(task.name)), cores=os.cpu_count())
        if task.name == store.ETCD:
            return Outcome(task.name, facts | {"failover_ms": etcd.run(task.port)})
        if task.name == store.MOSQUITTO:
            return Outcome(task.name, facts | {"delivered": mosquitto.run(task.port)})
        return _measure_proxy(SETUPS[task.name], task, facts)
    except (programs.RigError, OSError) as error:
        return Outcome(task.name, error=str(error))


def _measure_proxy(setup: Setup, task: Task, facts: store.Measurement) -> Outcome:
    measurement = facts | {"fingerprint": setup.fingerprint(), "port": task.port, "repeated": 0, "runs": []}
    first_log = None
    while len(measurement["runs"]) < setup.runs:
        figures, log = proxy.run(setup, task.port)
        if figures["client_late_p99_ms"] > LATE_MS and measurement["repeated"] < REPEATS:
            measurement["repeated"] += 1
            continue
        measurement["runs"].append(figures)
        first_log = first_log or log
        if task.raw:
            _write_raw(task.raw / setup.name, setup, measurement, first_log)
    return Outcome(setup.name, measurement, first_log if setup.name in LOGGED else None)


def _write_raw(folder: Path, setup: Setup, measurement: store.Measurement, log: bytes) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    (folder / setup.config_name).write_text(setup.config(measurement["port"]))
    (folder / "access.log.gz").write_bytes(gzip.compress(log, mtime=0))
    (folder / "requests.csv.gz").write_bytes(gzip.compress(setup.requests_csv().encode(), mtime=0))
    facts = {"description": setup.description, "servers": [vars(server) for server in setup.servers], "faults": setup.faults}
    facts |= {"errors": setup.errors, "application": setup.application._asdict(), "post_share": setup.post_share}
    (folder / "real.json").write_text(json.dumps(facts | measurement) + "\n")
