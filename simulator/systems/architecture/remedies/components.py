"""The remedies that change components: balancing, health checks, limits, caches, autoscaling, functions and deploys."""

from collections.abc import Iterator

from simulator.engine.remedy import AFFINITY_FAMILY, Remedy, name_time
from simulator.engine.round_numbers import round_count, round_up
from simulator.engine.words import N_
from simulator.parts.balancing.strategies import named
from simulator.systems.architecture.remedies.draft import WHOLE, Draft
from simulator.systems.architecture.remedies.observed import Observed
from simulator.systems.architecture.remedies.shedding import MAX_LIMIT

STRATEGIES = {"least_connections": N_("Least connections at {where}"), "peak_ewma": N_("Peak EWMA at {where}")}
PROBES = {
    "liveness_probe": (N_("No liveness probe for {where}"), N_("Without liveness probes")),
    "readiness_probe": (N_("No readiness probe for {where}"), N_("Without readiness probes")),
}
DETECTION_MS = 100
LOW_TARGET = 0.5
"""An autoscaler with this target has room for twice the load while new instances start."""
HEADROOM = 3
"""The factor by which a limit is raised, or exceeds the usual need."""
USER_HEADROOM, USER_BURST = 10, 5
"""A rate limit allows this multiple of a user's mean rate, and a burst of so many requests."""
MAX_RESERVATIONS, MAX_DELIVERY_ATTEMPTS, KEEP_ALIVE_S = 3, 100, 600


