"""The short forms of a load balancer's axes, which Python and the command line share."""

from collections.abc import Sequence

from simulator.scenarios.document import ScenarioDocument


def expanded_axis(document: ScenarioDocument, path: str, values: Sequence[object]) -> tuple[str, list[object]]:
    """The path and values that a plan takes. `strategy` may list names or a proxy's directives, and `servers` numbers or changes."""
    if document.system != "load_balancer" or path not in ("strategy", "strategy.name", "servers"):
        return path, list(values)
    if path == "servers":
        return _servers(document, values)
    from simulator.inputs.proxy_terms import strategy_for
    from simulator.parts.balancing.strategies import strategies

    names = [value for value in values if isinstance(value, str)]
    if path == "strategy.name" and not any(name not in strategies() and strategy_for(name) for name in names):
        return path, list(values)
    return "strategy", [strategy_for(value) or {"name": value} if isinstance(value, str) else value for value in values]


def _servers(document: ScenarioDocument, values: Sequence[object]) -> tuple[str, list[object]]:
    """With a single server group, the axis is its count, so that a chart can draw a line along it."""
    from simulator.inputs.proxy_terms import resized

    pools = [value if isinstance(value, list) else resized(document, str(value)).config["servers"] for value in values]
    if len(document.config["servers"]) == 1 and not any(isinstance(value, list) for value in values):
        return "servers.0.count", [pool[0]["count"] for pool in pools]
    return "servers", list(pools)
