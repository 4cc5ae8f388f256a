"""Keeps a hunt in the row of a Hunt, and at its end makes runs of what it has found."""

from collections.abc import Sequence
from typing import cast
from uuid import uuid5

from simulator.engine.words import N_
from simulator.runs import Phrase
from simulator.runs.access import Who
from simulator.runs.models import Chunk, Hunt, Run, State
from simulator.runs.runs.creation import create_again
from simulator.runs.scheduling.leased_work import ATTEMPTS_AT_MOST, Limit
from simulator.runs.studies.stores.store import Finished, Store
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.hunt import minimization
from simulator.studies.hunt.results import Results, Shrinking
from simulator.studies.hunt.tasks import ShrinkStep, Task
from simulator.studies.study import Stage


class HuntStore(Store[Hunt, Task, Results]):
    """The tasks are not stored, because a hunt lists the same ones until their stage is complete."""

    def clear(self) -> None:
        """An empty tally."""
        self._keep(self.study.start())

    def open_stage(self, stage: Stage[Task]) -> None:
        """There is nothing to keep."""

    def read_tasks(self, chunk: Chunk) -> Sequence[Task]:
        """Some seeds, or one step of the shrinking."""
        return self.study.list_tasks(self.read_results()).tasks[chunk.number : chunk.number + chunk.count]

    def find_successor(self, finished: Finished[Task]) -> Task | None:
        """The next step of the shrinking."""
        task, performed = finished[-1]
        if not isinstance(task, ShrinkStep):
            return None
        results = Results(tally=self.row.tally, shrinking=cast(Shrinking, performed.result))
        return next(iter(self.study.list_tasks(results).tasks), None)

    def add(self, chunk: Chunk, finished: Finished[Task]) -> None:
        """To the tally or the shrinking."""
        results = self.read_results()
        self.study.add(results, [(task, performed.result) for task, performed in finished])
        self._keep(results)

    def read_results(self) -> Results:
        """As the row was read."""
        return Results(tally=self.row.tally, shrinking=self.row.shrinking)

    def explain_crashes(self, chunk: Chunk) -> Limit:
        """The tally is valid without a minimal schedule."""
        tasks = self.read_tasks(chunk)
        if isinstance(tasks[0], ShrinkStep):
            sentence = N_("The search is complete, but the worker crashed {count} times while shrinking the fault schedule.")
            return Limit(State.DONE, Phrase(sentence, count=ATTEMPTS_AT_MOST))
        sentence = N_("The worker crashed {count} times on seeds {first} to {last}, so the hunt was aborted.")
        return Limit(State.FAILED, Phrase(sentence, count=ATTEMPTS_AT_MOST, first=tasks[0], last=tasks[-1]))

    def complete(self, results: Results) -> None:
        """Create a run of the worst seed as it was, and one of the minimal schedule."""
        if shrinking := results["shrinking"]:
            document = parse(self.row.document)  # the study's may have a former title
            self.row.worst_run = self._create_run("worst", document, shrinking["seed"])
            if shrinking["breach"]:
                self.row.shrunk_run = self._create_run("shrunk", minimization.scheduled(document, shrinking), shrinking["seed"])

    def _keep(self, results: Results) -> None:
        self.row.tally, self.row.shrinking = results["tally"], results["shrinking"]

    def _create_run(self, name: str, document: ScenarioDocument, seed: int) -> Run:
        hunt = self.row
        who = Who(hunt.owner, hunt.session_key, bool(hunt.session_key))
        return create_again(document, who, seed, id=uuid5(hunt.pk, name), visibility=hunt.visibility, scenario=hunt.scenario)
