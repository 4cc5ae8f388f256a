"""Translates a HorizontalPodAutoscaler, or a KEDA ScaledObject, into the `autoscaling` of a service."""

import re
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import cast

from simulator.importers.compose.composition import Component
from simulator.importers.diagram.common import Json
from simulator.importers.kubernetes.manifests import Manifest, entries, field, mapping, marked, string
from simulator.importers.kubernetes.quantities import count, cpus
from simulator.importers.kubernetes.rollouts import Options, within
from simulator.importers.report.fields import mark, mark_whole, remark, take
from simulator.systems.architecture.options.common_options import MAX_INSTANCES

_DEFAULT_UTILISATION, _KEDA_MAXIMUM, _ROOM_FOR_CLIENTS = 80, 100, 50
_MAX_POLICIES, _MAX_CPUS = 10, 1000
_KEDA_BEHAVIOR = ("advanced", "horizontalPodAutoscalerConfig", "behavior")
_CONTAINER_NAMES = (("containerResource", "container"), ("metadata", "containerName"))
_SELECTIONS = {"Max": "max", "Min": "min", "Disabled": "disabled"}
_POLICY_KINDS = {"Pods": "pods", "Percent": "percent"}
_QUEUE_TRIGGER = re.compile(r"redis|rabbitmq|kafka|nats|stan\Z|pulsar|activemq|nsq|queue|servicebus|eventhub|pubsub|kinesis")


def with_autoscaler(component: Component, autoscaler: Manifest, sidecars: Collection[str] = ()) -> Component:
    """The component with its replicas within the autoscaler's bounds, and with `autoscaling` if that can be simulated.

    A component that scales with a queue's length, and that no Service selects, is a worker.
    """
    spec, is_keda = mapping(autoscaler.body, "spec"), autoscaler.kind == "ScaledObject"
    if not component.instances and not is_keda:  # zero replicas turn an HPA off
        return component
    is_consumer = is_keda and any(_QUEUE_TRIGGER.search(string(trigger, "type")) for trigger in entries(spec, "triggers"))
    if is_consumer and (component.kind, component.role) == ("service", "server") and not (component.expects_calls or component.exposure):
        component = replace(component, role="worker")
    keys = ("minReplicaCount", "maxReplicaCount") if is_keda else ("minReplicas", "maxReplicas")
    least = min(count(mark(spec, "bounds", keys[0])) or 1, MAX_INSTANCES)
    most = max(least, count(mark(spec, "bounds", keys[1])) or (_KEDA_MAXIMUM if is_keda else least))
    for key in keys:
        if count(spec.get(key)) is None:
            mark(spec, "unreadable", key)
    is_capped, component = component.instances > most, replace(component, instances=min(max(component.instances, least), most))
    target = _cpu_target(spec, is_keda, component.reserved_cpus or component.cpus, sidecars)
    if not target:
        mark(spec, "bounds" if is_capped else "no_cpu_metric", keys[1])
        mark(spec, "no_cpu_metric", *(_KEDA_BEHAVIOR if is_keda else ("behavior",)))
        return component
    startup = {name: value for name, value in component.options.get("rollout", {}).items() if name == "startup_s"}
    behavior = _behavior(mapping(spec, *(_KEDA_BEHAVIOR if is_keda else ("behavior",))))
    options = {"min_instances": least, "max_instances": most, **target, **startup, **behavior}
    return replace(component, options={**component.options, "autoscaling": options})


def _cpu_target(spec: Json, is_keda: bool, request: float | None, sidecars: Collection[str]) -> Options:
    """Utilisation is relative to the CPU request, which defaults to the limit. Empty if the autoscaler does not act on CPU usage."""
    metrics = entries(spec, "triggers" if is_keda else "metrics")
    own = [metric for metric in metrics if not any(string(metric, *path) in sidecars for path in _CONTAINER_NAMES)]
    located = [(metric, *(_trigger(metric) if is_keda else _metric(metric))) for metric in own]
    node, path, is_absolute = next((found for found in located if found[1]), (spec, ("targetCPUUtilizationPercentage",), False))
    for metric in metrics:
        if metric is not node:
            name = string(metric, "resource", "name") or string(metric, "type")
            mark_whole(metric, "other_metric", f"[{name}]" if name else "")
    if node is spec and (metrics or is_keda):
        return {}
    if is_absolute:
        value = within(node, *path, option="autoscaling.cpu_request", most=_MAX_CPUS, parse=cpus)
        return {"target_utilisation": 1.0, "cpu_request": value} if value else {}
    if not request:
        remark(spec, "no_cpu_request")
        mark(node, "no_cpu_metric", *path)
        return {}
    if node is spec:
        remark(spec, "sets", option="autoscaling")
    percent = within(node, *path, option="autoscaling.target_utilisation", least=1, most=10_000) or _DEFAULT_UTILISATION
    return {"target_utilisation": percent / 100, "cpu_request": min(request, _MAX_CPUS)}


