"""`simulate`, and the `Run` that it returns."""

import os
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Self

from simulator.advice.simulation_advice import advice_for
from simulator.engine.measure import MeasureChange, compared
from simulator.engine.metrics.timeline import Timeline
from simulator.engine.runtime.garbage import rare_collections
from simulator.inputs.simulation_inputs import log_summary
from simulator.python_api import display, run_tables
from simulator.python_api.arguments import ActionLike, Options, check_progress, require_choice, require_type
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.outcome import Outcome
from simulator.python_api.scenarios import Scenario, Source, load_scenario
from simulator.python_api.tables import Table, flattened
from simulator.rendering.told import told
from simulator.reports.model import Report, Severity
from simulator.reports.result import Result
from simulator.reports.run import corrected_sentences, run_report
from simulator.scenarios import play
from simulator.scenarios.kernels import compile_on_demand
from simulator.scenarios.local_limits import check_run

if TYPE_CHECKING:
    from simulator.python_api.pool import Progress
    from simulator.scenarios import summary as summary_types
    from simulator.studies.causes.verdict import Causes

Row = dict[str, object]
SUMMARY_TABLES = {
    "servers": "servers",
    "balancers": "balancers",
    "classes": "classes",
    "components": "parts",
    "connection_pools": "connection_pools",
    "queues": "queues",
    "endpoints": "requests",
}
"""Tables that a summary may hold: their names here, and their keys there."""


@dataclass(frozen=True)
class Violation:
    """The first violation of an invariant in a run."""

    invariant: str
    at_ns: int
    message: str
    seed: int

    @classmethod
    def of(cls, finding: "summary_types.Violation", seed: int) -> Self:
        """From a row of a summary's `breaches`, or a hunt's finding."""
        message = told({"template": finding["template"], "values": finding["values"]})
        return cls(finding["property"], finding["at_ns"], message, seed)

    def __str__(self) -> str:
        return f"{self.invariant} violated at {display.seconds(self.at_ns)}: {self.message}"


