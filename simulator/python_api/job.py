"""A study while it is computed for a command or a Python program."""

from collections.abc import Callable
from typing import Generic

from simulator.python_api.pool import Progress
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.study import Inputs, Limits, PlanT, Request, ResultsT, Study, TaskT, VerdictT


class Job(Generic[PlanT, TaskT, ResultsT, VerdictT]):
    """A checked request with its results so far, which outlast a Ctrl-C. Creating one raises Mistake if the request is invalid.

    progress: gets each change of the study's progress. on_stage: if set, is called when `results` have grown by a stage.
    url: the study's page, if a server computes it.
    """

    def __init__(
        self,
        kind: type[Study[PlanT, TaskT, ResultsT, VerdictT]],
        document: ScenarioDocument,
        request: Request,
        inputs: Inputs,
        progress: Progress | None = None,
    ) -> None:
        self.request = request
        self.study = kind(document, kind.make_plan(document, request, inputs, Limits()), inputs)
        self.results = self.study.start()
        self.done, self.total = 0, 0
        self.on_stage: Callable[[], None] | None = None
        self.url: str | None = None
        self._progress = progress

    def report(self, done: int, total: int) -> None:
        """Record the progress, once its total is known and some work is done: a caller may divide by either."""
        if done and total and (done, total) != (self.done, self.total):
            self.done, self.total = done, total
            if self._progress:
                self._progress(done, total)

    def conclude(self) -> VerdictT:
        """What the results so far show."""
        return self.study.conclude(self.results)
