"""`hunt`, and the `Hunt` that it returns."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property

from simulator.judges.consistency.verdict import MODELS
from simulator.python_api import display
from simulator.python_api.arguments import ActionLike, Options, as_int, as_pairs, check_progress, check_token, require_choice, require_type
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.job import Job
from simulator.python_api.outcome import StrictOutcome
from simulator.python_api.pool import Progress
from simulator.python_api.runs import Run, Violation, simulate
from simulator.python_api.scenarios import Scenario, Source, load_scenario
from simulator.python_api.studies import run_job
from simulator.python_api.tables import Table
from simulator.reports.model import Severity
from simulator.studies.hunt import minimization, search
from simulator.studies.hunt.plan import is_long
from simulator.studies.hunt.results import HuntJson
from simulator.studies.hunt.study import HuntStudy
from simulator.studies.hunt.unchecked import unchecked_seeds
from simulator.studies.hunt.verdict import Search, hunt_report

Row = dict[str, object]


class Hunt(StrictOutcome):
    """The result of a fault-injection search. `distviz hunt --json` prints its `summary` and `report`.

    `scenario` has the nemesis on. `url` is the hunt's page if a server computed it.
    """

    def __init__(self, scenario: Scenario, result: HuntJson, stop_at_first: bool, url: str | None) -> None:
        self.scenario, self.url, self._found = scenario, url, result
        self.seeds, self.violations = result["done"], result["violations"]
        self.unchecked = unchecked_seeds(result)
        self.rate, self.interval = result["rate"], search.interval(self.violations, self.seeds)
        self.summary: Row = dict(self._found)
        found = Search.of(scenario.document, self._found, stop_at_first)
        self.report, self._model = hunt_report(found), result["model"]
        self._shrinking = found.shrinking if found.shrinking and found.shrinking["breach"] else None

    @property
    def ok(self) -> bool:
        """Whether no seed had a violation and at least one could be checked. That does not prove the system correct."""
        return self.report.severity is Severity.OK

    @property
    def violation(self) -> Violation | None:
        """The violation that is earliest in simulated time, in the run with all the faults of its seed."""
        earliest = self._found["earliest"]
        return Violation.of(earliest[0], earliest[0]["seed"]) if earliest else None

    @property
    def minimal_violation(self) -> Violation | None:
        """The violation in `minimal_run`. It is of the same invariant as `violation`, but its time and details may differ."""
        shrinking = self._shrinking
        if shrinking is None or shrinking["breach"] is None:
            return None
        return Violation.of({**shrinking["breach"], "property": shrinking["property"]}, shrinking["seed"])

    @property
    def failing_seed(self) -> int | None:
        """The seed of `violation`."""
        return self.violation.seed if self.violation else None

    @property
    def schedule(self) -> Table:
        """The minimal fault schedule: without any one of its actions, the violation does not occur, unless shrinking hit its limit."""
        actions = self._shrinking["actions"] if self._shrinking else []
        rows = ({"at_s": step["at_ns"] / 1e9, "kind": step["kind"], "target": step["target"], "params": step["params"]} for step in actions)
        return Table.from_rows(rows, ("at_s", "kind", "target", "params"))

    @property
    def table(self) -> Table:
        """One row per invariant and coverage check, with the number of seeds that violated or reached it."""
        document = self.scenario.document
        violated, reached = self._found["properties"], self._found["reached"]
        rows: list[Row] = [{"key": self._model, "kind": "model", "seeds": self.violations, "statement": None}] if self._model else []
        rows += [
            {
                "key": prop.key,
                "kind": "invariant" if prop.always else "coverage check",
                "seeds": (violated if prop.always else reached).get(prop.key, 0),
                "statement": prop.sentence,
            }
            for prop in document.facts.actors.properties
            if prop.applies(document.options) and not (prop.always and self._model)
        ]
        return Table.from_rows(rows, ("key", "kind", "seeds", "statement"))

    @cached_property
    def failing_run(self) -> Run | None:
        """The run of the failing seed, with all of its faults."""
        return None if self.failing_seed is None else simulate(self.scenario, seed=self.failing_seed)

    @cached_property
    def minimal_run(self) -> Run | None:
        """The run of the failing seed with only the minimal schedule. Save its `scenario` as a regression test."""
        if self._shrinking is None:
            return None
        document = minimization.scheduled(self.scenario.document, self._shrinking)
        return simulate(Scenario(replace(self.scenario.inputs, document=document, seed=None)))

    def __repr__(self) -> str:
        hint = f"\nTo reproduce it, repeat the hunt with first_seed={self.failing_seed}, seeds=1." if self.violations else ""
        return display.report_text(self.report) + hint

    def _repr_html_(self) -> str:
        return display.report_html(self.report)


def hunt(
    scenario: Source,
    options: Options | None = None,
    *,
    seeds: int = 1000,
    first_seed: int = 1,
    model: str | None = None,
    stop_at_first: bool = False,
    actions: Iterable[ActionLike] = (),
    jobs: int | None = None,
    server: str | None = None,
    token: str | None = None,
    progress: Progress | None = None,
) -> Hunt:
    """Run `seeds` seeds under random faults, and shrink the faults of the earliest violation.

    model: look for histories that violate this consistency model, instead of violated invariants.
    stop_at_first: end with the first seed that has a violation. `Hunt.rate` is then not an unbiased estimate.
    jobs: the number of processes, by default one per core. server, token: use that server's workers instead. Results are identical.
    """
    seeds, first_seed = as_int(seeds), as_int(first_seed)
    check_progress(progress)
    check_token(server, token)
    require_type("stop_at_first", stop_at_first, bool, "True or False")
    if model is not None:
        require_choice("model", model, MODELS)
    if server is not None and stop_at_first:
        raise DistvizError("A server always runs all seeds, so stop_at_first cannot be combined with server.", "stop_at_first")
    loaded = load_scenario(scenario, options, actions=actions)
    with user_errors():
        search.check_seeds(first_seed, seeds, search.MAX_SEED)
        document = search.hunted(loaded.document, pairs=as_pairs(options))
        request = {"seeds": seeds, "first_seed": first_seed, "model": model or "", "stop_at_first": stop_at_first}
        job = Job(HuntStudy, document, request, {}, progress)
        found = run_job(job, jobs, server, token, at_once=is_long(job.study.plan))
    hunted = Scenario(replace(loaded.inputs, document=document, journal=(), seed=None))
    return Hunt(hunted, found, stop_at_first, job.url)
