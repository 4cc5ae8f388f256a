"""The time after which the requests of an experiment count as late. It is planned once, so that all cells are judged alike."""

from collections.abc import Callable, Mapping

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.plan import documents
from simulator.scenarios.experiments.results import Plan
from simulator.scenarios.late_limit import late_limit_ms


def add_late_limit(document: ScenarioDocument, plan: Plan, inputs_for: Callable[[ScenarioDocument], Mapping[str, object]]) -> None:
    """Give a grid under load its `late_ms`: the limit of the SLO, or else the highest default of its cells."""
    if plan["sizing"] or document.facts.service_time_ms is None:
        return
    plan["late_ms"] = max(late_limit_ms(cell, inputs_for(cell)) or 0 for cell in documents(document, dict(plan)))


def without_late_limit(plan: Plan) -> dict[str, object]:
    """The fields of `plan` that can be requested."""
    return {name: value for name, value in plan.items() if name != "late_ms"}
