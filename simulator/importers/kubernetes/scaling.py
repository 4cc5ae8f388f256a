"""Translates a HorizontalPodAutoscaler and a rolling update strategy into the options of a service."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import pairwise
from math import ceil, floor

from simulator.importers.compose.composition import Component
from simulator.importers.diagram.common import Json
from simulator.importers.kubernetes.manifests import Manifest, entries, field, mapping, pod_template, string
from simulator.importers.kubernetes.quantities import count, cpus, quantity
from simulator.systems.architecture.options.diagram import MAX_INSTANCES

Options = dict[str, float]

_DEFAULT_UTILISATION, _ROOM_FOR_CLIENTS = 80, 50
_RANGES = {
    "target_utilisation": (0.01, 100),
    "cpu_request": (0.001, 1000),
    "stabilisation_s": (0, 3600),
    "scale_up_period_s": (1, 1800),
    "grace_s": (0, 3600),
    "pre_stop_s": (0, 3600),
}


def with_autoscaler(component: Component, autoscaler: Manifest) -> Component:
    """The component with its replicas within the autoscaler's bounds, and with `autoscaling` if that can be simulated."""
    spec = mapping(autoscaler.body, "spec")
    if autoscaler.kind != "HorizontalPodAutoscaler" or not component.instances:  # zero replicas turn an autoscaler off
        return component
    least = count(spec.get("minReplicas")) or 1
    most = max(least, count(spec.get("maxReplicas")) or least)
    component = replace(component, instances=min(max(component.instances, least), most))
    target = _cpu_target(spec, component.reserved_cpus or component.cpus)
    if not target:
        return component
    options = _bounded({"min_instances": least, "max_instances": most, **target, **_behavior(mapping(spec, "behavior"))})
    return replace(component, options={**component.options, "autoscaling": options})


def _cpu_target(spec: Json, request: float | None) -> Options:
    """Utilisation is relative to the CPU request, which defaults to the limit. Empty if only other metrics are used."""
    metrics = entries(spec, "metrics")
    percent = None if metrics else quantity(spec.get("targetCPUUtilizationPercentage")) or _DEFAULT_UTILISATION
    for metric in metrics:
        resource = mapping(metric, "resource") or mapping(metric, "containerResource")
        if resource.get("name") == "cpu":
            if value := cpus(field(resource, "target", "averageValue") or resource.get("targetAverageValue")):
                return {"target_utilisation": 1.0, "cpu_request": value}
            percent = quantity(field(resource, "target", "averageUtilization") or resource.get("targetAverageUtilization"))
    return {"target_utilisation": percent / 100, **({"cpu_request": request} if request else {})} if percent else {}


def _behavior(behavior: Json) -> Options:
    window = quantity(field(behavior, "scaleDown", "stabilizationWindowSeconds"))
    options: Options = {} if window is None else {"stabilisation_s": window}
    if policies := entries(behavior, "scaleUp", "policies"):
        values = {string(policy, "type"): count(policy.get("value")) or 0 for policy in policies}
        options |= {
            "scale_up_share": min(values.get("Percent", 0), 100_000) / 100,
            "scale_up_instances": values.get("Pods", 0),
            "scale_up_period_s": max(quantity(policy.get("periodSeconds")) or 15 for policy in policies),
        }
    return options


def with_rollout(component: Component, workload: Manifest) -> Component:
    """The component with the `rollout` of its update strategy and shutdown settings."""
    if workload.kind in ("Pod", "ReplicaSet", "ReplicationController"):
        return component
    pod = mapping(pod_template(workload), "spec")
    strategy, replicas = mapping(workload.body, "spec", "strategy"), component.instances
    found = {
        "max_surge": _replicas(field(strategy, "rollingUpdate", "maxSurge"), replicas, ceil),
        "max_unavailable": _replicas(field(strategy, "rollingUpdate", "maxUnavailable"), replicas, floor),
        "grace_s": quantity(pod.get("terminationGracePeriodSeconds")),
        "pre_stop_s": next(filter(None, map(_pre_stop_s, entries(pod, "containers"))), None),
    }
    if strategy.get("type") == "Recreate":
        found |= {"max_surge": 0, "max_unavailable": MAX_INSTANCES}
    elif workload.kind in ("StatefulSet", "DaemonSet") or found["max_surge"] == found["max_unavailable"] == 0:
        found |= {"max_surge": 0, "max_unavailable": 1}
    options = _bounded({option: value for option, value in found.items() if value is not None})
    return replace(component, options={**component.options, "rollout": options})


def _replicas(value: object, replicas: int, to_whole: Callable[[float], int]) -> int | None:
    """A number of pods, which may be written as a percentage. None for the default of 25 %, which follows the autoscaler."""
    if not isinstance(value, str) or not value.endswith("%"):
        return count(value)
    percent = quantity(value[:-1])
    return None if percent is None or percent == 25 else to_whole(replicas * percent / 100)


def _pre_stop_s(container: Json) -> float | None:
    hook = mapping(container, "lifecycle", "preStop")
    command = field(hook, "exec", "command")
    words = " ".join(map(str, command)).replace(";", " ").split() if isinstance(command, list) else []
    slept = next((after for word, after in pairwise(words) if word.rpartition("/")[2] == "sleep"), "")
    return quantity(field(hook, "sleep", "seconds") or slept.removesuffix("s"))


def within_limits(components: Sequence[Component]) -> tuple[tuple[Component, ...], list[str]]:
    """The components with room for all their instances in a diagram, and the names of those that had to be changed.

    A rolling deploy needs room for twice the instances. It is given up before any autoscaler's maximum is lowered.
    """

    def limited(component: Component, rollouts: bool, most: int) -> Component:
        options = {name: value for name, value in component.options.items() if rollouts or name != "rollout"}
        if scaling := options.get("autoscaling"):
            options["autoscaling"] = {**scaling, "max_instances": min(scaling["max_instances"], max(most, component.instances))}
        return replace(component, options=options)

    def room(component: Component) -> float:
        most = component.options.get("autoscaling", {}).get("max_instances", component.instances)
        return most * (2 if "rollout" in component.options else 1)

    for rollouts, most in ((True, MAX_INSTANCES), *((False, most) for most in (MAX_INSTANCES, 500, 200, 100, 50, 20, 10, 5, 1))):
        found = tuple(limited(component, rollouts, most) for component in components)
        if sum(map(room, found)) <= MAX_INSTANCES - _ROOM_FOR_CLIENTS:
            break
    return found, [after.name for before, after in zip(components, found, strict=True) if before != after]


def _bounded(options: Options) -> Options:
    ranges = {option: _RANGES.get(option, (0, MAX_INSTANCES)) for option in options}
    return {option: min(max(value, ranges[option][0]), ranges[option][1]) for option, value in options.items()}
