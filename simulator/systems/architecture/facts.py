"""What everybody else needs to know of architectures: options, Actions, promises, measures, and how a run is built."""


from types import SimpleNamespace
from typing import Any

from simulator.engine.measure import Measure
from simulator.engine.replication import Order, Replication
from simulator.engine.system import System
from simulator.engine.totals import MEASURES
from simulator.engine.words import N_
from simulator.systems.architecture import measures
from simulator.systems.architecture.actions import ACTIONS, PERFORMS
from simulator.systems.architecture.attacks import COUNTED
from simulator.systems.architecture.config import TWINS, Config
from simulator.systems.architecture.costs import costs, expected_events
from simulator.systems.architecture.messages import Answer, Call
from simulator.systems.architecture.presets import PRESETS
from simulator.systems.architecture.promises import PROMISES
from simulator.systems.architecture.story import STORY


def cast(config: Config) -> dict[str, Any]:
    """The instances, by their names; the role of each is the name of its part."""
    return {f"{part.name}-{number}": SimpleNamespace(role=part.name) for part in config.parts for number in range(getattr(part,
        "instances", 1))}


def build(config: Config, seed: int, cut: Any, inputs: Any, header: dict[str, Any], keep: bool = True) -> Any:
    """A Simulation of `config`; the kernel is compiled, or found in its cache, only here."""
    from simulator.systems.architecture.simulation import Architecture

    return Architecture(ARCHITECTURE, config, seed, cut, inputs, header, keep)


def replicate(config: Config, seed: int, order: Order) -> Replication:
    """A whole run for its numbers only."""
    from simulator.systems.architecture.replicate import replicate

    return replicate(ARCHITECTURE, config, seed, order)


def losing(config: Config, path: str, count: int) -> list[dict[str, Any]] | None:
    """Actions that crash the first `count` instances of the part that `path` counts, at time 0; None where it counts none."""
    head, _dot, rest = path.partition(".")
    place, _dot, tail = rest.partition(".")
    if (head, tail) != ("parts", "instances") or not place.isdecimal() or int(place) >= len(config.parts):
        return None
    part = config.parts[int(place)]
    if not hasattr(part, "instances"):
        return None
    return [{"at_ns": 0, "kind": "crash", "target": f"{part.name}-{number}", "params": {}} for number in range(count)]


def settles(config: Config) -> bool:
    """Whether the load is the same at all times, and nothing breaks by itself."""
    laws = [part.arrivals.law for part in config.parts if part.kind == "clients"]
    return not config.nemesis.rate_per_s and not {"curve", "recorded"} & {*laws}


ARCHITECTURE = System(
    key="architecture", build=build, replicate=replicate, losing=losing, settles=settles,
    loads=tuple(f"parts.*.arrivals.{name}" for name in ("rate_per_s", "low_rate_per_s", "high_rate_per_s", "clients")),
    title=N_("Architecture"),
    summary=N_("Services, caches, queues and stores that ask each other, as you draw them."),
    usual={"strategy": ("round_robin", "power_of_two", "least_connections")},
    config=Config, actions=ACTIONS, performs=PERFORMS, kernel="actors", compiled=True, cast=cast,
    estimate=expected_events, parse_estimate=measures.calls_added_up, costs=costs,
    messages=(Call, Answer), properties=tuple(PROMISES.values()), twins=TWINS,
    story=STORY, roles={}, presets=PRESETS, gauges=measures.GAUGES, hue=(), status=(), committed=(),
    measures=(*MEASURES, Measure("metrics.retries", better=-1), Measure("metrics.hits", better=1),
              Measure("metrics.unpublished", better=-1), Measure("metrics.unwritten", better=-1),
              Measure("metrics.goodput", better=1), *[Measure(f"metrics.{name}", better=-1) for name, _title in COUNTED.values()],
              Measure("metrics.twice", better=-1),
              Measure("metrics.cost_per_h", better=-1), Measure("stable", N_("No queue keeps growing"), "yes", 1)),
    unjudged=N_("Its clients ask for pages and orders, not for single values that a judge of consistency could follow. "
               "What was broken, the promises say."),
    sources=("gRPC, proposals A6 and A9", "H. Garcia-Molina, K. Salem, Sagas, SIGMOD 1987",
             "L. Kleinrock, Queueing Systems, volume 1, 1975"),
    modelled=(
        N_("Work on cores, threads and backlogs, delays of links; calls in sequence, together, and only sometimes."),
        N_("Timeouts of attempts. A client's deadline is propagated, and work is cancelled when it expires, unless that is switched off."),
        N_("Retries with exponential back-off and gRPC's retry budget. Jitter is full, or gRPC's 20 % as an option."),
        N_("Caches with keys, size and time to live; one fetches for all; stores with a leader, copies that lag, and a change of leader."),
        N_("Queues that hand on until it is done; sagas that undo, also after a crash of who leads them; deeds that must happen once."),
        N_("A row and a message about it, with an outbox or without; false answers, changed and replayed messages, lying replicas, "
           "stolen tokens, and what defends against them."),
        N_("Functions with cold starts, limits, timeouts and list prices, with presets of three providers; redelivery of events."),
        N_("Balancers of layers 4 and 7. Gateways with TLS, authentication, load shedding, and limits by address, account and connection."),
        N_("Memory that bounds the calls of an instance, and disks that flush writes together."),
        N_("Crashes, pauses, slow instances, cut and lossy links, zones, a changing load."),
    ),
    left_out=(
        N_("Status codes: every failure is retried and takes a token, whereas gRPC retries chosen codes and has no per-attempt timeout."),
        N_("Cancellation at the timeout of an attempt: the server continues with the abandoned call."),
        N_("Free tiers, and the rounding of billed time and memory."),
        N_("Bandwidth, and the cost of packing and unpacking messages."),
        N_("The cores of an environment: a provider with a target utilisation counts calls, not CPU time."),
        N_("Processes that are killed for lack of memory, priorities among requests, and connections that are closed for abuse."),
        N_("Data itself: a store knows the version of each thing, not what it says."),
    ),
)
