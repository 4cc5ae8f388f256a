"""What is added to an experiment's plan before it runs, because it holds for all cells: the late limit, and the facts of a replayed log."""

from collections.abc import Callable, Mapping

import numpy as np

from simulator.reports.replayed_log import LogFacts
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.late_limit import late_limit_ms
from simulator.scenarios.mistake import kept
from simulator.scenarios.recordings.prediction import check_baseline
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment.plan import documents
from simulator.studies.experiment.results import Plan

PREPARED = ("late_ms", "log")


def prepare_plan(document: ScenarioDocument, plan: Plan, inputs_for: Callable[[ScenarioDocument], Mapping[str, Recording]]) -> None:
    """Add the PREPARED fields that apply. `late_ms` is the limit of the SLO, or else the highest default of a grid's cells."""
    cells = list(documents(document, plan))
    if replay := next((cell for cell in cells if cell.recordings()), None):
        plan["log"] = examine_log(replay, inputs_for(replay))
    if not plan["sizing"] and document.facts.experiments.service_time_ms is not None:
        plan["late_ms"] = max(late_limit_ms(cell, inputs_for(cell)) or 0 for cell in cells)


def requested_fields(plan: Plan) -> dict[str, object]:
    """The fields of `plan` that can be requested."""
    return {name: value for name, value in plan.items() if name not in PREPARED}


def examine_log(document: ScenarioDocument, recordings: Mapping[str, Recording]) -> LogFacts:
    """Of several logs, the failures are those of the one with the most."""
    replayed = [recordings[key] for key in document.recordings()]
    failed, rows = max((0 if log.failures is None else int(np.count_nonzero(log.failures)), log.rows) for log in replayed)
    refusal = check_baseline(document, recordings)
    reasons = [refusal.sentence, *refusal.notes] if refusal else []
    facts: LogFacts = {"failed": failed, "rows": rows, "withheld": [kept(reason) for reason in reasons]}
    if refusal and refusal.wrong_load:
        facts["wrong_load"] = refusal.wrong_load
    return facts
