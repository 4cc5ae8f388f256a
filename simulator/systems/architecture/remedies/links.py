"""The remedies that change how components call each other: timeouts, deadlines, retries, circuit breakers and connection pools."""

from collections.abc import Iterator
from math import inf

from simulator.engine.remedy import Permission, Remedy, name_time
from simulator.engine.round_numbers import round_count, round_up
from simulator.engine.words import N_
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.diagram import Link
from simulator.systems.architecture.remedies.calls import name_link
from simulator.systems.architecture.remedies.draft import WHOLE, Draft, Edits
from simulator.systems.architecture.remedies.observed import Observed

LONGER = 10
"""The factor by which the shortest link timeout is raised, unless a client timeout says how long is of use."""
MIN_TIMEOUT_MS, MAX_TIMEOUT_MS = 10, 86_400_000
TOKENS, TOKEN_RATIO = 10, 0.1
"""The example of gRPC's proposal A6."""
ATTEMPTS, WIDE_BUDGET = 3, {"budget": 100, "ratio": 0.2}
"""New retries are there to hide errors, so their budget outlasts the detection of a crash, and an error rate of a tenth."""
BREAKER = {"window": 20, "min_calls": 20, "half_open_calls": 3}
RETRY_TITLES = {
    "retries": N_("Up to {count} attempts on {where}"),
    "budgeted_retries": N_("Up to {count} attempts with a retry budget on {where}"),
}


def unbudgeted(config: Config) -> list[Link]:
    """The links that retry without a retry budget."""
    return [link for link in config.links if link.tries > 1 and not link.budget]


def list_fewer_retries(draft: Draft) -> Iterator[Remedy]:
    """They need no measurement."""
    budgets = _edit(unbudgeted(draft.config), budget=TOKENS, ratio=TOKEN_RATIO)
    yield from draft.offer("retry_budget", "retries", N_("Retry budget of 10 % on {where}"), budgets, setting="fewer_retries")
    retrying = [link for link in draft.links if link.tries > 1]
    outer = _edit([link for link in retrying if _is_retried_below(draft, link, retrying)], tries=1)
    yield from draft.offer("inner_retries", "retries", N_("Retries only in the lowest layer, not on {where}"), outer)
    title, phrase = N_("No retries on {where}"), N_("Without retries")
    yield from draft.offer("no_retries", "retries", title, _edit(retrying, tries=1), phrase=phrase, setting="fewer_retries")


def list_longer_timeout(draft: Draft) -> Iterator[Remedy]:
    """It needs no measurement."""
    shortest_ms = min((link.timeout_ms for link in draft.links if link.timeout_ms), default=0)
    client_ms = max((clients.patience_ms or 0 for clients in draft.config.clients), default=0)
    longer_ms = client_ms if client_ms > shortest_ms else min(LONGER * shortest_ms, MAX_TIMEOUT_MS)
    edits = _edit([link for link in draft.links if link.timeout_ms and link.timeout_ms < longer_ms], timeout_ms=longer_ms)
    title, phrase = N_("Longer timeout of {time} on {where}"), N_("With a link timeout of {time}")
    yield from draft.offer("link_timeout", "timeouts", title, edits, phrase=phrase, setting="timeouts", values=name_time(longer_ms))


