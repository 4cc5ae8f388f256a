"""Derives the option `deployment`. The objects are rebuilt from their directives, and read like those of a diagram."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import cast

from pydantic import JsonValue

from simulator.importers.compose.composition import Component
from simulator.importers.kubernetes.hooks import HOOK_FAULTS
from simulator.importers.kubernetes.manifests import Manifest, mapping
from simulator.importers.kubernetes.probes import read_probe
from simulator.importers.kubernetes.quantities import count, cpus
from simulator.importers.kubernetes.rollouts import DAY_S, QUEUED_HANDLERS, Options, read_pre_stop_s, read_rollout, within
from simulator.importers.kubernetes.scaling import with_autoscaler
from simulator.importers.proxies.derivation import Reader, Server
from simulator.importers.proxies.kubernetes.vocabulary import BLOCKS, IGNORED, PROBES
from simulator.importers.report.entries import Finding
from simulator.importers.report.fields import Fields, field, take, tracked
from simulator.scenarios.proxy_origin import Directive
from simulator.systems.load_balancer.config.deployment import MAX_REPLICAS

BUSY_AT_TARGET = 0.5
"""The fraction of a pod's workers that are busy when its CPU usage is at the HPA's target. Example traffic keeps at most a third busy."""
LONGEST_WAIT_S = 900
"""A probe's time or minReadySeconds above this is likely meant in milliseconds. It would add only idle hours to a simulated rollout."""

_WAIT = re.compile(r".*(?:Probe\.(?:initialDelay|period|timeout)|minReady)Seconds")
_OBJECTS = ("deployment", "pod", "container", "sidecar", "hpa")
_REASONS = {
    "clamped": "clamped",
    "unreadable": "unreadable",
    "deploy_rule": "unreadable",
    "overridden": "no_effect",
    "other_metric": "other_metric",
    "no_cpu_metric": "no_effect",
}
"""For those of a diagram's import report. With any other, the field is used."""
_HOOKS = {"sets": "sets", "partial_hook": "partial_hook", "hook_bound": "partial_hook"} | {fault: fault for fault in HOOK_FAULTS}


def derive_deployment(reader: Reader) -> None:
    """Set the servers, and all of `deployment` that is not the front end's."""
    directives = [each for each in reader.directives if each.words[0].partition(".")[0] in _OBJECTS and each.words[0] not in IGNORED]
    tree = tracked(_rebuild(directives))
    container, deployment = mapping(tree, "container"), Manifest("Deployment", "", "", {"spec": mapping(tree, "deployment")})
    scaled = _scale(reader, tree)
    rollout = read_rollout(deployment, mapping(tree, "pod"), container, scaled)
    if "sidecar" in tree:
        rollout["pre_stop_s"] = min(read_pre_stop_s(own) or 0 for own in (container, mapping(tree, "sidecar")))
    reader.derived.servers = [Server()] * scaled.instances
    reader.set({f"deployment.rollout.{name}": cast(JsonValue, value) for name, value in rollout.items()})
    reader.set({f"deployment.{option}": _read_probe(mapping(container, key), option) for key, option in PROBES.items()})
    reader.set({"deployment.autoscaling": _calibrate(scaled)})
    for directive in directives:
        _report(reader, directive, tree)
    _report_defaults(reader, tree)


def _rebuild(directives: Sequence[Directive]) -> dict[str, object]:
    tree: dict[str, object] = {}
    for directive in directives:
        *parents, name = directive.words[0].split(".")
        node = tree
        for parent in parents:
            inner = mapping(node, parent)
            node[parent], node = inner, inner
        word = "".join(directive.words[1:2])
        if directive.words[0].endswith(".preStop.exec"):
            node[name] = {"command": ["sleep", word]}
        elif _is_long_wait(directive):
            node[name] = LONGEST_WAIT_S
        else:
            node[name] = int(word) if word.isdecimal() else word or mapping(node, name)
    return cast(dict[str, object], _with_lists(tree))


def _is_long_wait(directive: Directive) -> bool:
    return _WAIT.fullmatch(directive.words[0]) is not None and (count(directive.words[-1]) or 0) > LONGEST_WAIT_S


def _with_lists(value: object) -> object:
    if not isinstance(value, dict):
        return value
    inner = {key: _with_lists(item) for key, item in value.items()}
    return list(inner.values()) if inner and all(map(str.isdecimal, inner)) else inner


