"""What is decided before a hunt runs."""

from typing import NotRequired, TypedDict

from simulator.scenarios.document import MAX_SEED, ScenarioDocument
from simulator.studies.hunt.rejection import check_model
from simulator.studies.hunt.request import HuntRequest
from simulator.studies.hunt.search import check_seeds, with_nemesis

MANY_SEEDS = 100


class Plan(TypedDict):
    """The fields of a HuntRequest. max_events: a server's limit for one seed."""

    seeds: int
    first_seed: int
    model: str
    stop_at_first: bool
    max_events: NotRequired[int]


def plan_hunt(document: ScenarioDocument, request: HuntRequest) -> Plan:
    """Raises Mistake."""
    check_seeds(request.first_seed, request.seeds, MAX_SEED)
    with_nemesis(document)  # it refuses a system without invariants
    check_model(request.model, document.facts)
    return Plan(seeds=request.seeds, first_seed=request.first_seed, model=request.model, stop_at_first=request.stop_at_first)


def is_long(plan: Plan) -> bool:
    """Whether it is sure to keep several cores busy."""
    return plan["seeds"] >= MANY_SEEDS and not plan["stop_at_first"]
