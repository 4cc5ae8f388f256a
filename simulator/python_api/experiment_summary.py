"""An experiment's summary: the fields of a server's results.json that the scenario and the plan determine."""

import json
from collections.abc import Mapping
from typing import cast

from simulator.python_api.notebook_systems import engine_version
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment.data import LocalExperiment
from simulator.studies.experiment.exports import presentation as results
from simulator.studies.experiment.exports.charts import Summary
from simulator.studies.experiment.exports.warnings import grid_warnings
from simulator.studies.experiment.preparation import requested_fields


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


def _reading(document: ScenarioDocument, recordings: Mapping[str, Recording]) -> dict[str, object] | None:
    """How the replayed log was read, without the fields that quote it."""
    recording = recordings.get(document.config.get("arrivals", {}).get("recording")) if recordings else None
    if recording is None:
        return None
    from simulator.importers.logs.provenance import OF_LINES, provenance

    return {name: value for name, value in provenance(recording).items() if name not in OF_LINES}
