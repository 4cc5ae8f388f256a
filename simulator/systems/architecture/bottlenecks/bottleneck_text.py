"""The bottleneck in one sentence: what limits throughput, and where requests wait or are refused because of it."""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.systems.architecture.bottlenecks.bottleneck import FAULTS, Bottleneck
from simulator.systems.architecture.bottlenecks.bottleneck import SATURATED as FULL
from simulator.systems.architecture.options.diagram import Drawn

UNSATURATED = {
    "cores": N_("No component is saturated. {part} would saturate first: {share} % of its cores are in use."),
    "threads": N_("No component is saturated. {part} would saturate first: {share} % of its threads are in use."),
    "connections": N_("No component is saturated. {part} would saturate first: {share} % of its connections are in use."),
    "concurrency": N_("No component is saturated. {part} would saturate first: it is at {share} % of its concurrency limit."),
    "deliveries": N_("No component is saturated. {part} would saturate first: it is at {share} % of its concurrent delivery limit."),
    "memory": N_("No component is saturated. {part} would saturate first: {share} % of its memory is in use."),
    "account": N_(
        "No component is saturated. The account concurrency limit would be reached first: {share} % of it is in use, mostly by {part}."
    ),
}
BUSIEST_INSTANCE = N_("No component is saturated. {part} would saturate first: its busiest instance is at {share} % CPU utilisation.")
FULLY_USED = N_("{part} is the bottleneck at {share} % utilisation, although almost no requests are queued for it.")
SATURATED = N_("{part} is saturated.")
QUEUED_THERE = N_("{part} is saturated; {count} requests are queued there.")
QUEUED_FOR_THREADS = N_("{part} is saturated; {count} requests are queued at {where}, whose threads are blocked on downstream calls.")
QUEUED_UPSTREAM = N_("{part} is saturated; as a result, {count} requests are queued upstream at {where}.")
MESSAGES_QUEUED = N_("{part} is saturated; {count} messages are queued in {where}.")
REFUSED_THERE = N_("{part} is saturated and rejects {share} % of its calls.")
REFUSED_UPSTREAM = N_("{part} is saturated; as a result, {where} rejects {share} % of its incoming calls.")
QUEUED_BY_RESOURCE = {
    "threads": N_("{part} is saturated: all its threads are in use, and {count} requests are queued there."),
    "concurrency": N_("{part} is at its concurrency limit; {count} requests are queued there."),
    "deliveries": N_("{part} is at its limit on concurrent deliveries; {count} messages are queued there."),
    "memory": N_("{part} is out of memory; {count} requests are queued there."),
    "rate_limit": N_("{part} has hit a rate limit and is delaying {count} requests."),
    "single_flight": N_("{count} requests are queued at {part}, waiting for coalesced (single-flight) fetches that keep failing."),
    "scaling": N_("{part} cannot start execution environments fast enough; {count} requests are queued there."),
}
REFUSED_BY_RESOURCE = {
    "threads": N_("{part} is out of threads and rejects {share} % of its calls."),
    "connections": N_("{part} is out of connections and rejects {share} % of its calls."),
    "concurrency": N_("{part} is at its concurrency limit and throttles {share} % of its invocations."),
    "scaling": N_("{part} cannot start execution environments fast enough and throttles {share} % of its invocations."),
    "memory": N_("{part} is out of memory and rejects {share} % of its calls."),
    "streams": N_("{part} has reached its limit of concurrent streams per connection and rejects {share} % of its calls."),
    "rate_limit": N_("{part} has hit a rate limit and throttles {share} % of its calls."),
}
ACCOUNT_FULL = N_(
    "The account concurrency limit has been reached, and {part} is using the largest share. As a result, {share} % of the "
    "invocations of {where} are throttled."
)
FAULTY = {
    "paused": (
        N_("{part} is not responding."),
        N_("{part} is not responding; {count} requests are waiting for it."),
        N_("{part} is not responding; {count} messages are queued in {where}."),
    ),
    "unreachable": (
        N_("{part} is unreachable."),
        N_("{part} is unreachable; {count} requests are waiting for it."),
        N_("{part} is unreachable; {count} messages are queued in {where}."),
    ),
    "down": (
        N_("{part} is down."),
        N_("{part} is down; {count} requests are waiting for it."),
        N_("{part} is down; {count} messages are queued in {where}."),
    ),
    "deadlock": (
        N_("Thread pool deadlock at {part}: its threads all wait for calls that need one of its threads."),
        N_("Thread pool deadlock at {part}: its threads all wait for calls that need one of its threads, and {count} requests are queued."),
        N_(
            "Thread pool deadlock at {part}: its threads all wait for calls that need one of its threads, and {count} messages are queued "
            "in {where}."
        ),
    ),
}
"""(without a queue, with requests, with messages)."""
CUT_OFF = N_("{where} cannot reach {part}; {count} requests are waiting for it.")
FAILING = {
    "slow": N_("{part} is too slow: {share} % of the calls to {failing} time out."),
    "errors": N_("{part} returns errors for {share} % of its calls."),
    "network": N_("Because of the network delay to {part}, {share} % of the calls to {failing} time out."),
}
FAILING_WITH_QUEUE = {
    "slow": (
        N_("{part} is too slow: {share} % of the calls to {failing} time out, and {count} requests are queued at {where}."),
        N_("{part} is too slow: {share} % of the calls to {failing} time out, and {count} messages are queued in {where}."),
    ),
    "errors": (
        N_("{part} returns errors for {share} % of its calls, and {count} requests are queued at {where}."),
        N_("{part} returns errors for {share} % of its calls, and {count} messages are queued in {where}."),
    ),
    "network": (
        N_(
            "Because of the network delay to {part}, {share} % of the calls to {failing} time out, and {count} requests are queued at "
            "{where}."
        ),
        N_(
            "Because of the network delay to {part}, {share} % of the calls to {failing} time out, and {count} messages are queued in "
            "{where}."
        ),
    ),
}
"""(with requests, with messages)."""
STORED = N_("Unstable: the load on {part} exceeds its capacity, so its queues grow without bound.")
"""The summaries of earlier engines hold this."""


