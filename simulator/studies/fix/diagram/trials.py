"""Builds and runs the trials of a candidate in the tests of the search."""

from simulator.judges.objective import Objective
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.fix.diagram.checks import CHECKS, add_check
from simulator.studies.fix.diagram.records import Column
from simulator.studies.question import edits
from simulator.studies.question.guesses import AS_DRAWN
from simulator.studies.question.trials import Lab, Trial, get_diagram, is_steady
from simulator.studies.stress.diagram.records import Baseline, CellRecord, Details, Setup
from simulator.studies.stress.diagram.runs import Runner
from simulator.studies.stress.diagram.suite import ALL_DOWN
from simulator.studies.stress.diagram.trials import build_cell_trial, build_steady, settle
from simulator.studies.stress.request import StressRequest
from simulator.studies.stress.suite import OWN
from simulator.studies.stress.tasks import Task


class Trials:
    """Those of one diagram: the user's, or a candidate. setup: of the user's, which says what is normal and where faults hit."""

    def __init__(self, document: ScenarioDocument, request: StressRequest, details: Details, setup: Setup) -> None:
        self._document, self._request, self._details = document, request, details
        self._steady = build_steady(document, request, setup, AS_DRAWN)
        self.baseline = self._adapt(setup["baselines"][0])
        self._setup = setup | {"baselines": [self.baseline]}

    def build(self, column: Column) -> Trial:
        """Its runs differ only in the seed."""
        test = self._details["tests"][column["test"]]
        if test["key"] in CHECKS:
            return add_check(settle(self._steady, self.baseline["busy_cores"], test["timing"]), test)
        if column["key"] != OWN:
            return build_cell_trial(self._document, self._request, self._details, self._setup, Task(column["row"], column["test"]))
        # Unlike the stress test, it keeps a varying load, the nemesis, and the instances that an autoscaler starts with.
        config = edits.with_load(get_diagram(self._document), self._request.load)
        actions = sorted(self._document.deeds(), key=lambda action: action.at_ns)
        slo = Objective.model_validate(self._setup["slo"])
        return Trial(config, actions, self._document.seed, slo, test["timing"]["end_s"], test["timing"]["warm_s"])

    def run(self, lab: Lab, column: Column, seeds: list[int], follows: bool) -> CellRecord:
        """follows: go on until it has recovered. That is always done where recovering passes the test, and never under changing load."""
        test, trial = self._details["tests"][column["test"]], self.build(column)
        is_calm = is_steady(trial.config) and not trial.config.nemesis.rate_per_s
        if not (is_calm and trial.actions and (follows or test["key"] == ALL_DOWN)):
            test = test | {"is_lasting": True}
        return Runner(lab, self._request, self._details).run_trial(self._setup, trial, test, self.baseline, seeds)

    def _adapt(self, baseline: Baseline) -> Baseline:
        """With this diagram's instances, of which a crash must hit one that exists."""
        parts = settle(self._steady, baseline["busy_cores"], self._details["timing"]).config.parts
        nodes = {part.name: edits.instances(part) for part in parts}
        critical = {name: node if node in nodes[name] else nodes[name][0] for name, node in baseline["critical"].items()}
        return baseline | {"instances": {name: len(nodes[name]) for name in baseline["instances"]}, "critical": critical}
