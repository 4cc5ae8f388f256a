"""Runs one test of a program and records it."""

import gc
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass, field, replace
from typing import Protocol

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import MAX_NS, MS, S
from simulator.inputs.recorded_run import RecordedRun
from simulator.maelstrom.client import TIMEOUT
from simulator.maelstrom.config import Config
from simulator.maelstrom.outputs import Problem
from simulator.maelstrom.phases import longest_ns, next_step_ns
from simulator.maelstrom.problems import DEPEND_ON_TIMING, EXPLAINED
from simulator.maelstrom.recording import Header, ProgramRecording
from simulator.maelstrom.simulation import MaelstromRun
from simulator.maelstrom.system import start_run
from simulator.programs.command import Command, display_path
from simulator.programs.host import Logging
from simulator.programs.lock_step import LockStepHost
from simulator.programs.real_time import RealTimeHost
from simulator.programs.recorder import Recorder
from simulator.programs.repeatability import Run, first_difference

REPORT_NS = 50 * MS
MAX_NAMED_FILES = 5
NewHost = Callable[[Command, Config, Recorder, Logging], LockStepHost]


@dataclass(frozen=True)
class Trial:
    """What to run. `actions` are checked faults. With `actions_start_ns`, they keep their distance from that start of the load."""

    command: Command
    config: Config
    seed: int
    actions: Sequence[Action] = ()
    actions_start_ns: int | None = None
    logging: Logging = field(default_factory=Logging)


class Observer(Protocol):
    """Follows a test. It is called in the host's loop, so it must return at once: any delay is lag."""

    def recorded(self, line: bytes) -> None:
        """The recording has another entry; see maelstrom/entries.py."""

    def progress(self, now_ns: int, start_ns: int | None, phase: str) -> Iterable[Action]:
        """Called about every REPORT_NS, when all entries and actions up to `now_ns` are known. Returns checked faults to inject now."""

    def injected(self, action: Action, refusal: ActionRefused | None) -> None:
        """An action, with its actual time, was applied or refused."""


def run_test(trial: Trial, observer: Observer | None = None) -> RecordedRun:
    """Run the test. A deterministic one runs twice, to find out whether it is repeatable; `observer` follows the first run."""
    from simulator.python_api.cores import usable_cores  # the engine in a browser has no python_api
    from simulator.python_api.pool import Pool

    # Two runs of a module can share nothing, so the second may use another core.
    with closing(Pool(min(2, usable_cores()) if trial.command.module else 1)) as pool:
        executor = pool.fork()
        again = executor.submit(_run_once, replace(trial, logging=Logging())) if executor else None
        first = _run_once(trial, observer)
        if not trial.config.deterministic or first.recorded.problem in DEPEND_ON_TIMING:
            return first.recorded
        forked = again.result() if again and not again.exception() else None
    return _compared(first, forked or _run_once(same_faults(first.recorded, trial.command)))


def run_hosted(trial: Trial, new_host: NewHost, observers: tuple[Observer | None, Observer | None] = (None, None)) -> RecordedRun:
    """`run_test` for a deterministic test with another kind of host. Each of the two runs has its own observer."""
    first = _run_once(trial, observers[0], new_host)
    if first.recorded.problem in DEPEND_ON_TIMING:
        return first.recorded
    return _compared(first, _run_once(same_faults(first.recorded, trial.command), observers[1], new_host))


def same_faults(recorded: RecordedRun, command: Command) -> Trial:
    """A test of `command` with the options, seed and faults of an earlier one."""
    header = recorded.recording.header
    return Trial(command, header.config, header.seed, recorded.document.deeds(), header.start_ns)


