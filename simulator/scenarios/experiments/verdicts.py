"""Verdicts for a cell or a sizing probe, from its statistics alone: whether the load is served and whether the SLO is met.

Experiments stored by older versions have no request counts; these are derived from the stored fractions.
"""

from collections.abc import Mapping
from typing import Any

from simulator.judges import objective as objectives
from simulator.judges import service
from simulator.judges.messages import held_with_messages, with_messages
from simulator.judges.objective import Account, Held, Objective
from simulator.judges.service import FAILURES_AT_MOST, Service, Users

Facts = Mapping[str, Any]


def objective_of(document: Any, plan: Mapping[str, Any]) -> Objective | None:
    """The SLO of an experiment: the target of a sizing, or else the scenario's SLO."""
    sizing = plan["sizing"]
    if sizing is None:
        found: Objective | None = document.objective
        return found
    most = sizing.get("failure_share")
    return Objective(percentile=float(sizing["percentile"]), below_ms=float(sizing["below_ms"]),
                     failure_share=FAILURES_AT_MOST if most is None else float(most))


def unanswered(facts: Facts) -> tuple[int, int]:
    """The (successful, unsuccessful) requests of all seeds."""
    if "answered" in facts:
        return facts["answered"], facts["unanswered"]
    missed = round(sum(facts.get("outcomes", {}).values()) * facts["requests"])
    return facts["requests"] - missed, missed


def served(facts: Facts, objective: Objective | None) -> Service | None:
    """Whether the load was served. None before the first seed."""
    if not facts or facts["stable"] is None:
        return None
    most = objective.failure_share if objective else FAILURES_AT_MOST
    answered, missed = unanswered(facts)
    requests = service.judge(facts["stable"], answered, missed, most, unfinished=facts["requests"] - answered - missed)
    return with_messages(service.with_users(requests, _users(facts), most), facts.get("messages", {}), most, facts["stable"])


def held(facts: Facts, objective: Objective | None) -> Held | None:
    """Check the cell against the SLO. None if there is no SLO or nothing was measured against it."""
    if objective is None or not facts or facts["stable"] is None or facts.get("within") is None:
        return None
    answered, missed = unanswered(facts)
    asked = facts.get("asked", answered + missed)
    requests = objectives.judge(objective, facts["stable"], Account(asked, round(facts["within"]["mean"] * asked), missed))
    requests = objectives.unless(requests, service.stuck(_users(facts), objective.failure_share))
    return held_with_messages(requests, facts.get("messages", {}), objective.failure_share)


def _users(facts: Facts) -> Users:
    return Users(*facts.get("users", (0, 0)))


def meets(facts: Facts, objective: Objective | None) -> bool:
    """Whether the SLO is known to be met."""
    found = held(facts, objective)
    return found is not None and found.met
