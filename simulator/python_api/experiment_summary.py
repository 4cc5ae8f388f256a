"""An experiment's summary: the fields of a server's results.json that the scenario and the plan determine, and their types."""

import json
from collections.abc import Mapping
from typing import NotRequired, TypedDict, cast

from simulator.python_api.notebook_systems import engine_version
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment.data import LocalExperiment
from simulator.studies.experiment.exports import presentation as results
from simulator.studies.experiment.exports.warnings import grid_warnings
from simulator.studies.experiment.preparation import requested_fields
from simulator.studies.experiment.results import ExperimentAnswer, Metric, SizingTarget
from simulator.studies.experiment.results import LabelledAxis as LabelledAxis


class Summary(TypedDict):
    """The fields of a summary that the tables and charts read. docs/reference/rest.md describes the others."""

    title: str
    seeds: int
    axes: list[LabelledAxis]
    sizing: SizingTarget | None
    answer: ExperimentAnswer
    warnings: list[str]
    metrics: NotRequired[list[Metric]]


def summarise(data: LocalExperiment, document: ScenarioDocument, recordings: Mapping[str, Recording]) -> Summary:
    """The summary of a complete experiment, as plain JSON values."""
    answer = results.answer_of(data)
    totals = {
        total: sum(cast(int, record.get(name, 0)) for cell in data.cells for record in cell.records)
        for total, name in (("events", "events"), ("requests", "sent"))
    }
    summary = json.loads(
        json.dumps(
            {
                "format": results.FORMAT,
                "engine_version": engine_version(data.document),
                "document": data.document,
                "plan": requested_fields(data.plan),
                "state": "done",
                **results.settings_json(data, document),
                "cells_total": len(data.cells),
                "done": data.done,
                "total": data.done,
                **totals,
                **results.results_json(
                    data, document, data.cells, answer, _reading(document, recordings), grid_warnings(document, data.plan)
                ),
            }
        )
    )
    for cell in summary["cells"]:
        del cell["stamp"]  # a server's change counter
    return cast(Summary, summary)


def place(summary: Summary, at: list[int] | list[int | None]) -> str:
    """The name of a position on the axes. An axis whose index is None is left out."""
    return ", ".join(value_name(axis, index) for axis, index in zip(summary["axes"], at, strict=True) if index is not None)


def value_name(axis: LabelledAxis, index: int) -> str:
    """The name of an axis value that can be understood without the axis' title."""
    value = axis["values"][index]
    if "setting" in value or not isinstance(value["value"], int | float | None):
        return value.get("setting", value["label"])
    unit = axis["unit"] if type(value["value"]) in (int, float) else ""
    return f"{axis['title']} = {value['label']}" + ("/s" if unit == "1/s" else f" {unit}".rstrip())


def _reading(document: ScenarioDocument, recordings: Mapping[str, Recording]) -> dict[str, object] | None:
    """How the replayed log was read, without the fields that quote it."""
    recording = recordings.get(document.config.get("arrivals", {}).get("recording")) if recordings else None
    if recording is None:
        return None
    from simulator.importers.logs.provenance import OF_LINES, provenance

    return {name: value for name, value in provenance(recording).items() if name not in OF_LINES}
