"""The numbers that a load balancer's import had to guess, and the ends of the range in which each is plausible."""

from collections.abc import Mapping

from simulator.scenarios.document import ScenarioDocument, configured
from simulator.scenarios.proxy_origin import Fact
from simulator.scenarios.recordings.fitted import WORKERS_IN_SERVICE_TIMES
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.traffic_facts import (
    MIN_SERVICE_MS,
    find_guesses,
    has_example_traffic,
    limit_workers,
    read_facts,
    write_facts,
)
from simulator.studies.stress.balancer.options import get_balancer
from simulator.studies.stress.guess_records import Extreme, Guesses

HEAVIER = 2
"""One wrong guess may multiply the load by this factor. Example traffic leaves room for that."""
LOWER_RATE, FASTER_SERVICE = 4, 20
"""A still lower rate would leave a run too few requests for a verdict."""
EVENT_LOOP_WORKERS = 200
"""A server with an event loop or a large thread pool handles about so many requests at once."""


def plan_guesses(document: ScenarioDocument, inputs: Mapping[str, Recording]) -> Guesses | None:
    """None if the scenario has neither example traffic nor a guess."""
    config = get_balancer(document)
    most_workers = limit_workers(config)
    if has_example_traffic(document):
        facts = read_facts(config)
        ends = {fact: _list_ends(fact, value, most_workers) for fact, value in find_guesses(document).items()}
    elif _has_least_workers(document, inputs):
        facts = {"workers": min(group.slots for group in config.servers)}
        ends = {"workers": (_choose_many_workers(max(group.slots for group in config.servers), most_workers),)}
    else:
        return None
    extremes = [Extreme(fact=fact, value=value) for fact, values in ends.items() for value in values if value != facts[fact]]
    return Guesses(facts=facts, extremes=extremes)


def apply_extreme(document: ScenarioDocument, extreme: Extreme) -> ScenarioDocument:
    """The scenario in which that value is the true one."""
    return configured(document, write_facts(get_balancer(document), {extreme["fact"]: extreme["value"]}))


def _list_ends(fact: Fact, value: float, most_workers: int) -> tuple[float, ...]:
    if fact == "rate_per_s":
        return value / LOWER_RATE, value * HEAVIER
    if fact == "service_ms":
        return max(MIN_SERVICE_MS, value / FASTER_SERVICE), value * HEAVIER
    return max(1, value // HEAVIER), _choose_many_workers(value, most_workers)


def _choose_many_workers(workers: float, most: int) -> float:
    return min(most, max(EVENT_LOOP_WORKERS, HEAVIER * workers))


def _has_least_workers(document: ScenarioDocument, inputs: Mapping[str, Recording]) -> bool:
    """Whether its workers are those of a log in which no request queued. Such a log shows only that there are no fewer."""
    config = get_balancer(document)
    logs = [inputs[key] for key in document.recordings() if key in inputs]
    if config.service.law != "recorded" or len(logs) != 1:
        return False
    fitted = logs[0].fitted
    if fitted is None or fitted.workers_from != "guessed" or logs[0].work_is in WORKERS_IN_SERVICE_TIMES:
        return False
    return {group.slots for group in config.servers} <= {group.workers for group in fitted.groups}
