"""An experiment as one HTML page: the question, the results and the assumptions."""

from collections.abc import Mapping
from typing import cast

from simulator.rendering.pages import render
from simulator.rendering.slo_text import format_slo
from simulator.studies.experiment.data import ExperimentData
from simulator.studies.experiment.exports import charts, labels
from simulator.studies.experiment.preparation import requested_fields

Json = Mapping[str, object]


def request_body(row: ExperimentData) -> dict[str, object]:
    """The body of the POST request that reproduces an experiment."""
    return {"document": row.document, **{name: value for name, value in requested_fields(row.plan).items() if value is not None}}


def as_html(row: ExperimentData, facts: Json, system: Json, request: Json) -> str:
    """The page in the active language. facts: the experiment as JSON. system: has "modelled" and "left_out". request: see above."""
    summary = cast(charts.Summary, facts)
    tails = [] if "metrics" in summary else [charts.chart_tails(row, summary)]
    return render(
        "studies/experiment/exports/page.html.jinja",
        facts=facts,
        system=system,
        request=request,
        slo=format_slo(cast(Json | None, facts["sizing"] or facts["objective"])),
        charts=[chart for chart in (*charts.chart_estimates(summary), *tails) if chart],
        chart_replay=charts.chart_replay,
        labels=labels,
    )
