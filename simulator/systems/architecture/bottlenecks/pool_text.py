"""The sentence about a bottleneck that is a connection pool or a database's connection limit, or for which calls wait at a pool."""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.systems.architecture.bottlenecks.bottleneck import FAULTS, SATURATED, Bottleneck
from simulator.systems.architecture.bottlenecks.bottleneck_text import FAILING, percent
from simulator.systems.architecture.options.diagram import Drawn

POOL = {
    "calm": N_(
        "No component is saturated. The connection pool from {part} to {target} would saturate first: {share} % of its connections are "
        "in use."
    ),
    "full": N_(
        "The connection pool from {part} to {target} is the bottleneck at {share} % utilisation, although almost no requests are queued "
        "for it."
    ),
    "alone": N_("The connection pool from {part} to {target} is saturated."),
    "queued": N_("The connection pool from {part} to {target} is saturated; {count} requests are queued for it."),
    "upstream": N_("The connection pool from {part} to {target} is saturated; as a result, {count} requests are queued at {where}."),
    "messages": N_("The connection pool from {part} to {target} is saturated; {count} messages are queued in {where}."),
    "timeouts": N_("The connection pool from {part} to {target} is saturated; {share} % of its calls get no connection in time."),
    "rejects": N_(
        "The connection pool from {part} to {target} is saturated; as a result, {where} rejects {share} % of its incoming calls."
    ),
}
LIMIT = {
    "calm": N_(
        "No component is saturated. The connections of {part} would run out first: the pools want {wanted}, and max_connections is {limit}."
    ),
    "alone": N_("{part} is out of connections: the pools want {wanted}, and max_connections is {limit}."),
    "upstream": N_(
        "{part} is out of connections: the pools want {wanted}, and max_connections is {limit}. {count} requests are queued at {where}."
    ),
    "messages": N_(
        "{part} is out of connections: the pools want {wanted}, and max_connections is {limit}. {count} messages are queued in {where}."
    ),
    "timeouts": N_(
        "{part} is out of connections: the pools want {wanted}, and max_connections is {limit}. {share} % of the calls from {where} get "
        "no connection in time."
    ),
    "rejects": N_(
        "{part} is out of connections: the pools want {wanted}, and max_connections is {limit}. {where} rejects {share} % of its "
        "incoming calls."
    ),
}
LIMIT |= {"full": LIMIT["alone"], "queued": LIMIT["upstream"]}
DEADLOCK = N_("Connection pool deadlock at {part}: its connections to {target} all wait for calls that need one of them.")
QUEUED_AT_POOL = N_("{part} is saturated; as a result, {count} requests are queued at {where} for a connection to {target}.")
TIMEOUTS_AT_POOL = N_("{part} is saturated; as a result, {share} % of the calls from {where} to {target} get no connection in time.")
MATERIAL_SHARE = 0.01


def pool_sentence(found: Bottleneck, parts: Sequence[Drawn], wanted: int) -> tuple[str, dict[str, str]] | None:
    """(template, values), or None if pools play no part. wanted: the connections that all pools want of the bottleneck's component."""
    names, part = [part.name for part in parts], parts[found.component]
    if found.resource == "max_connections":
        assert part.kind == "store"
        case, values = _consequence(found, parts)
        return LIMIT[case], {"part": part.name, "wanted": f"{wanted:,}", "limit": f"{part.connections:,}", **values}
    if found.target >= 0:
        ends = {"part": part.name, "target": names[found.target]}
        case, values = _consequence(found, parts)
        return (DEADLOCK, ends) if found.resource == "deadlock" else (POOL[case], ends | values)
    if found.resource in (*FAULTS, *FAILING):
        return None
    if (timeouts := found.pool_timeouts) and timeouts.share >= MATERIAL_SHARE:
        ends = {"where": names[timeouts.source], "target": names[timeouts.target]}
        return TIMEOUTS_AT_POOL, {"part": part.name, "share": percent(timeouts.share), **ends}
    if found.queued_for >= 0 and found.queued > 1 and found.refused_share < MATERIAL_SHARE:
        ends = {"where": names[found.queued_at], "target": names[found.queued_for]}
        return QUEUED_AT_POOL, {"part": part.name, "count": f"{found.queued:,}", **ends}
    return None


def _consequence(found: Bottleneck, parts: Sequence[Drawn]) -> tuple[str, dict[str, str]]:
    """(key of POOL and LIMIT, values)."""
    if not found.saturated:
        return "full" if found.utilisation >= SATURATED else "calm", {"share": percent(found.utilisation)}
    queue = {"where": parts[found.queued_at].name, "count": f"{found.queued:,}"}
    if found.queued > 1 and parts[found.queued_at].kind == "queue":
        return "messages", queue
    timeouts = found.pool_timeouts
    is_own = timeouts and (found.target < 0 or (timeouts.source, timeouts.target) == (found.component, found.target))
    if timeouts and is_own and timeouts.share >= MATERIAL_SHARE:
        return "timeouts", {"where": parts[timeouts.source].name, "share": percent(timeouts.share)}
    if found.refused_share >= MATERIAL_SHARE:
        return "rejects", {"where": parts[found.refused_at].name, "share": percent(found.refused_share)}
    if found.queued > 1:
        return "queued" if found.queued_at == found.component else "upstream", queue
    return "alone", {}
