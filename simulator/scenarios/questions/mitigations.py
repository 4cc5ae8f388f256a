"""The two defences against metastable failures that a recovery map can show: a retry budget and load shedding."""

from __future__ import annotations

from math import ceil
from typing import TYPE_CHECKING

from simulator.scenarios.questions import edits
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.diagram import Link

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Measurement

RETRY_BUDGET, LOAD_SHEDDING = MITIGATIONS = ("retry_budget", "load_shedding")
TOKENS, TOKEN_RATIO = 10, 0.1
WAIT_SHARE = 0.4
"""A bounded queue holds as many calls as can be served in this share of the timeout."""

Limits = dict[str, dict[str, int]]
"""Options by component, or by the ends of a link with LINK between them."""
LINK = " → "


def unbudgeted(config: Config) -> list[Link]:
    """The links that retry without a retry budget."""
    return [link for link in config.links if link.tries > 1 and not link.budget]


def timeouts_s(config: Config) -> list[float]:
    """The timeouts that decide whether work is wasted: those of links that retry, or else all but those of cache lookups."""
    caches = {part.name for part in config.parts if part.kind == "cache"}
    links = [link for link in config.links if link.target not in caches]
    retried = [link.timeout_ms for link in links if link.tries > 1 and link.timeout_ms]
    others = [*(link.timeout_ms for link in links), *(clients.patience_ms for clients in config.clients), Link().timeout_ms]
    return [ms / 1000 for ms in retried or others if ms]


def queue_limits(config: Config, busy: Measurement) -> Limits:
    """Limits for services, databases and pools at which calls are rejected instead of timing out. `busy`: a trial near the capacity.

    A database behind a pool gets none: the queue is in front of the pool, and a lower limit would only take connections from it.
    """
    limits, pooled = _acquisition_timeouts(config, busy), {link.target for link in config.links if link.pool_size}
    for part in config.parts:
        usage = busy.usage[part.name]
        if (part.kind != "service" and part.kind != "store") or not usage.calls:
            continue
        serving = 1 if part.kind == "store" and part.reads == "leader" else part.instances
        per_s, present = usage.calls / busy.span_s / serving, usage.present / serving
        most = min(100_000, ceil(max(per_s * WAIT_SHARE * min(timeouts_s(config)), 2 * present, 2 * part.cores)))
        if part.kind == "store" and part.name not in pooled and most < (part.connections or most + 1):
            limits[part.name] = {"connections": most}
        elif part.kind == "service":
            threads = part.threads or most
            backlog = max(0, most - threads)
            if part.backlog is None or part.threads is None or backlog < part.backlog:
                limits[part.name] = {"threads": threads, "backlog": backlog}
    return limits


def _acquisition_timeouts(config: Config, busy: Measurement) -> Limits:
    """Never shorter than two calls hold a connection, or an ordinary wait would fail."""
    limits: Limits = {}
    for link in config.links:
        if (pool := busy.pools.get((link.source, link.target))) and pool.acquired:
            most_ms = ceil(1000 * max(WAIT_SHARE * min(timeouts_s(config)), 2 * pool.used * busy.span_s / pool.acquired))
            if link.pool_timeout_ms is None or most_ms < link.pool_timeout_ms:
                limits[link.source + LINK + link.target] = {"pool_timeout_ms": most_ms}
    return limits


def mitigated(config: Config, mitigation: str, limits: Limits) -> Config:
    """`config` with a retry budget on every link that retries, or with `limits`."""
    if mitigation == RETRY_BUDGET:
        budget, retrying = {"budget": TOKENS, "ratio": TOKEN_RATIO}, unbudgeted(config)
        return config.model_copy(update={"links": [link.model_copy(update=budget) if link in retrying else link for link in config.links]})
    for name, options in limits.items():
        source, _link, target = name.partition(LINK)
        config = edits.edited_link(config, source, target, **options) if target else edits.edited(config, name, **options)
    return config
