"""Makes a worker ready before its first Run, and compiles in a process of its own what simulations need as machine code."""

import logging
import time
from collections.abc import Iterator
from contextlib import suppress

import numpy as np

from simulator.engine.runtime import compiled
from simulator.engine.runtime.compiled import NotCompiled
from simulator.engine.system import registered
from simulator.parts.balancing.strategies import strategies
from simulator.runs import kernel_cache
from simulator.runs.scheduling import compiler
from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument, bare, parse, with_config
from simulator.scenarios.experiments.replication import record
from simulator.scenarios.library import builtin
from simulator.importers.logs import Recording, scenario

log = logging.getLogger(__name__)

FUNCTIONS = 600
"""How many functions are compiled, about: 470, and after the last of them it takes as long as for 130 more."""


def ready() -> float:
    """Import code and begin one Run of each system, without compiling anything; seconds it took."""
    compiled.elsewhere[0] = True
    compiler.announce()
    compiler.report_progress(1.0 if kernel_cache.has_event_loops() else 0.0)  # the compiler may get no CPU time to check this
    return begin()


def compile_all() -> None:
    """Compile all that is missing, what plain Scenarios need first; then find out how fast experiments are here."""
    with compiler.exclusive():
        compiled.begun = None if kernel_cache.has_event_loops() else _Told()  # tasks wait while progress is below 1
        try:
            warm()
        finally:
            compiled.begun = None  # or the strategies below would report progress again, and never completion
        compiler.report_progress(1.0)  # a strategy that cannot be compiled must hold up nobody but its author
        for document in _choices():
            try:
                play.prepare(document)
            except Exception:  # a custom strategy may raise anything; restarting this process would not help
                log.exception("the strategy %s could not be compiled", document.config["strategy"]["name"])
    from simulator.runs.experiments import speed  # needs Django, which `make test` does without

    speed.measure()


def _choices() -> Iterator[ScenarioDocument]:
    """A Scenario for each strategy that there is."""
    plain = next(document for document in builtin().values() if "strategy" in document.config)
    return (with_config(plain, {"strategy": {"name": name}}) for name in strategies())


def before_task() -> None:
    """Whatever nobody compiles any more is compiled where it is wanted: a new strategy takes a second."""
    compiled.elsewhere[0] = compiler.busy()


class _Told:
    """Tells how much is done, from the functions that have been begun."""

    def __init__(self) -> None:
        self._count = 0

    def __call__(self, _name: str) -> None:
        self._count += 1
        compiler.report_progress(min(self._count / FUNCTIONS, 0.99))


def begin() -> float:
    """Begin one Run of each system, which makes ready what plain Scenarios need; seconds it took.

    Architectures come last: their kernel takes longest to compile, and the first Run that people see is another one.
    """
    began = time.monotonic()
    played = set()
    for document in sorted(builtin().values(), key=lambda document: registered()[document.system].compiled):
        if document.system not in played and not document.recordings():
            with suppress(NotCompiled):  # another process is at it
                next(play.prepare(document).segments())
            played.add(document.system)
    return time.monotonic() - began


def warm() -> float:
    """Compile what an imported log, every built-in Scenario and its suggested lanes need, the quickest first; seconds it took."""
    began = time.monotonic()
    begin()
    replay()
    replicate()
    for quickly in (True, False):
        compiled.quickly[0] = quickly
        for document in builtin().values():
            if document.recordings():
                continue  # its traffic is not part of the program
            for lane in [document, *(with_config(document, lane.config) for lane in document.compare or ())]:
                with suppress(NotCompiled):  # the second time it will be
                    play.prepare(lane)
    return time.monotonic() - began


def replay() -> None:
    """Make ready what plays a log with endpoints."""
    log = Recording("", np.arange(2), np.arange(2), endpoint=np.arange(2), endpoints=("GET /a", "GET /b"))
    play.prepare(parse(scenario(log)), inputs={log.key: log})


def replicate() -> None:
    """Make ready what measures the replications of experiments."""
    document = next(one for one in builtin().values() if one.facts.replicate and not one.recordings() and not one.actions)
    record(parse({**bare(document.document()), "duration_s": 1, "warm_up_s": 0}), 1, 0, {})
