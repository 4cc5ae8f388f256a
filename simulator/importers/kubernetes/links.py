"""Infers the calls between workloads from the addresses in their configuration, and from network policies.

Values are only searched for the names of Services. None of them reaches the result.
"""

import base64
import re
from collections.abc import Iterator, Mapping

from simulator.importers.compose.addresses import command_text, hosts_in, hosts_in_file, hosts_in_setting
from simulator.importers.compose.composition import Evidence, Exposure, Link
from simulator.importers.compose.expansion import Budget
from simulator.importers.diagram.common import Json
from simulator.importers.diagram.kinds import is_monitoring
from simulator.importers.kubernetes.cluster import Cluster
from simulator.importers.kubernetes.manifests import Manifest, entries, field, mapping, string
from simulator.importers.kubernetes.workloads import Workload

_VARIABLE = re.compile(r"\$[({]([\w.-]{1,253})[)}]", re.A)
_SERVICE_HOST = "_SERVICE_HOST"
"""Kubernetes defines such a variable for every Service."""


def links(cluster: Cluster, budget: Budget) -> tuple[Link, ...]:
    """One link for each pair of a caller and a callee."""
    reader = _Reader(cluster, budget)
    found: dict[tuple[str, str], dict[Evidence, None]] = {}
    for name, workload in cluster.workloads.items():
        for target, evidence in reader.references(name, workload) if cluster.serves(name) else ():
            found.setdefault((name, target), {})[evidence] = None
    for pair in _allowed(cluster):
        found.setdefault(pair, {})["networks"] = None
    return tuple(Link(source, target, tuple(evidence)) for (source, target), evidence in found.items() if source != target)


class _Reader:
    """Reads the configuration of workloads. Each ConfigMap and Secret is searched once."""

    def __init__(self, cluster: Cluster, budget: Budget):
        self._cluster, self._budget = cluster, budget
        self._data = {(source.kind, source.namespace, source.name): _data(source) for source in cluster.of_kind("ConfigMap", "Secret")}
        self._targets: dict[tuple[str, str, str], list[str]] = {}

    def references(self, name: str, workload: Workload) -> Iterator[tuple[str, Evidence]]:
        """The components whose addresses the workload has."""
        namespace = workload.manifest.namespace
        containers = [container for container in workload.containers if not is_monitoring(string(container, "image"))]
        sources = dict.fromkeys(_mounted(workload, containers))
        for container in containers:
            sources |= {(kind, string(source, key, "name")): None for source in entries(container, "envFrom")
                        for kind, key in (("ConfigMap", "configMapRef"), ("Secret", "secretRef")) if key in source}
            variables = self._variables(container, namespace)
            for setting, value in variables.items():
                yield from ((target, "environment") for target in self._resolved(hosts_in_setting(setting, value), namespace))
            command = self._expanded(f"{command_text(container.get('command'))} {command_text(container.get('args'))}", variables)
            yield from ((target, "command") for target in self._resolved(hosts_in(command), namespace))
        for kind, source in sources:
            yield from ((target, "environment") for target in self._listed(name, (kind, namespace, source)))

    def _listed(self, name: str, key: tuple[str, str, str]) -> list[str]:
        """The components that `name` calls among those in a whole ConfigMap or Secret."""
        if key not in self._targets:
            hosts = (host for setting, value in self._values(key).items()
                     for host in (hosts_in_file(value) if "\n" in value.strip() else hosts_in_setting(setting, value)))
            self._targets[key] = self._resolved(hosts, key[1])
        targets, components = self._targets[key], self._cluster.components
        self._budget.take(len(targets))
        if name in targets and components[name].exposure == Exposure.NONE:  # a directory of all services does not say who calls whom
            return [target for target in targets if components[target].kind not in ("service", "proxy")]
        return targets

    def _values(self, key: tuple[str, str, str]) -> dict[str, str]:
        if key not in self._data:
            self._cluster.missing_settings.append(key[2])
        return self._data.get(key, {})

    def _variables(self, container: Json, namespace: str) -> dict[str, str]:
        found: dict[str, str] = {}
        for variable in entries(container, "env"):
            value = self._expanded(string(variable, "value"), found)
            for kind, key in (("ConfigMap", "configMapKeyRef"), ("Secret", "secretKeyRef")):
                if reference := mapping(variable, "valueFrom", key):
                    value = self._values((kind, namespace, string(reference, "name"))).get(string(reference, "key"), "")
                    self._budget.take(0, len(value))
            if field(variable, "valueFrom", "fieldRef", "fieldPath") == "metadata.namespace":
                value = namespace
            found[string(variable, "name")] = value
        return found

    def _expanded(self, text: str, variables: Mapping[str, str]) -> str:
        def value(reference: re.Match[str]) -> str:
            name = reference[1]
            found = variables.get(name, name.removesuffix(_SERVICE_HOST).replace("_", "-") if name.endswith(_SERVICE_HOST) else "$")
            self._budget.take(1, len(found))
            return found

        return _VARIABLE.sub(value, text)

    def _resolved(self, hosts: Iterator[str], namespace: str) -> list[str]:
        targets = (self._cluster.resolve(host, namespace) for host in dict.fromkeys(hosts))
        return list(dict.fromkeys(filter(None, targets)))


def _data(source: Manifest) -> dict[str, str]:
    data, plain = mapping(source.body, "data"), mapping(source.body, "stringData")
    values = {key: _decoded(string(data, key)) if source.kind == "Secret" else string(data, key) for key in data}
    return values | {key: string(plain, key) for key in plain}


def _decoded(value: str) -> str:
    try:
        return base64.b64decode(value).decode()
    except ValueError:
        return ""


def _mounted(workload: Workload, containers: list[Json]) -> Iterator[tuple[str, str]]:
    """The ConfigMaps that the containers mount as files."""
    mounts = {string(mount, "name") for container in containers for mount in entries(container, "volumeMounts")}
    for volume in entries(workload.template, "spec", "volumes"):
        if string(volume, "name") in mounts and (name := string(volume, "configMap", "name")):
            yield "ConfigMap", name


def _allowed(cluster: Cluster) -> Iterator[tuple[str, str]]:
    """The pairs that a NetworkPolicy singles out. A selector that matches several workloads permits more than is used."""
    for policy in cluster.of_kind("NetworkPolicy"):
        own = cluster.selected(policy.namespace, mapping(policy.body, "spec", "podSelector", "matchLabels"))
        for direction, key in (("ingress", "from"), ("egress", "to")):
            peers = [peer for rule in entries(policy.body, "spec", direction) for peer in entries(rule, key)]
            for peer in peers if len(own) == 1 else ():
                other = cluster.selected(policy.namespace, mapping(peer, "podSelector", "matchLabels"))
                if len(other) == 1 and "namespaceSelector" not in peer:
                    yield (other[0], own[0]) if direction == "ingress" else (own[0], other[0])
