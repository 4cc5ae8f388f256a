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
    summary=N_("Your own diagram of services, caches, queues and databases that call each other."),
    usual={"strategy": ("round_robin", "power_of_two", "least_connections")},
    config=Config, actions=ACTIONS, performs=PERFORMS, kernel="actors", compiled=True, cast=cast,
    estimate=expected_events, parse_estimate=measures.calls_added_up, costs=costs,
    messages=(Call, Answer), properties=tuple(PROMISES.values()), twins=TWINS,
    story=STORY, roles={}, presets=PRESETS, gauges=measures.GAUGES, hue=(), status=(), committed=(),
    measures=(*MEASURES, Measure("metrics.retries", better=-1), Measure("metrics.hits", better=1),
              Measure("metrics.unpublished", better=-1), Measure("metrics.unwritten", better=-1),
              Measure("metrics.goodput", better=1), *[Measure(f"metrics.{name}", better=-1) for name, _title in COUNTED.values()],
              Measure("metrics.twice", better=-1),
              Measure("metrics.cost_per_h", better=-1), Measure("stable", N_("No queue grows without bound"), "yes", 1)),
    unjudged=N_("Clients request pages and place orders instead of reading and writing single values, so there is no history for a "
                "consistency checker. See the invariants for violations."),
    sources=("gRPC, proposals A6 and A9", "H. Garcia-Molina, K. Salem, Sagas, SIGMOD 1987",
             "L. Kleinrock, Queueing Systems, volume 1, 1975"),
    modelled=(
        N_("CPU cores, thread pools, backlogs and network delay; sequential, parallel and probabilistic calls."),
        N_("Per-attempt timeouts. The client's deadline is propagated, and work is cancelled when it expires (this can be turned off)."),
        N_("Retries with exponential backoff and gRPC's retry budget. Full jitter by default, or gRPC's 20 % jitter."),
        N_("Caches with keys, capacity, TTL and single-flight; databases with a primary, replication lag and failover."),
        N_("Queues with redelivery; sagas that compensate even after the orchestrator crashes; side effects that must happen at most "
           "once."),
        N_("Dual writes to a database and a queue, with or without a transactional outbox; spoofed responses, tampered and replayed "
           "messages, Byzantine replicas, stolen tokens, and their mitigations."),
        N_("Serverless functions with cold starts, limits, timeouts and list prices, with presets for three providers; event redelivery."),
        N_("Layer 4 and layer 7 load balancers. Gateways with TLS, authentication, load shedding, and limits per IP address, account "
           "and connection."),
        N_("Memory limits on concurrent calls per instance, and group commit of disk writes."),
        N_("Crashes, pauses, slow instances, link failures, message loss, availability zones and changing load."),
    ),
    left_out=(
        N_("Status codes: every failure is retried and costs a token, whereas gRPC retries only selected codes and has no per-attempt "
           "timeout."),
        N_("Cancellation when an attempt times out: the server keeps processing the abandoned call."),
        N_("Free tiers, and the rounding of billed time and memory."),
        N_("Bandwidth and serialization cost."),
        N_("CPU cores of an execution environment: target utilisation is based on concurrent calls, not CPU time."),
        N_("Out-of-memory kills, request priorities, and closing abusive connections."),
        N_("The data itself: a database tracks the version of each key, not its value."),
    ),
)
