"""`Experiment`, the result of `experiment`."""

import os
from dataclasses import replace
from functools import cached_property

from markupsafe import Markup

from simulator.python_api import display, experiment_chart, experiment_tables
from simulator.python_api.arguments import as_int
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.experiment_summary import summarise
from simulator.python_api.runs import Run, simulate
from simulator.python_api.scenarios import Scenario
from simulator.python_api.tables import Table
from simulator.rendering.charts import BarChart, LineChart, render_image
from simulator.rendering.spreadsheet import write_csv
from simulator.reports.model import Report
from simulator.studies.experiment.data import LocalExperiment
from simulator.studies.experiment.exports import page, tables
from simulator.studies.experiment.exports.presentation import grid_of
from simulator.studies.experiment.plan import cell_document
from simulator.studies.experiment.verdict.report import experiment_report


class Experiment:
    """A finished experiment. In Jupyter it displays its verdict, its chart and a table.

    `summary` has the results as a server's results.json gives them. `cells` has one row per configuration, with the columns of
    results.csv. `url` is the experiment's page if a server computed it.
    """

    def __init__(self, scenario: Scenario, data: LocalExperiment, url: str | None = None) -> None:
        self.scenario, self.url = scenario, url
        self._data, self._summary = data, summarise(data, scenario.document, scenario.recordings)
        self.summary = dict(self._summary)
        self.cells = Table.from_rows(tables.export_cells(data))

    @cached_property
    def report(self) -> Report:
        """The verdict with its assumptions, findings and tables."""
        return experiment_report(grid_of(self._data, self.scenario.document, self._summary["answer"]), self.warnings)

    @property
    def verdict(self) -> str:
        """The headline of the report."""
        return str(self.report.headline)

    @property
    def warnings(self) -> list[str]:
        """Reasons to distrust the results, such as a poor calibration or an option that the strategy ignores."""
        return self._summary["warnings"]

    @cached_property
    def replications(self) -> Table:
        """One row per configuration and seed, with the columns of replications.csv."""
        return Table.from_rows(tables.export_replications(self._data))

    @cached_property
    def differences(self) -> Table:
        """`b_mean` minus `a_mean` for the compared values: means of the seeds' own values, unlike the pooled percentiles of `cells`.

        `significant` includes the Holm correction.
        """
        return experiment_tables.differences(self._summary)

    @cached_property
    def ranking(self) -> Table:
        """The values of the compared axis for each metric and each combination of the other axes' values, best first.

        `estimate` is the value in `cells`, which for a percentile is pooled over all seeds. `seed_mean` is the mean of the seeds' own
        values, on which `half` and `differences` are based.
        """
        return experiment_tables.ranking(self._summary, self.cells, self.replications)

    @cached_property
    def load_limits(self) -> Table:
        """If an axis varies the load: the highest load that is stable, also within the error limit and within the SLO, and the knee."""
        return experiment_tables.load_limits(self._summary)

    @cached_property
    def sizes(self) -> Table:
        """For a sizing: the fewest servers, or the highest load, for each combination of the axes' values."""
        return experiment_tables.sizes(self._summary)

    @cached_property
    def overview(self) -> Table:
        """The main estimates of each configuration as text, with their 95 % intervals."""
        return experiment_tables.overview_of(self.report.tables[0])

    def chart(self, metric: str | None = None) -> str:
        """An SVG image of `metric`, such as "mean_ms". The default is p99 latency, a system's first metric, or a sizing's result."""
        return render_image(self._choose_chart(metric), is_standalone=True)

    def run(self, cell: int, seed: int | None = None) -> Run:
        """Simulate the configuration with the number `cell` again, by default with its worst seed, to see what happened."""
        cell = as_int(cell)
        if type(cell) is not int or not 0 <= cell < len(self._data.cells):
            raise DistvizError(f"cell must be an integer from 0 to {len(self._data.cells) - 1}.", "cell")
        chosen = self._data.cells[cell]
        with user_errors():
            document = cell_document(self.scenario.document, self._data.plan, tuple(chosen.at), chosen.servers)
        worst = chosen.facts and chosen.facts["worst"]
        assert worst is not None, "the experiment is complete"
        return simulate(Scenario(replace(self.scenario.inputs, document=document)), seed=worst["seed"] if seed is None else seed)

    def html(self) -> str:
        """The report as one HTML page that works offline."""
        system = self.scenario.document.facts
        limits = {"modelled": system.modelled, "left_out": system.left_out}
        return page.as_html(self._data, self.summary, limits, page.request_body(self._data))

    def save(self, path: str | os.PathLike[str]) -> None:
        """Write `cells` to a .csv file, `summary` to a .json file, the report to an .html file, or the chart to an .svg file."""
        writers = {".json": lambda: display.json_file(self.summary), ".csv": self._csv, ".html": self.html, ".svg": self.chart}
        refusal = "The name must end in .csv (the cells), .json (the results), .html (the report) or .svg (a chart)."
        display.save_as(path, writers, refusal)

    def _csv(self) -> str:
        return write_csv([self.cells.columns, *(row.values() for row in self.cells)])

    def __repr__(self) -> str:
        return "\n".join([display.report_text(self.report), repr(self.overview), self.report.tables[0].note])

    def _repr_html_(self) -> str:
        chart = Markup(render_image(self._choose_chart(None), is_standalone=False))
        return display.as_html(self.verdict, [*display.list_parts(self.report), chart, self.overview, self.report.tables[0].note])

    def _choose_chart(self, metric: str | None) -> LineChart | BarChart:
        if metric is None and self._summary["sizing"]:
            return experiment_chart.sizing_chart(self._summary)
        known = experiment_tables.quantities(self._summary, self.cells)
        quantity = next(iter(known.values()), None) if metric is None else known.get(str(metric).removeprefix("metrics."))
        if quantity is None and metric is None:
            return BarChart("No metric was reported.", [])
        if quantity is None:
            raise DistvizError(f"metric must be one of: {', '.join(known)}.", "metric")
        return experiment_chart.metric_chart(self._summary, self.cells, quantity)