def _scale(reader: Reader, tree: Fields) -> Component:
    """The replicas, within the autoscaler's bounds, and the autoscaler."""
    written = take(tree, "deployment", "replicas", parse=count, option="servers")
    request, limit = (cpus(field(tree, "container", "resources", kind, "cpu")) for kind in ("requests", "limits"))
    component = Component("", "", "service", written or 1, limit, reserved_cpus=request, expects_calls=True)
    if "hpa" in tree:
        spec = mapping(tree, "hpa")
        component = with_autoscaler(component, Manifest("ScaledObject" if "triggers" in spec else "", "", "", {"spec": spec}))
        for directive in reader.all("deployment.replicas") if written and written < component.instances else ():
            reader.note(directive, "below_minimum", " ".join(directive.words), count=component.instances)
    return replace(component, instances=min(component.instances, MAX_REPLICAS))


def _calibrate(scaled: Component) -> JsonValue:
    """No manifest has the CPU time of a request. The autoscaler is to act on a spike, and not on the traffic that the replicas are for."""
    hpa = cast(dict[str, JsonValue], scaled.options.get("autoscaling"))
    if not hpa:
        return None
    most, target = cast(int, hpa["max_instances"]), cast(float, hpa["target_utilisation"])
    return hpa | {"min_instances": scaled.instances, "max_instances": min(most, MAX_REPLICAS), "cpu_request": BUSY_AT_TARGET / target}


def _read_probe(probe: Options, option: str) -> JsonValue:
    if not any(handler in probe for handler in (*QUEUED_HANDLERS, "tcpSocket", "exec")):
        return None
    delay_s = within(probe, "initialDelaySeconds", option=f"{option}.initial_delay_s", most=DAY_S) or 0
    timing = read_probe(probe, option, counts_successes=option == "readiness_probe")
    if grace_s := within(probe, "terminationGracePeriodSeconds", option=f"{option}.grace_s", least=1, most=3600):
        timing = timing | {"grace_s": grace_s}
    return cast(JsonValue, timing | {"initial_delay_s": delay_s, "queues": any(handler in probe for handler in QUEUED_HANDLERS)})


def _report(reader: Reader, directive: Directive, tree: Fields) -> None:
    path = directive.words[0]
    mark, name = _find_mark(tree, path), path.rpartition(".")[2]
    if ".preStop." in path and name in ("exec", "httpGet", "tcpSocket"):
        reason = _HOOKS.get(directive.words[-1], "unknown_hook")
        reader.skip(directive)
        text = f"{path} sleep {directive.words[1]}" if directive.words[-1] in ("sets", "partial_hook", "hook_bound") else path
        reader.note(directive, reason, text, option="deployment.rollout.pre_stop_s")
    elif path == "hpa":
        reader.note(directive, "calibrated_hpa" if reader.derived.options["deployment.autoscaling"] else "idle_hpa")
    elif path in BLOCKS or path == "pod.readinessGates" or path.startswith("container.resources") or _is_index(name, directive):
        reader.skip(directive)
    elif name == "exec" and "liveness" not in path:
        reader.note(directive, "exec_probe")
    elif _is_long_wait(directive):
        reader.note(directive, "long_time", value=LONGEST_WAIT_S)
    elif mark and mark.reason == "clamped" and name.lower().endswith("seconds"):
        reader.note(directive, "long_time", **mark.values)
    elif mark and mark.reason in _REASONS:
        reader.note(directive, _REASONS[mark.reason], **mark.values)
    else:
        option = str(mark.values.get("option", "")) if mark else ""
        option = option or PROBES.get(path.split(".")[1], "autoscaling" if path.startswith("hpa") else "rollout")
        reader.note(directive, "sets", option=option if option == "servers" else f"deployment.{option}")


def _is_index(name: str, directive: Directive) -> bool:
    """Whether the directive only opens an entry of a list, or a mapping in one."""
    return name.isdecimal() or (directive.words[0].startswith("hpa") and not directive.words[1:])


def _find_mark(tree: Fields, path: str) -> Finding | None:
    """What the readers have recorded about a field, or about a mapping around it."""
    node: object = tree
    for name in path.split("."):
        if isinstance(node, Fields) and (mark := node.whole or node.notes.get(name)):
            return mark
        node = node[int(name)] if isinstance(node, list) and name.isdecimal() and int(name) < len(node) else field(node, name)
    return None


def _report_defaults(reader: Reader, tree: Fields) -> None:
    is_rolling = not reader.derived.options.get("deployment.rollout.recreate")
    defaults = {
        "deployment.replicas": "" if "hpa" in tree else "1",
        "deployment.strategy.rollingUpdate.maxSurge": "25%" * is_rolling,
        "deployment.strategy.rollingUpdate.maxUnavailable": "25%" * is_rolling,
        "pod.terminationGracePeriodSeconds": "30",
    }
    for path, value in defaults.items():
        if value and not reader.all(path):
            reader.assume(f"{path} {value}")
