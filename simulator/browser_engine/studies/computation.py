"""Computes any study a few tasks at a time. The page asks for each slice, so the work stops when the page stops asking."""

from math import ceil
from time import monotonic
from typing import Literal, NoReturn

from pydantic import JsonValue

from simulator.browser_engine import budget
from simulator.browser_engine.failures import NEEDS_RECORDING, as_mistake
from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.registry import AnyStudy
from simulator.studies.study import Beat, Limits, Request

LIMITS = Limits(seeds=3, cell_requests=120_000)
MAX_REQUESTS = 100_000_000
"""In all runs together. A stress test exceeds it only with chosen seeds, durations or loads."""
MAX_RUNS = 100_000
"""Most protocols have no estimate of their events, so only this limits a hunt."""
SLICE_S = 0.6
"""A slice ends with the first task after this time. Each one may cost a description of the whole table."""

TOO_LARGE = N_(
    "This needs about {count:,} requests, but the limit in the browser is {most:,}. Use fewer seeds, tests or strategies, "
    "or an installed distviz."
)
TOO_MANY_RUNS = N_("This needs {count:,} runs, but the limit in the browser is {most:,}. Use fewer seeds, or an installed distviz.")


def plan_study(kind: type[AnyStudy], document: ScenarioDocument, request: Request) -> AnyStudy:
    """The study with a plan for a browser. Raises Mistake, also if it is too large for one."""
    study = kind(document, kind.make_plan(document, request, _NoRecordings(), LIMITS))
    runs, requests = study.estimate()
    if requests > MAX_REQUESTS:
        raise Mistake("seeds", Phrase(TOO_LARGE, count=ceil(requests / 1e6) * 1_000_000, most=MAX_REQUESTS), status=413)
    if runs > MAX_RUNS:
        raise Mistake("seeds", Phrase(TOO_MANY_RUNS, count=runs, most=MAX_RUNS), status=413)
    return study


class Computation:
    """A study as far as it is computed."""

    def __init__(self, study: AnyStudy) -> None:
        self.study = study
        self.results = study.start()
        self.state: Literal["running", "done", "cancelled", "failed", "budget"] = "running"
        self.error: Phrase | None = None
        self._begin_stage()

    @property
    def done(self) -> int:
        """The progress, in the study's own unit."""
        return self._stage.done + self._finished * self._stage.step

    @property
    def total(self) -> int:
        """In the same unit; 0 while it is not known."""
        return self._stage.total

    def advance(self) -> None:
        """Compute one slice. If a package is missing, the worker repeats the call, and the finished tasks are kept."""
        started = monotonic()
        max_memory = budget.max_memory_bytes()

        def check_memory() -> None:
            if budget.memory_bytes() > max_memory:
                raise MemoryError

        try:
            while self.state == "running":
                if not self._is_stage_over:
                    self._perform_task(check_memory)
                if self._is_stage_over:
                    self._begin_stage()
                if monotonic() - started >= SLICE_S:
                    break
        except Exception as error:
            mistake = as_mistake(error)
            self.state = "budget" if mistake.status == 413 else "failed"
            self.error = mistake.sentence

    def cancel(self) -> None:
        """Compute no further, and keep the results."""
        if self.state == "running":
            self.state = "cancelled"

    def resume(self) -> None:
        """Continue after a cancellation or a failure."""
        if self.state != "done":
            self.state, self.error = "running", None

    def restore(self, dumped: JsonValue) -> None:
        """Take the results that an earlier worker computed. Raises Mistake unless they are complete: a study cannot list half a stage."""
        try:
            results = self.study.load(dumped)
            is_complete = not self.study.list_tasks(results).tasks
        except (LookupError, TypeError, ValueError):
            is_complete = False
        if not is_complete:
            raise Mistake("results", N_("These results are incomplete or damaged."))
        self.results, self.error = results, None
        self._begin_stage()

    def _begin_stage(self) -> None:
        self._stage = self.study.list_tasks(self.results)
        self._finished, self._is_stage_over = 0, False
        if not self._stage.tasks:
            self.state = "done"

    def _perform_task(self, beat: Beat) -> None:
        task = self._stage.tasks[self._finished]
        with rare_collections():
            performed = self.study.perform(task, self.study.find_setup(self.results), beat)
        self.study.add(self.results, [(task, performed.result)])
        self._finished += 1
        self._is_stage_over = performed.ends_stage or self._finished == len(self._stage.tasks)


class _NoRecordings(dict[str, NoReturn]):
    """A request can name a recording that its scenario does not, as the value on an experiment's axis."""

    def __missing__(self, key: str) -> NoReturn:
        raise Mistake("request", NEEDS_RECORDING)
