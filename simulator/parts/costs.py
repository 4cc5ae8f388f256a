"""Helpers shared by the cost estimates of several systems."""

from pydantic import BaseModel

from simulator.engine.clock import S
from simulator.parts.options import ActorConfig, ConstantDelay, Delay, MixedDelay, UniformDelay

HEAVY_TAIL = 1.1
"""A Pareto distribution with a smaller shape has a huge mean or none; it is counted as if it had this shape."""


def mean_ms(delay: Delay) -> float:
    """The mean of a delay's distribution."""
    if isinstance(delay, ConstantDelay):
        return delay.delay_ms
    if isinstance(delay, UniformDelay):
        return (delay.minimum_ms + delay.maximum_ms) / 2
    if isinstance(delay, MixedDelay):
        shape = max(delay.shape, HEAVY_TAIL)
        return delay.share * delay.minimum_ms * shape / (shape - 1) + (1 - delay.share) / delay.rate_per_ms
    return delay.mean_ms


def hop_ms(config: ActorConfig) -> float:
    """The mean time of one message and one forced write."""
    network = config.network
    sending_ms = network.message_bytes / network.bandwidth_kb_s if network.bandwidth_kb_s else 0.0
    return mean_ms(network.delay) + network.reorder * network.reorder_ms / 2 + sending_ms + config.disk.fsync_ms


def running_ms(config: ActorConfig, duration_ns: int) -> float:
    """The part of the duration during which all nodes are running."""
    return max(0.0, duration_ns / S * 1000 - config.stagger_ms)


def client_events(config: ActorConfig, duration_ns: int, clients: int, think_ms: float | None, timeout_ms: float) -> float:
    """A timer, a request and a response for each operation of closed-loop clients. With loss, operations wait for their timeout."""
    if think_ms is None:
        return 0.0
    operation_ms = think_ms + 4 * hop_ms(config) + min(1.0, 4 * config.network.loss) * timeout_ms
    return 3 * clients * running_ms(config, duration_ns) / operation_ms


def heartbeat_events(config: ActorConfig, duration_ns: int, servers: int, heartbeat_ms: float, election_ms: float) -> float:
    """One event per server and heartbeat interval, or per election timeout if elections rarely succeed."""
    elects = config.network.loss < 0.5 and 2 * hop_ms(config) < election_ms
    return servers * running_ms(config, duration_ns) / (heartbeat_ms if elects else max(heartbeat_ms, election_ms))


def unknown(_config: BaseModel, _duration_ns: int, _inputs: object) -> float:
    """The `parse_estimate` of a system that was released without an estimate."""
    return 0.0


def lookup_table(strategy: BaseModel, total_weight: float) -> tuple[str, float, float]:
    """The cost of a hashing strategy's table: (option that sizes it, 8-byte entries, CPU seconds to build). 0 entries if it has none."""
    from simulator.parts.balancing.proxy_tables import MAX_TOTAL_WEIGHT, NGINX_POINTS  # imports NumPy, which protocols do without

    options = dict(strategy)
    if "table_size" in options:
        return "table_size", options["table_size"], options["table_size"] * 4e-6
    if options.get("method") == "consistent":
        points = NGINX_POINTS * min(total_weight, MAX_TOTAL_WEIGHT)
        return "method", 2 * points, points * 2e-7
    if "minimum_ring" not in options:
        return "", 0, 0
    by_servers = options["points"] * total_weight
    points = min(options["maximum_ring"], max(options["minimum_ring"], by_servers))
    return "points" if by_servers > options["minimum_ring"] else "minimum_ring", 2 * points, points * 2e-7
