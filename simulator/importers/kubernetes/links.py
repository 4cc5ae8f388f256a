"""Infers the calls between workloads from the addresses in their configuration, and from network policies.

Values are only searched for the names of Services. None of them reaches the result.
"""

import base64
import re
from collections.abc import Collection, Iterator, Mapping
from functools import partial
from itertools import chain

from simulator.importers.compose.addresses import command_text, is_address_setting, settings_in_file
from simulator.importers.compose.composition import Component, Exposure, Link
from simulator.importers.compose.naming import corrected
from simulator.importers.compose.references import Reference, References, links_from, references_in
from simulator.importers.compose.settings import command_reason, mark_setting, remark_setting, setting_reason
from simulator.importers.diagram.common import Json
from simulator.importers.diagram.kinds import is_monitoring, program_of
from simulator.importers.kubernetes.cluster import Cluster
from simulator.importers.kubernetes.manifests import Manifest, entries, field, mapping, string
from simulator.importers.kubernetes.workloads import Workload
from simulator.importers.report.fields import HARMLESS, mark, mark_whole, remark
from simulator.importers.yaml_files.expansion import Budget

_VARIABLE = re.compile(r"\$[({]([\w.-]{1,253})[)}]", re.A)
_UPSTREAM, _URL_HOST = re.compile(r"\bupstream[ \t]{1,9}([\w.-]{1,99})\s{0,9}\{"), re.compile(r"\b\w{1,9}://([\w.-]{1,99})")
_SERVICE_HOST = "_SERVICE_HOST"
"""Kubernetes defines such a variable for every Service."""


def links(cluster: Cluster, budget: Budget, routed: Collection[str]) -> tuple[tuple[Link, ...], References]:
    """One link for each pair of a caller and a callee, and by workload what its settings refer to.

    Also corrects the components that the links, or the routes to those in `routed`, show to be misclassified.
    """
    reader, allowed = _Reader(cluster, budget), list(_allowed(cluster))
    read: References = {}
    while True:  # a workload that turns out to be a server has calls of its own
        read |= {
            name: list(reader.references(name, workload))
            for name, workload in cluster.workloads.items()
            if name not in read and cluster.serves(name)
        }
        references = {name: list(read.get(name, ())) for name in cluster.workloads}
        for source, target in allowed:
            references[source].append(Reference(target, "networks"))
        found = tuple(link for name, own in references.items() for link in links_from(name, own))
        before = cluster.components
        cluster.components = {component.name: component for component in corrected(list(before.values()), found, routed)}
        if cluster.components == before:
            reader.mark_unused()
            return found, read


