"""The scenario for a configuration that comes with neither a log nor a scenario."""

from itertools import groupby

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.importers.proxies.derivation import Json, Server, name_of
from simulator.importers.proxies.setup import EXAMPLE_CLIENTS, ProxySetup
from simulator.scenarios.document import FORMAT
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import PRODUCT_NAMES

EXAMPLE_SERVERS, EXAMPLE_LOAD, EXAMPLE_WORK_MS = 10, 0.7, 100
_MAX_GROUPS = 100


def build_example(setup: ProxySetup) -> Json:
    """Capacities are taken to be in proportion to the weights, so that a weighted upstream is evenly loaded."""
    derived = setup.derive()
    servers = derived.servers or [Server()] * EXAMPLE_SERVERS
    active = [server for server in servers if server.is_active] or servers
    if name_of(derived.options.get("strategy")) == "first" and active[0].max_connections is None:
        active = active[:1]  # the others only take over when it fails
    mean_weight = sum(server.weight for server in active) / len(active)
    groups: list[JsonValue] = [
        {"count": len(list(run)), "speed": min(max(round(weight / mean_weight, 4), 0.001), 1000)}
        for weight, run in groupby(server.weight for server in servers)
    ]
    check_groups(len(groups))
    name = PRODUCT_NAMES[setup.product]
    return {
        "format": FORMAT,
        "system": "load_balancer",
        "title": {"en": f"{name} configuration", "zh-hans": f"{name} 配置"},
        "duration_s": 120,
        "warm_up_s": 10,
        "config": {
            "arrivals": {"law": "poisson", "rate_per_s": round(EXAMPLE_LOAD * len(active) * 1000 / EXAMPLE_WORK_MS, 3)},
            "service": {"law": "exponential", "mean_ms": EXAMPLE_WORK_MS},
            "servers": groups,
            "sources": {"population": EXAMPLE_CLIENTS},
        },
    }


def check_groups(count: int) -> None:
    """Raises Mistake if a scenario cannot have so many groups of servers."""
    if count > _MAX_GROUPS:
        sentence = N_("The servers form {count} groups of equal neighbours; the limit is {most}. Sort them by weight.")
        raise Mistake("file", Phrase(sentence, count=count, most=_MAX_GROUPS), status=413)