def drive(run: MaelstromRun, host: RealTimeHost | LockStepHost, trial: Trial, observer: Observer | None) -> list[Action]:
    """Advance `run` to its end, and return the actions that were applied."""
    phases, report_ns = run.phases, 0
    planned, applied = deque[Action](), list[Action]()
    is_planned, limit_ns = False, longest_ns(trial.config) + S
    run.advance(0)
    while phases.end_ns is None:
        assert run.now_ns < limit_ns or isinstance(host, RealTimeHost), "every phase of a test ends"
        if not is_planned and phases.start_ns is not None:
            planned, is_planned = _shifted(trial, phases.start_ns), True
        if isinstance(host, RealTimeHost):
            host.flush()
            host.is_measuring = phases.start_ns is not None
            now_ns = host.wait(min(run.next_ns, planned[0].at_ns if planned else MAX_NS))
        else:
            now_ns = run.now_ns + REPORT_NS if is_planned else min(run.next_ns, run.now_ns + REPORT_NS)
        while planned and planned[0].at_ns <= now_ns:
            run.advance(max(run.now_ns, planned[0].at_ns))
            _inject(run, planned.popleft(), applied, observer)
        run.advance(now_ns)
        if observer and now_ns >= report_ns:
            report_ns = now_ns + REPORT_NS
            for action in observer.progress(now_ns - 1, phases.start_ns, phases.phase):
                _inject(run, action, applied, observer)
    return applied


def _compared(first: Run, second: Run) -> RecordedRun:
    if second.recorded.problem in DEPEND_ON_TIMING:
        return second.recorded
    difference = first_difference(first, second)
    return replace(first.recorded.with_header(repeatable=not difference), difference=difference)


def _run_once(trial: Trial, observer: Observer | None = None, new_host: NewHost = LockStepHost) -> Run:
    config = trial.config
    recorder = Recorder(config, listener=observer.recorded if observer else None)
    host = (new_host if config.deterministic else RealTimeHost)(trial.command, config, recorder, trial.logging)
    with closing(host), _without_collections():
        run = start_run(config, trial.seed, host, check=False)
        applied = drive(run, host, trial, observer)
        diagnosis = _diagnose(run, host) if isinstance(host, RealTimeHost) else None
    problem = run.phases.problem
    header = Header(
        program=trial.command.name,
        module=trial.command.module or None,
        config=config,
        seed=trial.seed,
        duration_ns=next_step_ns(run.phases.end_ns or 0),
        actions=[action.document() for action in applied],
        entries=recorder.count,
        start_ns=run.phases.start_ns,
        lag=host.lag.result() if isinstance(host, RealTimeHost) else None,
        diagnosis=(diagnosis.kind, dict(diagnosis.values)) if diagnosis else None,
        starved=host.provenance.starved if not config.deterministic or (problem and problem.kind in DEPEND_ON_TIMING) else None,
        changed_files=tuple(map(display_path, sorted(host.directories.changed)[:MAX_NAMED_FILES])),
    )
    tails = {node: log.tail for node, log in zip(config.nodes, host.logs, strict=True)}
    recorded = RecordedRun(ProgramRecording(header, recorder.packed()), tails, problem=problem.kind if problem else "")
    return Run(recorded, host.checksums, host.times) if isinstance(host, LockStepHost) else Run(recorded)


def _shifted(trial: Trial, start_ns: int) -> deque[Action]:
    shift_ns = 0 if trial.actions_start_ns is None else start_ns - trial.actions_start_ns
    return deque(sorted((replace(action, at_ns=action.at_ns + shift_ns) for action in trial.actions), key=lambda action: action.at_ns))


def _inject(run: MaelstromRun, action: Action, applied: list[Action], observer: Observer | None) -> None:
    action, refusal = replace(action, at_ns=run.now_ns), None
    try:
        run.apply(action)
        applied.append(action)
    except ActionRefused as refused:
        refusal = refused
    if observer:
        observer.injected(action, refusal)


def _diagnose(run: MaelstromRun, host: RealTimeHost) -> Problem | None:
    """Look for unread input or unflushed output at the first node that completed no operation and left a request unanswered."""
    problem, history = run.phases.problem, run.phases.log.history
    if problem:
        node = problem.values.get("node") if problem.kind in EXPLAINED else None
    else:
        working = {record.node for record in history if record.outcome == "ok"}
        node = next((record.node for record in history if record.error == TIMEOUT and record.node not in working), None)
    process = next((process for process in host.processes.values() if process.node == node), None)
    if process:
        host.check_starvation(process)  # the diagnosis ends it
    if process and problem and problem.kind == "no_init_ok" and process.has_unread_input():
        return problem._replace(kind="init_unread")
    return process.diagnose() if process else None


@contextmanager
def _without_collections() -> Iterator[None]:
    """A test makes no cyclic garbage, and a full collection would stall the host."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()
