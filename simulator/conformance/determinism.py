"""Checks that a seed determines the run: when it is repeated, when it is sliced differently, and in processes with other hash seeds."""

import ast
import os
import pickle
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from itertools import zip_longest

from simulator.conformance.fingerprints import Fingerprint, Step, fingerprint
from simulator.conformance.report import Finding, Location, failure, warning
from simulator.conformance.runner import bounded, in_run
from simulator.conformance.source_rules import suspicious_lines
from simulator.conformance.subject import Case, Subject
from simulator.engine.clock import text_s
from simulator.engine.custom.script_systems import definitions
from simulator.scenarios.mistake import counted

HASH_SEEDS = ("1", "2", "3")
MAX_CONFIGS = 3
PROCESS_TIMEOUT_S = 300
"""A backstop: each process has its own watchdog."""
START = "import sys, runpy; sys.path[:] = sys.argv[1:]; runpy.run_module('{}.fingerprints', run_name='__main__')"


class NoProcess(Exception):
    """The runs could not be repeated in another process."""


def check_repeatability(subject: Subject) -> Iterator[Finding]:
    """A run is the same when it is repeated in this process, also without the pauses in which the stage reads gauges."""
    runs = _runs(subject)
    subject.detail = counted(len(runs), "run")
    for case, seed in runs:
        first, second = fingerprint(subject, case, seed), fingerprint(subject, case, seed)
        if first != second:
            yield _difference(
                subject,
                case,
                seed,
                first,
                second,
                "Two runs with the same seed differ.",
                "Look for a clock, a random number or id() from outside the engine, or for state that outlives a run.",
            )
            return
        if (whole := fingerprint(subject, case, seed, first.until_ns)) != first:
            yield _difference(
                subject, case, seed, first, whole, "The run depends on when it is observed.", "Gauges and metrics must not change anything."
            )
            return


def check_hash_order(subject: Subject) -> Iterator[Finding]:
    """A run is the same in processes whose sets of strings have different orders."""
    runs = _runs(subject)
    subject.detail = f"{counted(len(runs), 'run')} in {len(HASH_SEEDS)} processes"
    try:
        with ThreadPoolExecutor(len(HASH_SEEDS)) as threads:
            first, *others = threads.map(partial(_in_process, _request(subject, runs)), HASH_SEEDS)
    except NoProcess as error:
        yield warning(
            f"The system could not be run in another process: {error}", "Workers and parallel hunts need that.", subject.source.keyword("")
        )
        return
    for hash_seed, found in zip(HASH_SEEDS[1:], others, strict=True):
        for (case, seed), expected, actual in zip(runs, first, found, strict=True):
            if expected != actual:
                message = f"The same seed gives different runs with PYTHONHASHSEED={HASH_SEEDS[0]} and PYTHONHASHSEED={hash_seed}."
                yield _difference(
                    subject, case, seed, expected, actual, message, "Iterate over sorted(...) instead of a set, and avoid hash()."
                )
                return


def _runs(subject: Subject) -> list[tuple[Case, int]]:
    cases = subject.distinct_configs[:MAX_CONFIGS]
    return [(case, case.document.seed) for case in cases] + [(bounded(subject, cases[0]).hunted(), seed) for seed in (1, 2)]


def _request(subject: Subject, runs: list[tuple[Case, int]]) -> bytes:
    """Another process imports the system's module. A system from a notebook or a script is sent by value."""
    documents = [(case.key, case.document.document(), seed) for case, seed in runs]
    module = subject.source.entry.__module__
    if not subject.is_inline:
        return pickle.dumps((subject.system.key, module, None, documents))
    import cloudpickle

    is_registered = module not in sys.modules or module in cloudpickle.list_registry_pickle_by_value()
    try:
        if not is_registered:
            cloudpickle.register_pickle_by_value(sys.modules[module])
        return pickle.dumps((subject.system.key, module, cloudpickle.dumps(definitions()[subject.system.key]), documents))
    except (pickle.PicklingError, TypeError, AttributeError, ValueError, RuntimeError) as error:
        raise NoProcess(f"its code uses a global that cannot be copied ({error}).") from None
    finally:
        if not is_registered:
            cloudpickle.unregister_pickle_by_value(sys.modules[module])


def _in_process(request: bytes, hash_seed: str) -> list[Fingerprint]:
    command = [sys.executable, "-P", "-B", "-W", "ignore", "-c", START.format(__package__), *map(str, sys.path)]
    try:
        done = subprocess.run(
            command,
            input=request,
            capture_output=True,
            timeout=PROCESS_TIMEOUT_S,
            check=False,
            env=os.environ | {"PYTHONHASHSEED": hash_seed, "OPENBLAS_NUM_THREADS": "1"},
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        raise NoProcess(f"{type(error).__name__}.") from None
    if done.returncode or not done.stdout:
        raise NoProcess(done.stderr.decode(errors="replace").strip().rpartition("\n")[2] or f"exit code {done.returncode}.")
    return [Fingerprint(until_ns, digest, [Step(*step) for step in steps]) for until_ns, digest, steps in pickle.loads(done.stdout)]


def _difference(subject: Subject, case: Case, seed: int, first: Fingerprint, second: Fingerprint, message: str, advice: str) -> Finding:
    step = next((left or right for left, right in zip_longest(first.steps, second.steps) if left != right), None)
    if step is None:
        return replace(in_run(failure(message, advice, _suspect(subject, None)), case, seed), command=())
    where = f"The first difference is in {step.role}.{step.handler} on {step.node} at {text_s(step.at_ns)}."
    return replace(in_run(failure(f"{message} {where}", advice, _suspect(subject, step)), case, seed), command=())


def _suspect(subject: Subject, step: Step | None) -> Location | None:
    """A suspicious line in the handler of `step`, or else the handler. Without one, the system's first suspicious line."""
    source = subject.source
    lines = [file.at(line) for file in source.files for line, what in suspicious_lines(file) if what != "calls print()"]
    role = next((role for role in subject.roles if step and role.__name__ == step.role), None)
    start = source.function(getattr(role, step.handler)) if role and step else None
    if start is None or not source.has(start.file):
        return lines[0] if lines else source.keyword("")
    end = min(
        (
            node.end_lineno or 0
            for file, node in source.nodes()
            if file.path == start.file and isinstance(node, ast.FunctionDef) and node.lineno >= start.line
        ),
        default=0,
    )
    return next((line for line in lines if line.file == start.file and start.line <= line.line <= end), start)
