"""Changed copies of a diagram. They are validated when a trial is run."""

import re
from collections.abc import Iterable, Mapping
from math import ceil

from pydantic import JsonValue

from simulator.engine.action import Action
from simulator.parts.load.options import Arrivals
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.common_options import MAX_INSTANCES
from simulator.systems.architecture.options.diagram import Drawn, instance_count

MAX_RATE, MAX_CLOSED_USERS = 10_000_000, 100_000
TIMES = ("mean_ms", "minimum_ms", "maximum_ms")


def component(config: Config, name: str) -> Drawn:
    """The component with this name."""
    return next(part for part in config.parts if part.name == name)


def edited(config: Config, name: str, **options: object) -> Config:
    """`config` with other options for one component."""
    return config.model_copy(update={"parts": [part.model_copy(update=options) if part.name == name else part for part in config.parts]})


def edited_link(config: Config, source: str, target: str, **options: object) -> Config:
    """`config` with other options for one of its listed links."""
    links = [link.model_copy(update=options) if (link.source, link.target) == (source, target) else link for link in config.links]
    return config.model_copy(update={"links": links})


def instances(part: Drawn) -> list[str]:
    """The ids of the instances that a component starts with."""
    return [f"{part.name}-{number}" for number in range(getattr(part, "instances", 1))]


def fewest_instances(name: str, actions: Iterable[Action]) -> int:
    """The number of instances that a component needs so that all targets of `actions` exist."""
    ids = [node for action in actions for node in re.split(r"->|[|,]", f"{action.target},{action.params.get('groups', '')}")]
    return 1 + max((int(node.rpartition("-")[2]) for node in ids if node.rpartition("-")[0] == name), default=0)


def most_instances(config: Config, name: str) -> int:
    """The highest number of instances of a component that the diagram has room for. A rolling deploy needs room for twice as many."""
    room = MAX_INSTANCES - sum(instance_count(part) for part in config.parts if part.name != name)
    return room // 2 if getattr(component(config, name), "rollout", None) else room


def resized(config: Config, target: str, added: int) -> Config:
    """`config` in which a service, named by itself or by an instance, starts with more instances, if its limits allow that many."""
    part = component(config, config.instance_roles.get(target, target))
    if part.kind != "service" or not (part.autoscaling or part.manual_scaling) or not 1 <= part.instances + added <= part.max_instances:
        return config
    return edited(config, part.name, instances=part.instances + added)


def with_load(config: Config, factor: float, hostile: bool = False) -> Config:
    """`config` with `factor` times the load from its legitimate clients, or from its hostile ones."""
    for clients in config.clients:
        if clients.hostile == hostile:
            config = edited(config, clients.name, arrivals=scaled(clients.arrivals, factor))
    return config


def scaled(arrivals: Arrivals, factor: float) -> Arrivals:
    """`factor` times as many requests, or users of a closed loop, within the limits of the options."""

    def rate(per_s: float) -> float:
        return min(MAX_RATE, max(0.001, float(f"{per_s * factor:.9g}")))

    if arrivals.law == "closed":
        return arrivals.model_copy(update={"clients": min(MAX_CLOSED_USERS, max(1, round(arrivals.clients * factor)))})
    if arrivals.law == "recorded":
        return arrivals.model_copy(update={"growth": min(100.0, max(0.01, arrivals.growth * factor))})
    if arrivals.law == "curve":
        return arrivals.model_copy(update={"points": [type(point)((point[0], point[1] and rate(point[1]))) for point in arrivals.points]})
    if arrivals.law == "bursty":
        return arrivals.model_copy(update={name: rate(getattr(arrivals, name)) for name in ("low_rate_per_s", "high_rate_per_s")})
    return arrivals.model_copy(update={"rate_per_s": rate(arrivals.rate_per_s)})


def faster(config: Config, name: str, factor: float) -> Config:
    """`config` in which a service does its work `factor` times as fast."""
    return _with_speed(config, name, getattr(component(config, name), "speed", 1.0) * factor)


def _with_speed(config: Config, name: str, speed: float) -> Config:
    return edited(config, name, speed=min(1000.0, max(0.001, speed)))


def slowed(config: Config, faults: list[Action], name: str, factor: float, pauses: bool = True) -> tuple[Config, list[Action]]:
    """(config, faults) in which a component's work, and its `pauses`, take `factor` times as long."""
    part = component(config, name)
    part = type(part).model_validate(_longer_pauses(part.model_dump(mode="json"), factor if pauses else 1.0))
    config = config.model_copy(update={"parts": [part if other.name == name else other for other in config.parts]})
    if part.kind == "service":
        return _with_speed(config, name, part.speed / factor), faults
    ids = instances(part)
    earlier = {fault.target: fault.params["factor"] for fault in faults if fault.kind == "slower"}
    others = [fault for fault in faults if fault.kind != "slower" or fault.target not in ids]
    factors = {node: min(1000.0, max(0.01, factor * earlier.get(node, 1.0))) for node in ids}
    return config, [*(Action(0, "slower", node, {"factor": total}) for node, total in factors.items()), *others]


def _longer_pauses(value: JsonValue, factor: float) -> JsonValue:
    if isinstance(value, list):
        return [_longer_pauses(item, factor) for item in value]
    if not isinstance(value, dict):
        return value
    if value.get("do") == "pause" and isinstance(time := value["time"], dict):
        return value | {"time": {key: ms * factor if key in TIMES and isinstance(ms, int | float) else ms for key, ms in time.items()}}
    return {key: _longer_pauses(item, factor) for key, item in value.items()}


def at_equilibrium(config: Config, busy_cores: Mapping[str, float], actions: Iterable[Action] = ()) -> Config:
    """`config` in which each autoscaled service starts with the instances that its autoscaler keeps for so many busy cores."""
    for part in config.parts:
        if part.kind == "service" and (scaling := part.autoscaling):
            wanted = ceil(busy_cores[part.name] / (scaling.cpu_request or part.cores) / scaling.target_utilisation)
            fewest, most = scaling.reachable(part.instances)
            count = min(most, max(fewest, wanted))
            config = edited(config, part.name, instances=max(count, fewest_instances(part.name, actions)))
    return config


def with_targets(config: Config, actions: list[Action]) -> Config:
    """`config` in which the instances that `actions` name exist from the start, and are not scaled in."""
    for part in config.parts:
        if (count := fewest_instances(part.name, actions)) > 1:
            config = edited(config, part.name, instances=max(count, len(instances(part))))
            if scaling := getattr(part, "autoscaling", None):
                config = edited(
                    config, part.name, autoscaling=scaling.model_copy(update={"min_instances": max(count, scaling.min_instances)})
                )
    return config


def autoscales(config: Config) -> bool:
    """Whether the number of instances of a service follows its load."""
    return any(part.kind == "service" and part.autoscaling for part in config.parts)
