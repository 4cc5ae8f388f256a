"""`compare`: several strategies or option sets on the same traffic."""

import os
from collections.abc import Collection, Iterable, Mapping, Sequence, Set
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from simulator.python_api import display
from simulator.python_api.arguments import ActionLike, Options, check_progress
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.runs import Run, measures_of, simulate
from simulator.python_api.scenarios import Scenario, Source, load_scenario, variable
from simulator.python_api.tables import Table
from simulator.reports.comparison import comparison_report
from simulator.reports.model import Report
from simulator.reports.sentences import by_lanes
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.local_limits import check_run

if TYPE_CHECKING:
    from simulator.python_api.pool import Progress


MAX_LANES_ON_STAGE = 4
CURRENT = "current"
"""The lane with the unchanged scenario."""


class Comparison:
    """Runs with the same seed, traffic and actions. `comparison["label"]` is one of them. In Jupyter it displays the stage."""

    def __init__(self, runs: Mapping[str, Run]) -> None:
        self.runs = dict(runs)

    @property
    def summary(self) -> dict[str, dict[str, object]]:
        """The summary of each run, by label."""
        return {label: run.summary for label, run in self.runs.items()}

    @cached_property
    def table(self) -> Table:
        """One row per lane, with its label and `Run.metrics` by key. An overloaded lane has no latencies."""
        return Table.from_rows(({"lane": label, **_figures(run)} for label, run in self.runs.items()), ["lane", *self._metric_rows()])

    @cached_property
    def metrics(self) -> Table:
        """The same figures with one row per metric and one column per lane."""
        rows = self._metric_rows()
        columns = {"metric": [row["title"] for row in rows.values()], "unit": [row["unit"] for row in rows.values()]}
        return Table(
            columns
            | {
                f"{label} " if label in columns else label: [figures.get(key) for key in rows]
                for label, figures in zip(self.runs, map(_figures, self.runs.values()), strict=True)
            }
        )

    @cached_property
    def report(self) -> Report:
        """The verdict with its assumptions and findings, and the lanes' totals."""
        return comparison_report({label: run.result for label, run in self.runs.items()})

    @property
    def verdict(self) -> str:
        """The headline of the report: which lane is better, or why none is."""
        return str(self.report.headline)

    @property
    def warnings(self) -> list[str]:
        """The warnings of all lanes. One that concerns only some of them names those."""
        return [*map(str, by_lanes([(label, run.warnings) for label, run in self.runs.items()]))]

    def html(self) -> str:
        """The lanes side by side, as one HTML page that plays offline."""
        from simulator.python_api.stage import stage_html

        if len(self.runs) > MAX_LANES_ON_STAGE:
            raise DistvizError(f"The stage shows at most {MAX_LANES_ON_STAGE} lanes, and this comparison has {len(self.runs)}.")
        with user_errors():
            runs = self.runs.values()
            return stage_html([load_scenario(run.scenario) for run in runs], list(self.runs), digests=[run.digest for run in runs])

    def save(self, path: str | os.PathLike[str]) -> None:
        """Write `html()` to a file."""
        display.save_page(self.html, path)

    def open(self) -> Path:
        """Show the stage in the browser, and return the temporary file."""
        from simulator.python_api.stage import open_in_browser

        return open_in_browser(self.html(), "comparison")

    def __getitem__(self, label: str) -> Run:
        if label not in self.runs:
            raise KeyError(f"There is no lane {label}. The lanes are: {', '.join(self.runs)}.")
        return self.runs[label]

    def __repr__(self) -> str:
        return display.report_text(self.report, tables=True)

    def _repr_html_(self) -> str:
        from simulator.python_api.stage import inline

        runs = list(self.runs.values())
        events = sum(run.result.summary["events"] for run in runs)
        stage = inline(self.html, runs[0].scenario.document.facts.kernel, events)
        return display.report_html(self.report, tables=True) + stage

    def _metric_rows(self) -> dict[str, dict[str, object]]:
        fullest_first = sorted((run.metrics for run in self.runs.values()), key=len, reverse=True)
        return {str(row["key"]): row for metrics in fullest_first for row in metrics}


def compare(
    scenario: Source,
    lanes: Sequence[str] | Mapping[str, Options] | None = None,
    *,
    options: Options | None = None,
    seed: int | None = None,
    actions: Iterable[ActionLike] = (),
    objective: str | None = None,
    progress: "Progress | None" = None,
) -> Comparison:
    """Run two or more variants of a scenario with one seed. To learn whether a difference is significant, use `experiment`.

    lanes: options by label, or names: strategies, planted bugs or "current". By default, the lanes that the scenario suggests.
    The other arguments apply to all lanes, as in `load_scenario`.
    """
    check_progress(progress)
    suggested = variable(load_scenario(scenario))
    base = load_scenario(suggested, options, seed=seed, actions=actions, objective=objective)
    variants = {label: _lane(base, label, changes) for label, changes in _lanes(suggested, lanes).items()}
    with user_errors():  # before the first lane has been simulated
        for variant in variants.values():
            check_run(variant.document, variant.journal, variant.inputs.replayed)
    total_ns = sum(variant.document.duration_ns for variant in variants.values())
    runs: dict[str, Run] = {}

    def report(done_ns: int, _total_ns: int) -> None:
        finished_ns = sum(run.scenario.document.duration_ns for run in runs.values())
        if progress:
            progress(finished_ns + done_ns, total_ns)

    for label, variant in variants.items():
        runs[label] = simulate(variant, progress=report if progress else None)
    return Comparison(runs)


def named_lane(document: ScenarioDocument, name: str) -> dict[str, object]:
    """The options of a lane that is named after a strategy or, in a system without strategies, a planted bug."""
    return {} if name == CURRENT else {"strategy.name" if document.system == "load_balancer" else "faulty": name}


def _lanes(scenario: Scenario, lanes: Sequence[str] | Mapping[str, Options] | None) -> dict[str, Options]:
    if lanes is None:
        found = {lane["title"]: lane["config"] for lane in scenario.document.lanes("en")}
        if not found:
            raise DistvizError("This scenario suggests no lanes, so specify the strategies or options to compare.", "lanes")
    elif isinstance(lanes, Mapping):
        found = {str(label): changes for label, changes in lanes.items()}
    elif isinstance(lanes, Collection) and not isinstance(lanes, str | Set) and all(isinstance(name, str) for name in lanes):
        found = {str(name): named_lane(scenario.document, str(name)) for name in lanes}
    else:
        raise DistvizError('lanes must be a list of strategies or planted bugs, or options by label: {"three": {"clients": 3}}.', "lanes")
    if len(found) < 2:
        raise DistvizError("A comparison needs at least two different lanes.", "lanes")
    return found


def _lane(base: Scenario, label: str, changes: Options) -> Scenario:
    try:
        lane = load_scenario(base, changes)
    except DistvizError as error:
        raise DistvizError(f"Lane {label}: {error}", error.field) from None
    if lane.seed != base.seed:
        raise DistvizError(f"Lane {label}: all lanes share one seed. To vary the seed, run an experiment.", "seed")
    return lane


def _figures(run: Run) -> dict[str, float | None]:
    return {row["key"]: row["before"] for row in measures_of(run)}