def sentence(bottleneck: Bottleneck, parts: Sequence[Drawn], cut_off: str = "") -> tuple[str, dict[str, str]]:
    """(template, values). cut_off: the clients for which alone the component is unreachable."""
    names, kinds, named = [part.name for part in parts], [part.kind for part in parts], parts[bottleneck.component]
    part = {"part": names[bottleneck.component]}
    if not bottleneck.saturated:
        is_replicated = bottleneck.resource == "cores" and named.kind == "store" and named.instances > 1
        template = FULLY_USED if bottleneck.utilisation >= FULL else BUSIEST_INSTANCE if is_replicated else UNSATURATED[bottleneck.resource]
        return template, part | {"share": percent(bottleneck.utilisation)}
    has_queue = bottleneck.queued > 1
    queue = part | {"where": names[bottleneck.queued_at], "count": f"{bottleneck.queued:,}"}
    wait_for_cores = bottleneck.queued_at == bottleneck.component and bottleneck.resource == "cores"
    holds_messages = has_queue and kinds[bottleneck.queued_at] == "queue" and not wait_for_cores
    if bottleneck.resource in FAILING:
        failures = {"failing": names[bottleneck.failing_at], "share": percent(bottleneck.failing_share)}
        if has_queue:
            return FAILING_WITH_QUEUE[bottleneck.resource][holds_messages], queue | failures
        return FAILING[bottleneck.resource], part | failures
    if cut_off and bottleneck.blocked > 1:
        return CUT_OFF, part | {"where": cut_off, "count": f"{bottleneck.blocked:,}"}
    if bottleneck.resource in FAULTS:
        alone, requests, messages = FAULTY[bottleneck.resource]
        if holds_messages and bottleneck.queued_at != bottleneck.component:
            return messages, queue
        return (requests, part | {"count": f"{bottleneck.blocked:,}"}) if bottleneck.blocked > 1 else (alone, part)
    if bottleneck.refused_share >= 0.01 and not holds_messages:
        refusals = part | {"where": names[bottleneck.refused_at], "share": percent(bottleneck.refused_share)}
        if bottleneck.resource == "account":
            return ACCOUNT_FULL, refusals
        if bottleneck.refused_at != bottleneck.component:
            return REFUSED_UPSTREAM, refusals
        return REFUSED_BY_RESOURCE.get(bottleneck.resource, REFUSED_THERE), refusals
    if not has_queue:
        return SATURATED, part
    if bottleneck.queued_at == bottleneck.component:
        return QUEUED_BY_RESOURCE.get(bottleneck.resource, QUEUED_THERE), part | {"count": queue["count"]}
    return MESSAGES_QUEUED if holds_messages else QUEUED_FOR_THREADS if kinds[bottleneck.queued_at] == "service" else QUEUED_UPSTREAM, queue


def percent(share: float) -> str:
    """A share in a sentence, without the sign."""
    return f"{100 * share:.0f}" if share >= 0.1 else f"{100 * share:.2g}" if share >= 1e-4 else "< 0.01"
