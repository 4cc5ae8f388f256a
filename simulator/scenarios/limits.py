"""Rejects a scenario that cannot run within the memory and time limits, before it is started."""

from collections.abc import Mapping
from dataclasses import dataclass
from math import isinf

from simulator.engine.cost import MB, NODES_AT_MOST, Cost
from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase, TooMuchWork
from simulator.scenarios.size import naming_fields

INTERPRETER_MB = 250
"""The minimum memory that a worker uses before a run starts."""
FASTER_MACHINE = 2
"""Allowance for a machine that is this many times as fast as the reference machine."""

TOO_MUCH_MEMORY = N_("The scenario needs at least {count:,} MB of memory, but the limit per run is {most:,} MB: {advice}.")
TOO_MUCH_TIME = N_("The scenario needs about {count:,} s to compute, but the limit per run is {most:,} s: {advice}.")
NEVER_ADVANCES = N_("Simulated time would never advance, because nothing in this loop takes time: raise {field} above 0.")
TOO_MANY_NODES = N_("The scenario has {count:,} nodes, but the limit is {most:,}: {advice}.")
FEWER_NODES = N_("reduce the number of nodes")


@dataclass(frozen=True, slots=True)
class Limits:
    """The limits of the process that computes one run."""

    memory_mb: int
    seconds: float


def check_limits(document: ScenarioDocument, inputs: Mapping[str, object], limits: Limits, varied: bool = False) -> None:
    """Raise Mistake (413) for the most expensive option if a limit is exceeded. `inputs` has the recordings that the config names.

    `varied`: a journal or an experiment will change the servers or the load, so an overload in `document` itself does not count.
    """
    system = document.facts
    if system.admission.node_count and (count := system.admission.node_count(document.options)) > NODES_AT_MOST:
        raise Mistake("config", Phrase(TOO_MANY_NODES, count=count, most=NODES_AT_MOST, advice=Phrase(FEWER_NODES)), status=413)
    with naming_fields():
        costs = list(system.admission.costs(document.options, document.duration_ns, inputs)) if system.admission.costs else []
    costs = [cost for cost in costs if not (cost.of_overload and (varied or document.actions))]
    if not costs:
        return
    largest, slowest = max(costs, key=lambda cost: cost.memory_bytes), max(costs, key=lambda cost: cost.cpu_s)
    if isinf(slowest.cpu_s):
        field = f"config.{slowest.option}"
        raise Mistake(field, Phrase(NEVER_ADVANCES, field=field), status=413)
    memory_mb, cpu_s = INTERPRETER_MB + sum(cost.memory_bytes for cost in costs) / MB, sum(cost.cpu_s for cost in costs)
    if memory_mb > limits.memory_mb:
        raise _rejection(TOO_MUCH_MEMORY, memory_mb, limits.memory_mb, largest)
    if cpu_s > limits.seconds * FASTER_MACHINE:
        raise _rejection(TOO_MUCH_TIME, cpu_s, limits.seconds, slowest)


def _rejection(sentence: str, count: float, most: float, cost: Cost) -> TooMuchWork:
    field = f"config.{cost.option}"
    return TooMuchWork(field, Phrase(sentence, count=round(count), most=most, advice=Phrase(cost.advice, field=field)))
