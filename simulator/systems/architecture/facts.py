"""Declares the system to the engine: its options, actions, invariants and measures, and how a run is built."""

from __future__ import annotations

from collections.abc import Mapping
from types import SimpleNamespace
from typing import TYPE_CHECKING

from simulator.engine.measure import Measure
from simulator.engine.replication import Order, Replication
from simulator.engine.simulation import Plan
from simulator.engine.system import define_system
from simulator.engine.totals import MEASURES
from simulator.engine.words import N_
from simulator.systems.architecture import measures
from simulator.systems.architecture.actions import ACTIONS, PERFORMS
from simulator.systems.architecture.comparison import CLIENT_MEASURES, service_time_ms
from simulator.systems.architecture.component_targets import COMPONENT_ACTIONS
from simulator.systems.architecture.config import BUGS, Config
from simulator.systems.architecture.estimates.costs import costs, expected_events, overload
from simulator.systems.architecture.findings import FINDINGS
from simulator.systems.architecture.invariants import INVARIANTS
from simulator.systems.architecture.messages import Answer, Call
from simulator.systems.architecture.presets import PRESETS
from simulator.systems.architecture.story import STORY
from simulator.systems.architecture.suspects import list_suspects
from simulator.systems.architecture.translation.attacks import THREAT_METRICS

if TYPE_CHECKING:
    from simulator.systems.architecture.simulation import Architecture, Header


def cast(config: Config) -> dict[str, SimpleNamespace]:
    """The instances by id. The role of each is the name of its component."""
    return {instance: SimpleNamespace(role=role) for instance, role in config.instance_roles.items()}


def build(config: Config, seed: int, cut: Plan, inputs: Mapping[str, object], header: Header, keep: bool = True) -> Architecture:
    """Create a simulation. The import is lazy, so that only code that simulates loads Numba and the kernel."""
    from simulator.systems.architecture.simulation import Architecture

    return Architecture(ARCHITECTURE, config, seed, cut, inputs, header, keep)


def replicate(config: Config, seed: int, order: Order) -> Replication:
    """Run one replication of an experiment."""
    from simulator.systems.architecture.replicate import replicate

    return replicate(ARCHITECTURE, config, seed, order)


def lose_instances(config: Config, path: str, count: int) -> list[dict[str, object]] | None:
    """Actions that crash the first `count` instances of a component at time 0; None unless `path` names its option `instances`."""
    head, _dot, rest = path.partition(".")
    index, _dot, tail = rest.partition(".")
    if (head, tail) != ("parts", "instances") or not index.isdecimal() or int(index) >= len(config.parts):
        return None
    part = config.parts[int(index)]
    if not hasattr(part, "instances"):
        return None
    return [{"at_ns": 0, "kind": "crash", "target": f"{part.name}-{number}", "params": {}} for number in range(count)]


def has_steady_state(config: Config) -> bool:
    """Whether the load is stationary and the nemesis is off."""
    arrivals = {client.arrivals.law for client in config.clients}
    return not config.nemesis.rate_per_s and not {"curve", "recorded"} & arrivals