def list_strategies(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """Balancers with client affinity are changed only by a remedy of their own."""
    balancers = [part for part in draft.config.parts if part.kind == "balancer"]
    affine = [part for part in balancers if named(part.strategy.name).family == AFFINITY_FAMILY]
    for key, title in STRATEGIES.items():
        edits = {part.name: {"strategy": {"name": key}} for part in balancers if part not in affine and part.strategy.name != key}
        yield from draft.offer(key, "strategy", title, edits, setting="strategy")
    edits = {part.name: {"strategy": {"name": "least_connections"}} for part in affine}
    yield from draft.offer("no_affinity", "strategy", N_("Least connections instead of affinity at {where}"), edits, needs="no_affinity")


def list_removals(draft: Draft) -> Iterator[Remedy]:
    """Mechanisms that can turn an overload into an outage. They need no measurement."""
    for option, (title, phrase) in PROBES.items():
        probed = {part.name: {option: None} for part in draft.services if getattr(part, option)}
        yield from draft.offer(f"no_{option}", "health_checks", title, probed, phrase=phrase)
    scaled = {part.name: {"autoscaling": None} for part in draft.services if part.autoscaling}
    title, phrase = N_("No autoscaler for {where}"), N_("Without the autoscaler")
    yield from draft.offer("no_autoscaler", "autoscaling", title, scaled, phrase=phrase)
    pinning = {part.name: {"connection_s": None} for part in draft.config.parts if part.kind == "balancer" and part.connection_s}
    title, phrase = N_("Layer 7 load balancing instead of pinned connections at {where}"), N_("Without pinned connections")
    yield from draft.offer("no_pinning", "strategy", title, pinning, phrase=phrase, needs="no_affinity")


def list_health_checks(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """A readiness probe is how a diagram ejects an instance. No database fails over before its primary's crash can be detected."""
    config, troubled = draft.config, observed["troubled"]
    probe = {"period_s": 1, "failure_threshold": 2, "timeout_s": min(3600, round_up(observed["late_ms"] / 1000))}
    services = [part for part in draft.services if part.name in troubled and part.max_instances > 1 and not part.readiness_probe]
    title = N_("Readiness probe every second for {where}, to eject instances that do not respond")
    yield from draft.offer("readiness_probe", "health_checks", title, {part.name: {"readiness_probe": probe} for part in services})
    faster = {WHOLE: {"detection_ms": DETECTION_MS}} if config.detection_ms > DETECTION_MS else {}
    title = N_("Health checks that detect a crash of any instance within {time}")
    yield from draft.offer("detection", "health_checks", title, faster, values=name_time(DETECTION_MS))
    failover_s = round_up(max(observed["detection_ms"], DETECTION_MS) / 1000)
    stores = [part for part in config.parts if part.kind == "store" and part.name in troubled and part.instances > 1]
    edits = {part.name: {"failover_s": failover_s} for part in stores if part.failover_s > failover_s}
    yield from draft.offer("failover", "health_checks", N_("Failover of {where} within {time}"), edits, values=name_time(1000 * failover_s))


def list_higher_limits(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """A limit can reject or delay calls although the cores are idle."""
    parts = draft.config.parts
    threads = {part.name: {"threads": _raise(part.threads)} for part in draft.services if part.threads}
    yield from draft.offer("more_threads", "limits", N_("More threads for {where}"), threads, setting="queues")
    limited = [part for part in parts if part.kind == "store" or part.kind == "gateway"]
    connections = {part.name: {"connections": _raise(part.connections)} for part in limited if part.connections}
    yield from draft.offer("more_connections", "limits", N_("Higher connection limit at {where}"), connections)
    queues = [part for part in parts if part.kind == "queue" and not part.events]
    deliveries = {part.name: {"at_once": _raise(part.at_once)} for part in queues if part.name in observed["troubled"]}
    yield from draft.offer("more_deliveries", "limits", N_("More concurrent deliveries from {where}"), deliveries)
    unsafe = {link.source for link in draft.links if not draft.calls.is_repeatable(link)}
    few = [part.name for part in queues if part.tries < MAX_DELIVERY_ATTEMPTS]
    title, values = N_("Up to {count} delivery attempts from {where}"), {"count": str(MAX_DELIVERY_ATTEMPTS)}
    edits = {name: {"tries": MAX_DELIVERY_ATTEMPTS} for name in few}
    needs_permission = bool(unsafe.intersection(few))
    yield from draft.offer("redelivery", "retries", title, edits, values=values, needs="unsafe_retries" if needs_permission else None)


def list_gateway_limits(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """Each is listed only if the diagram has clients on which it acts."""
    gateways, clients = [part for part in draft.config.parts if part.kind == "gateway"], draft.config.clients
    if any(part.stalls for part in clients):
        header_s = round_up(max(2, 2 * observed["late_ms"] / 1000))
        slow = {part.name: {"header_s": header_s} for part in gateways if part.header_s > header_s}
        title = N_("Header timeout of {time} at {where}")
        yield from draft.offer("header_timeout", "timeouts", title, slow, setting="stalls", values=name_time(1000 * header_s))
        # A diagram does not say whether its attack is a SYN flood or Slowloris, against which SYN cookies alone do nothing.
        cookies = {part.name: {"cookies": True, **slow.get(part.name, {})} for part in gateways if not part.cookies}
        title = N_("SYN cookies, and a header timeout of at most {time}, at {where}")
        yield from draft.offer("syn_cookies", "limits", title, cookies, setting="stalls", values=name_time(1000 * header_s))
    if any(part.resets for part in clients):
        streams = {part.name: {"streams": part.streams or 100, "counts_cancelled": True} for part in gateways if not part.counts_cancelled}
        yield from draft.offer("stream_limit", "limits", N_("Stream limit that counts cancelled streams at {where}"), streams)
    if any(part.hostile and part.people for part in clients):
        rate = min(1_000_000, round_count(USER_HEADROOM * observed["user_rate_per_s"]))
        limit = {"rate_per_s": rate, "burst": max(rate, USER_BURST), "delay": None, "by_address": True}
        edits = {part.name: limit for part in gateways if not part.rate_per_s or part.rate_per_s > rate or not part.by_address}
        yield from draft.offer(
            "rate_limit", "limits", N_("Rate limit of {rate}/s per IP address at {where}"), edits, values={"rate": str(rate)}
        )


def list_single_flight(draft: Draft) -> Iterator[Remedy]:
    """It needs no measurement."""
    edits = {part.name: {"shared": True} for part in draft.config.parts if part.kind == "cache" and part.target and not part.shared}
    title, phrase = N_("Request coalescing (single-flight) at {where}"), N_("With request coalescing (single-flight)")
    return draft.offer("single_flight", "caching", title, edits, phrase=phrase)


def list_cache_protection(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """Against many misses at once."""
    yield from list_single_flight(draft)
    expiring = [part for part in draft.config.parts if part.kind == "cache" and part.hit_share is None and part.ttl_s]
    stale = {part.name: {"stale_s": part.ttl_s} for part in expiring if not part.stale_s}
    yield from draft.offer("stale_while_revalidate", "caching", N_("Stale-while-revalidate for one more TTL at {where}"), stale)
    jitter = {part.name: {"ttl_jitter": 0.2} for part in expiring if not part.ttl_jitter}
    yield from draft.offer("ttl_jitter", "caching", N_("TTL jitter of 20 % at {where}"), jitter)


def list_autoscaling(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """The startup time is a property of the service, so it stays."""
    scaled = {part.name: part.autoscaling for part in draft.services if part.autoscaling}
    eager = {
        name: {"autoscaling": {"target_utilisation": LOW_TARGET}} for name, now in scaled.items() if now.target_utilisation > LOW_TARGET
    }
    yield from draft.offer("lower_target", "autoscaling", N_("Target utilisation of 50 % for {where}"), eager, companions=("faster_sync",))
    quick = {"sync_s": 5, "metric_window_s": 5}
    edits = {name: {"autoscaling": quick} for name, now in scaled.items() if min(now.sync_s, now.metric_window_s) > 5}
    yield from draft.offer("faster_sync", "autoscaling", N_("Autoscaler that measures and decides every 5 s for {where}"), edits)


def list_function_settings(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """A reservation is also a cap, so each function's is a remedy of its own."""
    functions, late_s = draft.config.functions, min(86_400, round_up(observed["late_ms"] / 1000))
    shared = [part for part in functions if draft.config.functions_at_work and not part.reserved]
    for part in shared[:MAX_RESERVATIONS] if functions[1:] else ():
        count = min(MAX_LIMIT, round_count(HEADROOM * observed["components"][part.name]["present"] + 3))
        title, edits = N_("Reserved concurrency of {count} for {where}"), {part.name: {"reserved": count}}
        yield from draft.offer(f"reserved_{draft.config.parts.index(part)}", "functions", title, edits, values={"count": str(count)})
    waiting = {part.name: {"wait_s": late_s} for part in functions if not part.wait_s}
    title = N_("Queue invocations of {where} for up to {time} instead of throttling them")
    yield from draft.offer("invocation_queue", "functions", title, waiting, values=name_time(1000 * late_s))
    limits = {part.name: {"limit": _raise(part.limit)} for part in functions if part.name in observed["troubled"]}
    yield from draft.offer("more_concurrency", "functions", N_("Higher concurrency limit for {where}"), limits)
    brief = {part.name: {"keep_alive_s": KEEP_ALIVE_S} for part in functions if part.keep_alive_s < KEEP_ALIVE_S and not part.learns}
    yield from draft.offer(
        "keep_alive", "functions", N_("Keep-alive time of {time} for {where}"), brief, values=name_time(1000 * KEEP_ALIVE_S)
    )


def list_deploy_settings(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """An old instance has to serve until its callers know that it stops, and to stay until a new one is ready."""
    rollouts = {part.name: (part.rollout, part.instances) for part in draft.services if part.rollout}
    sleeping, surging = {}, {}
    for name, (rollout, instances) in rollouts.items():
        if rollout.pre_stop_s <= rollout.deregistration_s > 0:
            sleep_s = min(1800, round_up(1.5 * rollout.deregistration_s))
            sleeping[name] = {"rollout": {"pre_stop_s": sleep_s, "grace_s": max(rollout.grace_s, 2 * sleep_s)}}
        surge, unavailable = rollout.limits(instances)
        if unavailable:
            surging[name] = {"rollout": {"recreate": False, "max_unavailable": 0, "max_surge": max(1, surge)}}
    yield from draft.offer("pre_stop", "deploys", N_("preStop sleep that outlasts the endpoint propagation for {where}"), sleeping)
    yield from draft.offer("surge", "deploys", N_("Rolling deploys without unavailable instances for {where}"), surging)


def _raise(limit: int) -> int:
    return min(MAX_LIMIT, round_count(HEADROOM * limit))
