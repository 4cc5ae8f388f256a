"""The runners of a task whose runs have different late limits."""

from simulator.studies.stress.balancer.cells import Runner
from simulator.studies.stress.balancer.plan import Details
from simulator.studies.stress.balancer.timing import STEPS
from simulator.studies.stress.suite import PlannedTest
from simulator.studies.study import Beat, Inputs, Performed


class Runners:
    """Adds up what they cost. steps: see Runner."""

    def __init__(self, inputs: Inputs, beat: Beat, steps: int = STEPS) -> None:
        self._inputs, self._beat, self._steps = inputs, beat, steps
        self._started: list[Runner] = []

    def start(self, details: Details, test: PlannedTest) -> Runner:
        """A runner with the late limits of this plan and test."""
        self._started.append(Runner.from_plan(details, self._inputs, self._beat, self._steps, test))
        return self._started[-1]

    def finish(self, result: object) -> Performed:
        """The task's result with the cost of all runs."""
        return Performed(result, sum(runner.events for runner in self._started), sum(runner.requests for runner in self._started))
