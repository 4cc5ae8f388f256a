"""Takes an Experiment out of the database as tables for other tools: a row a Cell, or a row a replication."""

from simulator.runs.access import Who
from simulator.runs.privacy.redaction import redact
from simulator.runs.experiments.presentation import experiment_json
from simulator.studies.experiment.exports.presentation import FORMAT
from simulator.studies.experiment.exports.tables import export_cells, export_replications, like_replications, replication_rows  # noqa: F401
from simulator.runs.models import Experiment
from simulator.studies.experiment.preparation import requested_fields


def export_results(row: Experiment, who: Who) -> dict:
    """The whole Experiment as JSON, with the Scenario and the plan that it was made from: the two fix every number."""
    whole = experiment_json(row, who)
    for mine in ("mine", "stamp", "visibility"):
        del whole[mine]
    inputs = redact({"document": row.document, "plan": requested_fields(row.plan)}, row, who)
    return {"format": FORMAT, "engine_version": row.engine_version, **inputs, **whole}