class Run(Outcome):
    """A finished simulation. In Jupyter it displays the stage. `result` is what its report is made from."""

    def __init__(
        self, scenario: Scenario, summary: dict[str, object], warnings: Iterable[str] = (), timeline: Timeline | None = None
    ) -> None:
        self.result = Result(scenario.document, summary, timeline, scenario.journal, [*warnings])
        self.scenario = scenario
        self.warnings = [*map(str, self.result.warnings)]
        self._tables: dict[str, Table] = {}

    @cached_property
    def summary(self) -> dict[str, object]:
        """What `distviz simulate --json` prints."""
        return {**self.result.raw, **corrected_sentences(self.result), "report": self.report.document(str)}

    @property
    def seed(self) -> int:
        """The seed of the run."""
        return self.scenario.seed

    @property
    def digest(self) -> str:
        """The hash of the whole trace. It is the same on every machine."""
        return self.result.summary["digest"]

    @property
    def violations(self) -> list[Violation]:
        """The violated invariants, earliest first."""
        return [Violation.of(row, self.seed) for row in self.result.summary.get("breaches", ())]

    @property
    def ok(self) -> bool:
        """Whether no invariant was violated and, where there is a request load, it was sustained and met its SLO.

        The test of a recorded program must also have a verdict.
        """
        if self.scenario.document.facts.replays_program:
            return self.report.severity is Severity.OK
        slo = self.result.summary.get("objective")
        return not self.violations and self.result.summary.get("served") is not False and (slo is None or slo["met"] is True)

    @cached_property
    def report(self) -> Report:  # type: ignore[override]  # a cached property can be assigned too
        """The verdict with its assumptions, findings and tables."""
        return run_report(self.result)

    @cached_property
    def causes(self) -> "Causes":
        """The faults and mechanisms that caused the run's problem. The first use simulates the alternatives."""
        from simulator.studies.causes.tasks import find_causes
        from simulator.studies.causes.verdict import has_problem

        facts = self.scenario.document.facts
        if facts.kernel == "actors" and facts.actors.check_nodes and not facts.compiled and has_problem(self.result):
            self._again(lambda playing: Table.from_rows([play.finish(playing)]))  # a custom system's code may have changed since
        with user_errors():
            return find_causes(self.result, self.seed, self.scenario.inputs.replayed)

    @cached_property
    def metrics(self) -> Table:
        """The system's main figures: key, title, value and unit. The unit "share" is a fraction of 1."""
        rows = measures_of(self)
        return Table.from_rows({"key": row["key"], "title": row["title"], "value": row["before"], "unit": row["unit"]} for row in rows)

    def metric(self, key: str) -> float | None:
        """A number by its dotted path in the summary, such as "latency_ms.p99" or "metrics.elections". None if it is unknown."""
        own = {f"metrics.{row['key']}": row["value"] for row in self.result.summary.get("metrics", ())}
        values = flattened(self.result.raw) | own | {str(row["key"]): row["value"] for row in self.metrics}
        numbers = {name: value for name, value in values.items() if isinstance(value, int | float | None)}
        require_choice("key", key, list(numbers))
        return numbers[key]

    @property
    def table_names(self) -> list[str]:
        """The names that `table` accepts for this system."""
        return ["metrics", *run_tables.readers(self.scenario.document), *self._stored_tables]

    def table(self, name: str) -> Table:
        """One of `table_names`."""
        require_type("name", name, str, "a string")
        if name not in self.table_names:
            raise DistvizError(f"A run of {self.scenario.system} has no table {name}. Its tables are: {', '.join(self.table_names)}.")
        if name == "metrics":
            return self.metrics
        if name in SUMMARY_TABLES:
            return Table.from_rows(map(flattened, self._stored_tables[name]))
        if name not in self._tables:
            self._tables[name] = self._again(run_tables.readers(self.scenario.document)[name])
        return self._tables[name]

    @property
    def series(self) -> Table:
        """Counters and latencies, sampled up to 2,000 times over the run."""
        return self.table("series")

    @property
    def requests(self) -> Table:
        """Every request of a load balancer or every call of an architecture, warm-up included."""
        return self.table("requests")

    @property
    def messages(self) -> Table:
        """Every message of a protocol."""
        return self.table("messages")

    @property
    def operations(self) -> Table:
        """Every client operation of a protocol."""
        return self.table("operations")

    def explain(self, invariant: str | None = None) -> Table:
        """The chain of events that caused the violation of `invariant`, by default the earliest one."""
        require_type("invariant", invariant, str | None, "a string")
        violated = [violation.invariant for violation in self.violations]
        if not violated or invariant not in (None, *violated):
            raise DistvizError(f"The violated invariants are: {', '.join(violated)}." if violated else "No invariant was violated.")
        facts = self.scenario.document.facts
        return self._again(lambda playing: run_tables.explanation(playing, facts, invariant or violated[0]))

    def html(self, *, interactive: bool = False) -> str:
        """The stage as one HTML page that plays offline. An `interactive` one also holds the engine, to inject faults."""
        from simulator.python_api.stage import engine_for, stage_html

        with user_errors():
            scenario = load_scenario(self.scenario)
            return stage_html([scenario], digests=[self.digest], engine=engine_for(scenario) if interactive else None)

    def save(self, path: str | os.PathLike[str], *, interactive: bool = False) -> None:
        """Write `html()` to a file."""
        display.save_page(lambda: self.html(interactive=interactive), path)

    def open(self, *, interactive: bool = False) -> Path:
        """Show the stage in the browser, and return the temporary file."""
        from simulator.python_api.stage import open_in_browser

        return open_in_browser(self.html(interactive=interactive), self.scenario.system)

    def __repr__(self) -> str:
        text = f"{display.printable(self.scenario.heading)}, seed {self.seed}: {display.report_text(self.report)}"
        return "\n".join([text, *(display.printable(f"Invariant {violation}") for violation in self.violations)])

    def _repr_html_(self) -> str:
        from simulator.python_api.stage import inline

        stage = inline(self.html, self.scenario.document.facts.kernel, self.result.summary["events"])
        return display.report_html(self.report) + stage

    @property
    def _stored_tables(self) -> dict[str, list[Row]]:
        """The rows of those SUMMARY_TABLES that this system has."""
        return {name: rows for name, key in SUMMARY_TABLES.items() if isinstance(rows := self.result.raw.get(key), list)}

    def _again(self, read: run_tables.Reader) -> Table:
        with user_errors(), rare_collections():
            playing = _prepare(load_scenario(self.scenario))
            table = read(playing)
        if playing.digest() != self.digest:
            raise DistvizError(
                "The system now gives another result than in this run: its code has changed, or it is not deterministic. "
                "Call simulate again."
            )
        return table


def simulate(
    scenario: Source,
    options: Options | None = None,
    *,
    seed: int | None = None,
    actions: Iterable[ActionLike] = (),
    objective: str | None = None,
    progress: "Progress | None" = None,
) -> Run:
    """Run a scenario to its end. The arguments are those of `load_scenario`; `progress` gets simulated nanoseconds."""
    check_progress(progress)
    loaded = load_scenario(scenario, options, seed=seed, actions=actions, objective=objective)
    inputs = loaded.inputs
    with user_errors(), compile_on_demand():
        check_run(loaded.document, loaded.journal, inputs.replayed)
        playing = _prepare(loaded)
        summary = play.finish(playing, progress and (lambda: progress(playing.now_ns, loaded.document.duration_ns)))
        summary |= log_summary(inputs)
        advice, timeline = advice_for(inputs, playing), playing.timeline()
        playing.close()
    return Run(loaded, summary | advice.document(always_warnings=bool(inputs.log or inputs.setup)), advice.warnings, timeline)


def measures_of(run: Run) -> list[MeasureChange]:
    """The rows of `run.metrics`, with each value as "before"."""
    return compared(run.scenario.document.facts.reporting.measures, run.result.raw, None)


def _prepare(scenario: Scenario) -> play.Playing:
    with compile_on_demand():
        return play.prepare(scenario.document, scenario.seed, scenario.journal, scenario.inputs.replayed)