def list_timeouts(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """A shorter timeout would provoke more retries of a call that is not safe to repeat, so such a link keeps its own."""
    links = [link for link in _list_own(draft) if link.tries == 1 or draft.calls.is_repeatable(link)]
    optional = _shorten([link for link in links if draft.calls.is_optional(link)], observed)
    yield from draft.offer("optional_timeouts", "timeouts", N_("Shorter timeouts for the optional calls on {where}"), optional)
    inner = _shorten([link for link in links if link.target in observed["troubled"] and not draft.calls.is_optional(link)], observed)
    title = N_("Timeouts just above the slowest normal call on {where}")
    yield from draft.offer("timeouts", "timeouts", title, inner, companions=("budgeted_retries",))
    yield from list_longer_timeout(draft)


def list_deadlines(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """Work for a request that nobody waits for any more is wasted."""
    users = [clients for clients in draft.config.clients if not clients.hostile]
    cancelling: Edits = {WHOLE: {"finishes_late_work": False}} if draft.config.finishes_late_work else {}
    timed = [clients for clients in users if clients.patience_ms and (cancelling or not clients.propagates_deadline)]
    propagating = {clients.name: {"propagates_deadline": True} for clients in timed}
    title = N_("Propagate the deadline of {where}, and cancel late work")
    yield from draft.offer("propagation", "deadlines", title, propagating and {**propagating, **cancelling}, setting="deadline")
    names = {clients.name for clients in users}
    longest_ms = max((observed["longest_ms"][name_link(link)] for link in draft.links if link.source in names), default=0.0)
    deadline_ms = min(MAX_TIMEOUT_MS, round_up(max(observed["late_ms"], longest_ms)))
    options = {"patience_ms": deadline_ms, "propagates_deadline": True}
    edits = {clients.name: options for clients in users if deadline_ms < (clients.patience_ms or inf)}
    title = N_("Deadline of {time} for {where}, propagated to all calls")
    yield from draft.offer("deadline", "deadlines", title, edits and {**edits, **cancelling}, values=name_time(deadline_ms))


def list_more_retries(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """In the lowest layer that calls a troubled component, or else in the clients. New retries in several layers would multiply."""
    single = [link for link in _list_own(draft) if link.tries == 1 and link.source not in _list_queues(draft)]
    near = [link for link in single if link.target in observed["troubled"]]
    near = [link for link in near if not _is_retried_below(draft, link, near)]
    outer = [link for link in single if draft.parts[link.source].kind == "clients"]
    backoff_ms = _choose_backoff_ms(observed)
    for place, links in (("", near), ("client_", [] if outer == near else outer)):
        safe = [link for link in links if draft.calls.is_repeatable(link)]
        yield from _offer_retries(draft, place, safe, backoff_ms, None)
        yield from _offer_retries(draft, f"unsafe_{place}", [] if safe == links else links, backoff_ms, "unsafe_retries")


def list_backoffs(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """A short one leaves time for a retry within the SLO. A long one spreads the retries."""
    retrying = [link for link in draft.links if link.tries > 1]
    short_ms, long_ms = _choose_backoff_ms(observed), min(60_000, round_up(2 * observed["late_ms"]))
    shorter = _edit([link for link in retrying if link.backoff_ms > 2 * short_ms], backoff_ms=short_ms)
    title = N_("Shorter backoff of {time} on {where}")
    yield from draft.offer("short_backoff", "retries", title, shorter, setting="backoff", values=name_time(short_ms))
    longer = _edit([link for link in retrying if 2 * link.backoff_ms < long_ms], backoff_ms=long_ms, backoff_most_ms=10 * long_ms)
    title = N_("Longer backoff of {time} on {where}")
    yield from draft.offer("long_backoff", "retries", title, longer, setting="backoff", values=name_time(long_ms))


def list_breakers(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """A breaker stays open for about as long as the calls take that it has let through."""
    links = [link for link in _list_own(draft) if not link.circuit_breaker and link.source not in _list_queues(draft)]
    open_s = min(60, round_up(max(1, 2 * observed["late_ms"] / 1000)))
    breaker, values = {**BREAKER, "open_s": open_s}, name_time(1000 * open_s)
    optional = [link for link in links if draft.calls.is_optional(link)]
    required = [link for link in links if link.target in observed["troubled"] and link not in optional]
    title = N_("Circuit breaker that opens for {time} on {where}")
    for key, chosen, timeouts in (("optional_breakers", optional, "optional_timeouts"), ("breakers", required, "timeouts")):
        edits = _edit(chosen, circuit_breaker=breaker)
        yield from draft.offer(key, "circuit_breakers", title, edits, values=values, companions=(timeouts,))


def list_pools(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """The pools of all instances that can exist must fit into the connections of their database."""
    pooled = [link for link in draft.links if link.pool_size]
    smaller, larger = {}, {}
    for link in pooled:
        size = link.pool_size or 0
        callers = sum(_count_most_instances(draft, other.source) for other in pooled if other.target == link.target)
        room = max(1, (getattr(draft.parts[link.target], "connections", None) or 100_000 * callers) // callers)
        if room < size:
            smaller[name_link(link)] = {"pool_size": room}
        elif room > size:
            larger[name_link(link)] = {"pool_size": min(room, round_count(3 * size))}
    title = N_("Smaller connection pools on {where}, so that all instances can connect")
    yield from draft.offer("smaller_pools", "pools", title, smaller)
    yield from draft.offer("larger_pools", "pools", N_("Larger connection pools on {where}"), larger)


def list_slow_start(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """For as long as a new instance is cold."""
    cold_s = {part.name: min(86_400, round_up(part.warm_up.time_s)) for part in draft.services if part.warm_up}
    edits = {
        name_link(link): {"slow_start_s": cold_s[link.target]} for link in draft.links if link.target in cold_s and not link.slow_start_s
    }
    yield from draft.offer("slow_start", "slow_start", N_("Slow start on {where}"), edits)


def _offer_retries(draft: Draft, prefix: str, links: list[Link], backoff_ms: float, needs: Permission | None) -> Iterator[Remedy]:
    for key, budget in (("budgeted_retries", WIDE_BUDGET), ("retries", {})):
        edits = _edit(links, tries=ATTEMPTS, backoff_ms=backoff_ms, **budget)
        values = {"count": str(ATTEMPTS)}
        yield from draft.offer(prefix + key, "retries", RETRY_TITLES[key], edits, setting="more_retries", values=values, needs=needs)


def _list_own(draft: Draft) -> list[Link]:
    """The links that are used, and that an operator controls: not those of attackers."""
    hostile = {clients.name for clients in draft.config.clients if clients.hostile}
    return [link for link in draft.links if link.source not in hostile and draft.calls.list_endpoints(link)]


def _list_queues(draft: Draft) -> list[str]:
    return [part.name for part in draft.config.parts if part.kind == "queue"]


def _is_retried_below(draft: Draft, link: Link, retrying: list[Link]) -> bool:
    below = {name for name, _endpoint in draft.calls.list_reached(draft.calls.list_endpoints(link))}
    return any(other.source in below and other is not link for other in retrying)


def _shorten(links: list[Link], observed: Observed) -> Edits:
    timeouts_ms = [round_up(max(MIN_TIMEOUT_MS, observed["longest_ms"][name_link(link)])) for link in links]
    pairs = zip(links, timeouts_ms, strict=True)
    return {name_link(link): {"timeout_ms": time_ms} for link, time_ms in pairs if time_ms < (link.timeout_ms or MAX_TIMEOUT_MS)}


def _choose_backoff_ms(observed: Observed) -> float:
    return min(1000, round_up(observed["late_ms"] / 20))


def _count_most_instances(draft: Draft, name: str) -> int:
    part = draft.parts[name]
    if part.kind != "service":
        return getattr(part, "instances", 1)
    return part.max_instances + (part.rollout.limits(part.max_instances)[0] if part.rollout else 0)


def _edit(links: list[Link], **options: object) -> Edits:
    return {name_link(link): options for link in links}
