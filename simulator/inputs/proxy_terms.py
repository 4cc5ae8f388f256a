"""Lets the command line describe a change as a proxy's user would: by the proxy's name for a strategy, and by the size of the pool."""

import json
import re
from collections.abc import Iterable, Iterator

from simulator.importers.proxies.derivation import Json
from simulator.importers.proxies.products import PRODUCTS
from simulator.inputs.errors import InputError
from simulator.scenarios.document import ScenarioDocument, with_config
from simulator.systems.load_balancer.config import Config

STRATEGY_KEYS = ("strategy", "strategy.name", "config.strategy", "config.strategy.name")


def strategy_for(directive: str) -> Json | None:
    """The strategy that a directive such as `least_conn` or `balance random(2)` selects. `random` stays the simulator's own."""
    known = {_bare(title): strategy for product in PRODUCTS.values() for title, strategy in product.strategies.items()}
    return None if directive == "random" else known.get(_bare(directive))


def _bare(directive: str) -> str:
    return re.sub(r"^(balance|lb_policy:|strategy:) ", "", " ".join(directive.strip("; ").split()))


def with_directives(pairs: Iterable[str]) -> Iterator[str]:
    """The values of --set, with each directive replaced by the options of its strategy."""
    for pair in pairs:
        key, _, value = pair.partition("=")
        strategy = strategy_for(value) if key in STRATEGY_KEYS else None
        yield f"strategy={json.dumps(strategy)}" if strategy else pair


def resized(document: ScenarioDocument, wanted: str) -> ScenarioDocument:
    """`document` with N, +N or -N active servers. They are removed from the end, and added to the largest group."""
    config = document.options
    if not isinstance(config, Config):
        raise InputError(f"--servers applies to load balancer scenarios, and this one is of the system {document.system}.")
    if not re.fullmatch(r"[+-]?[0-9]{1,9}", wanted):
        raise InputError(f"--servers expects a number of servers or a change, such as 5, +2 or -1, not {wanted}.")
    counts = config.active_counts()
    today = sum(counts.values())
    change = int(wanted) - (0 if wanted[0] in "+-" else today)
    if today + change < 1 or not counts:
        raise InputError(f"--servers {wanted} leaves no server: the scenario has {today} that are neither backup nor disabled.")
    counts[max(reversed(counts), key=counts.__getitem__)] += max(change, 0)
    for index in reversed(counts):
        removed = min(counts[index], max(-change, 0))
        counts[index], change = counts[index] - removed, change + removed
    groups = [group.model_dump(mode="json") | {"count": counts.get(index, group.count)} for index, group in enumerate(config.servers)]
    return with_config(document, {"servers": [group for group in groups if group["count"]]})
