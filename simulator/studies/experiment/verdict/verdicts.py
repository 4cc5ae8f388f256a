"""Verdicts for a cell or a sizing probe, from its statistics alone: whether the load is served and whether the SLO is met.

Experiments stored by older versions have no request counts; these are derived from the stored fractions.
"""

from simulator.judges import objective as objectives
from simulator.judges import service
from simulator.judges.messages import slo_with_messages, with_messages
from simulator.judges.objective import Objective, RequestCounts, SloResult
from simulator.judges.service import MAX_ERROR_RATE, LoadVerdict, Users
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.experiment.results import LatencyFacts, Plan


def objective_of(document: ScenarioDocument, plan: Plan) -> Objective | None:
    """The SLO of an experiment: the target of a sizing, or else the scenario's SLO."""
    sizing = plan["sizing"]
    if sizing is None:
        return document.objective
    max_error_rate = sizing.get("failure_share")
    return Objective(
        percentile=float(sizing["percentile"]),
        below_ms=float(sizing["below_ms"]),
        failure_share=MAX_ERROR_RATE if max_error_rate is None else float(max_error_rate),
    )


def request_counts(facts: LatencyFacts) -> tuple[int, int]:
    """The (successful, unsuccessful) requests of all seeds."""
    if "answered" in facts:
        return facts["answered"], facts["unanswered"]
    failed = round(sum(facts.get("outcomes", {}).values()) * facts["requests"])
    return facts["requests"] - failed, failed


def served(facts: LatencyFacts | None, objective: Objective | None) -> LoadVerdict | None:
    """Whether the load was served. None before the first seed."""
    if not facts or facts["stable"] is None:
        return None
    max_error_rate = objective.failure_share if objective else MAX_ERROR_RATE
    succeeded, failed = request_counts(facts)
    requests = service.judge(facts["stable"], succeeded, failed, max_error_rate, unfinished=facts["requests"] - succeeded - failed)
    return with_messages(
        service.with_users(requests, _users(facts), max_error_rate), facts.get("messages", {}), max_error_rate, facts["stable"]
    )


def check_slo(facts: LatencyFacts | None, objective: Objective | None) -> SloResult | None:
    """Check the cell against the SLO. None if there is no SLO or nothing was measured against it."""
    if objective is None or not facts or facts["stable"] is None or (within := facts.get("within")) is None:
        return None
    succeeded, failed = request_counts(facts)
    total = facts.get("asked", succeeded + failed)
    requests = objectives.judge(objective, facts["stable"], RequestCounts(total, round(within["mean"] * total), failed))
    requests = objectives.unless(requests, service.stuck(_users(facts), objective.failure_share))
    return slo_with_messages(requests, facts.get("messages", {}), objective.failure_share)


def _users(facts: LatencyFacts) -> Users:
    return Users(*facts.get("users", (0, 0)))


def meets(facts: LatencyFacts | None, objective: Objective | None) -> bool:
    """Whether the SLO is known to be met."""
    result = check_slo(facts, objective)
    return result is not None and result.met