class _Reader:
    """Reads the configuration of workloads. Each ConfigMap and Secret is searched once."""

    def __init__(self, cluster: Cluster, budget: Budget):
        self._cluster, self._budget = cluster, budget
        self._sources = {(source.kind, source.namespace, source.name): source for source in cluster.of_kind("ConfigMap", "Secret")}
        self._data: dict[tuple[str, str, str], dict[str, str]] = {}
        self._references: dict[tuple[str, str, str], list[Reference]] = {}

    def references(self, name: str, workload: Workload) -> Iterator[Reference]:
        """The addresses that the workload has."""
        namespace = workload.manifest.namespace
        resolve = partial(self._cluster.resolve, namespace=namespace)
        containers = [container for container in workload.containers if not is_monitoring(string(container, "image"))]
        sources = list(_mounted(workload, containers))
        for container in containers:
            sources += [
                (kind, string(source, key, "name"), source)
                for source in entries(container, "envFrom")
                for kind, key in (("ConfigMap", "configMapRef"), ("Secret", "secretRef"))
                if key in source
            ]
            variables = self._variables(container, namespace)
            found = {setting: list(references_in(setting, value, "environment", resolve)) for setting, value in variables.items()}
            reasons = {setting: setting_reason(setting, found[setting], value) for setting, value in variables.items()}
            for variable in entries(container, "env"):
                mark_setting(variable, string(variable, "name"), reasons[string(variable, "name")])
            command = self._expanded(f"{command_text(container.get('command'))} {command_text(container.get('args'))}", variables)
            in_command = list(references_in("command", command, "command", resolve))
            for key in ("command", "args"):
                mark(container, "evidence", key)
            mark(container, command_reason(command, in_command), "args" if container.get("args") else "command")
            yield from chain(*found.values(), in_command)
        for kind, source, node in sources:
            is_present = (kind, namespace, source) in self._sources
            mark_whole(node, HARMLESS if is_present else "other_file", "" if is_present else f"[{source}]")
        for kind, source in dict.fromkeys(source[:2] for source in sources):
            yield from self._listed(name, (kind, namespace, source))

    def mark_unused(self) -> None:
        """Report the ConfigMaps and Secrets that no simulated container reads."""
        for key in self._sources.keys() - self._data.keys():
            mark_whole(self._sources[key].body, "unread")

    def _listed(self, name: str, key: tuple[str, str, str]) -> list[Reference]:
        """The addresses that `name` calls among those in a whole ConfigMap or Secret. One in a file is reported by the file's name."""
        if key not in self._references:
            is_proxy = self._cluster.components[name].kind == "proxy"
            listed = (self._in_entry(key, entry, text, is_proxy) for entry, text in self._values(key).items())
            self._references[key] = list(dict.fromkeys(chain.from_iterable(listed)))
        found, components = self._references[key], self._cluster.components
        self._budget.take(len(found))
        own = {
            reference.target for reference in found if reference.target and _is_same_program(components[reference.target], components[name])
        }
        if components[name].exposure == Exposure.NONE and own:
            # A directory of all services does not say who calls whom.
            remark(self._sources[key].body, "directory")
            return [
                reference for reference in found if not reference.target or components[reference.target].kind not in ("service", "proxy")
            ]
        return found

    def _in_entry(self, key: tuple[str, str, str], entry: str, text: str, is_proxy: bool) -> list[Reference]:
        resolve, is_file = partial(self._cluster.resolve, namespace=key[1]), "\n" in text.strip()
        if upstreams := set(_UPSTREAM.findall(text)):  # NGINX's own names for groups of servers are no hosts
            text = _URL_HOST.sub(lambda url: "" if url[1] in upstreams else url[0], text)
        found = [
            reference._replace(setting="" if reference.target and is_file else entry)
            for setting, value in (settings_in_file(text) if is_file else [(entry, text)])
            for reference in references_in(setting, value, "environment", resolve)
        ]
        has_rules = is_proxy and is_file and not entry.endswith((".html", ".css", ".js"))
        remark_setting(self._sources[key].body, "data", entry, "proxy_config" if has_rules else setting_reason(entry, found, text))
        return found

    def _values(self, key: tuple[str, str, str]) -> dict[str, str]:
        if key not in self._sources:
            self._cluster.missing_settings.append(key[2])
        elif key not in self._data:
            self._data[key] = _data(self._sources[key])
        return self._data.get(key, {})

    def _variables(self, container: Json, namespace: str) -> dict[str, str]:
        found: dict[str, str] = {}
        for variable in entries(container, "env"):
            value = self._expanded(string(variable, "value"), found)
            for kind, key in (("ConfigMap", "configMapKeyRef"), ("Secret", "secretKeyRef")):
                if reference := mapping(variable, "valueFrom", key):
                    values = self._values((kind, namespace, string(reference, "name")))
                    value = values.get(string(reference, "key"), "")
                    if not value and is_address_setting(string(variable, "name")):
                        mark_setting(variable, string(variable, "name"), "other_file")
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


def _is_same_program(first: Component, second: Component) -> bool:
    """Whether both are one workload, or versions of one."""
    is_own_image = first.kind == "service" and not (first.has_command or second.has_command)
    return first is second or (is_own_image and program_of(first.image) == program_of(second.image) != "")


def _data(source: Manifest) -> dict[str, str]:
    data, plain = mapping(source.body, "data"), mapping(source.body, "stringData")
    values = {key: _decoded(string(data, key)) if source.kind == "Secret" else string(data, key) for key in data}
    return values | {key: string(plain, key) for key in plain}


def _decoded(value: str) -> str:
    try:
        return base64.b64decode(value).decode()
    except ValueError:
        return ""


def _mounted(workload: Workload, containers: list[Json]) -> Iterator[tuple[str, str, Json]]:
    """The ConfigMaps that the containers mount as files, each with its volume."""
    mounts = {string(mount, "name") for container in containers for mount in entries(container, "volumeMounts")}
    for volume in entries(workload.template, "spec", "volumes"):
        for source in (volume, *entries(volume, "projected", "sources")) if string(volume, "name") in mounts else ():
            if name := string(source, "configMap", "name"):
                yield "ConfigMap", name, source


def _allowed(cluster: Cluster) -> Iterator[tuple[str, str]]:
    """The pairs that a NetworkPolicy singles out. A selector that matches several workloads permits more than is used."""
    for policy in cluster.of_kind("NetworkPolicy"):
        own = cluster.selected(policy.namespace, mapping(policy.body, "spec", "podSelector", "matchLabels"))
        for direction, key in (("ingress", "from"), ("egress", "to")):
            peers = [peer for rule in entries(policy.body, "spec", direction) for peer in entries(rule, key)]
            for peer in peers if len(own) == 1 else ():
                other = cluster.selected(policy.namespace, mapping(peer, "podSelector", "matchLabels"))
                if len(other) == 1 and "namespaceSelector" not in peer:
                    mark(policy.body, "evidence", "spec")
                    yield (other[0], own[0]) if direction == "ingress" else (own[0], other[0])