def _metric(metric: Json) -> tuple[tuple[str, ...], bool]:
    """The path of a CPU metric's target, and whether that is in cores. The path is empty for other metrics."""
    source = "containerResource" if "containerResource" in metric else "resource"
    if string(metric, source, "name") == "cpu":
        for path in (("type",), (source, "name"), (source, "container"), (source, "target", "type")):
            mark(metric, "connects", *path)
        for path in (("target", "averageValue"), ("targetAverageValue",), ("target", "averageUtilization"), ("targetAverageUtilization",)):
            if field(metric, source, *path) is not None:
                return (source, *path), path[-1].endswith("Value")
    return (), False


def _trigger(trigger: Json) -> tuple[tuple[str, ...], bool]:
    if marked(trigger, "connects", "type") != "cpu":
        return (), False
    kind = marked(trigger, "connects", "metricType") or marked(trigger, "connects", "metadata", "type")
    return ("metadata", "value"), kind == "AverageValue"


def _behavior(behavior: Json) -> Options:
    options: Options = {}
    for key, name in (("scaleUp", "scale_up"), ("scaleDown", "scale_down")):
        rules, option = mapping(behavior, key), f"autoscaling.{name}"
        window_option = "autoscaling.stabilisation_s" if name == "scale_down" else option
        found = {
            "stabilisation_s": within(rules, "stabilizationWindowSeconds", option=window_option, most=3600),
            "select": take(rules, "selectPolicy", parse=lambda value: _SELECTIONS.get(str(value)), option=option),
            "tolerance": within(rules, "tolerance", option=option, most=1000),
            "policies": [*filter(None, (_policy(policy, option) for policy in entries(rules, "policies")[:_MAX_POLICIES]))] or None,
        }
        found = {key: value for key, value in found.items() if value is not None}
        if name == "scale_down" and "stabilisation_s" in found:  # it has an option of its own
            options["stabilisation_s"] = found.pop("stabilisation_s")
        options |= {name: found} if found else {}
    return options


def _policy(policy: Json, option: str) -> Json:
    found: Json = {
        "kind": take(policy, "type", parse=lambda value: _POLICY_KINDS.get(str(value)), option=option),
        "value": within(policy, "value", option=option, least=1, most=100_000, parse=count),
        "period_s": within(policy, "periodSeconds", option=option, least=1, most=1800),
    }
    if None in found.values():
        mark_whole(policy, "unreadable")
    return {} if None in found.values() else found


def within_limits(components: Sequence[Component]) -> tuple[tuple[Component, ...], list[str]]:
    """The components with room for all their instances in a diagram, and the names of those that had to be changed.

    A rolling deploy needs room for twice the instances. It is given up before any autoscaler's maximum is lowered.
    """

    def limited(component: Component, rollouts: bool, most: int) -> Component:
        options = {name: value for name, value in component.options.items() if rollouts or name != "rollout"}
        if scaling := options.get("autoscaling"):
            options["autoscaling"] = {**scaling, "max_instances": min(_most(component), max(most, component.instances))}
        return replace(component, options=options)

    def room(component: Component) -> float:
        return _most(component) * (2 if "rollout" in component.options else 1)

    for rollouts, most in ((True, MAX_INSTANCES), *((False, most) for most in (MAX_INSTANCES, 500, 200, 100, 50, 20, 10, 5, 1))):
        found = tuple(limited(component, rollouts, most) for component in components)
        if sum(map(room, found)) <= MAX_INSTANCES - _ROOM_FOR_CLIENTS:
            break
    return found, [after.name for before, after in zip(components, found, strict=True) if before != after]


def _most(component: Component) -> int:
    return cast(int, component.options.get("autoscaling", {}).get("max_instances", component.instances))