ARCHITECTURE = define_system(
    key="architecture",
    build=build,
    replicate=replicate,
    lose_servers=lose_instances,
    settles=has_steady_state,
    loads=tuple(f"parts.*.arrivals.{name}" for name in ("rate_per_s", "low_rate_per_s", "high_rate_per_s", "clients")),
    title=N_("Architecture"),
    summary=N_("Your own diagram of services, caches, queues and databases that call each other."),
    default_axes={"strategy": ("round_robin", "power_of_two", "least_connections")},
    config=Config,
    actions=ACTIONS,
    performs=PERFORMS,
    role_targets=COMPONENT_ACTIONS,
    kernel="actors",
    compiled=True,
    cast=cast,
    estimate=expected_events,
    parse_estimate=measures.legacy_estimate,
    costs=costs,
    overload=overload,
    messages=(Call, Answer),
    properties=tuple(INVARIANTS.values()),
    twins=BUGS,
    story=STORY,
    roles={},
    presets=PRESETS,
    findings=FINDINGS,
    gauges=measures.GAUGES,
    hue=(),
    status=(),
    committed=(),
    client_measures=CLIENT_MEASURES,
    suspects=list_suspects,
    service_time_ms=service_time_ms,
    measures=(
        *MEASURES,
        Measure("metrics.retries", better=-1),
        Measure("metrics.hits", better=1),
        Measure("metrics.unpublished", better=-1),
        Measure("metrics.unwritten", better=-1),
        Measure("metrics.goodput", better=1),
        *[Measure(f"metrics.{name}", better=-1) for name, _title in THREAT_METRICS.values()],
        Measure("metrics.twice", better=-1),
        Measure("metrics.cost_per_h", better=-1),
        Measure("stable", N_("No queue grows without bound"), "yes", 1),
    ),
    unjudged=N_(
        "Clients request pages and place orders rather than reading and writing individual keys, so there is no history for a "
        "consistency checker to analyse. Correctness is checked with invariants instead."
    ),
    sources=(
        "gRPC, proposals A6 and A9",
        "H. Garcia-Molina, K. Salem, Sagas, SIGMOD 1987",
        "L. Kleinrock, Queueing Systems, volume 1, 1975",
    ),
    modelled=(
        N_("CPU cores, thread pools, backlogs and network delay; sequential, parallel and probabilistic calls."),
        N_("Per-attempt timeouts and deadline propagation. Work is cancelled when the client's deadline expires (this can be turned off)."),
        N_("Retries with exponential backoff and gRPC's retry budget. Full jitter by default, or gRPC's 20 % jitter."),
        N_(
            "Caches with per-key entries, a size limit, TTLs and request coalescing (single-flight); databases with a primary, "
            "replication lag and failover."
        ),
        N_(
            "Queues with redelivery; sagas that run their compensations even after the orchestrator crashes; side effects that must not "
            "happen more than once."
        ),
        N_(
            "Dual writes to a database and a queue, with or without a transactional outbox. Attacks and their mitigations: spoofed "
            "responses, tampered and replayed messages, Byzantine replicas and stolen tokens."
        ),
        N_(
            "Serverless functions with cold starts, scaling and concurrency limits, timeouts and list prices, including presets for "
            "three cloud providers; redelivery of events."
        ),
        N_(
            "Layer 4 and layer 7 load balancers. Gateways with TLS, authentication, load shedding, and limits per IP address, account "
            "and connection."
        ),
        N_("Per-instance memory, which limits the number of concurrent calls; group commit of disk writes."),
        N_("Autoscaling by CPU utilisation (Kubernetes HPA), rolling deploys with draining, and circuit breakers (Resilience4j)."),
        N_("Readiness and liveness probes that queue like calls, restarts with backoff, cold instances and slow start."),
        N_("Crashes, pauses, slow instances, errors, link failures, message loss, availability zones and changing load."),
    ),
    left_out=(
        N_(
            "Status codes: in this model, any failure can be retried and counts against the retry budget. Real gRPC retries only the "
            "configured status codes and has no per-attempt timeout."
        ),
        N_("Cancellation when an attempt times out: in this model, the server keeps processing the abandoned call."),
        N_("Free tiers, and the rounding of billed time and memory."),
        N_("Bandwidth and serialization cost."),
        N_("CPU cores of an execution environment: in this model, target utilisation is based on concurrent invocations, not CPU time."),
        N_("Out-of-memory kills, request priorities, and closing abusive connections."),
        N_("Autoscaling on other metrics than CPU, the age of metrics, node capacity, and rollbacks."),
        N_("Startup probes, probes that test a dependency, and automatic restarts after a crash."),
        N_("Circuit breakers for each calling instance, time-based windows and slow-call thresholds."),
        N_("The data itself: a database tracks the version of each key, not its value."),
    ),
)
