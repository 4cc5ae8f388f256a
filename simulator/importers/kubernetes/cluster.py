"""The components that a set of Kubernetes objects defines, and the Services and host names that lead to them."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from simulator.importers.compose.composition import Component, Exposure, Route
from simulator.importers.diagram.common import Json, Names
from simulator.importers.diagram.kinds import ComponentKind, kind_by_name, kind_of
from simulator.importers.kubernetes.manifests import Manifest, field, mapping, string
from simulator.importers.kubernetes.scaling import with_autoscaler, with_rollout
from simulator.importers.kubernetes.workloads import workloads

_MAX_NAME_LENGTH = 600
_MAX_ROUTES = 20
_CLUSTER_DOMAIN = re.compile(r"\.svc(?:\..*)?\Z|\.\Z")


class Cluster:
    """components and workloads are keyed by component name. The lists hold names for the import's remarks."""

    def __init__(self, manifests: Sequence[Manifest]):
        self.manifests = manifests
        self.missing_services: list[str] = []
        self.missing_settings: list[str] = []
        self._autoscalers: list[tuple[str, str | None]] = []
        self._names = Names(limit=_MAX_NAME_LENGTH)
        found = workloads(manifests)
        namesakes = Counter(name for _namespace, name in {(workload.manifest.namespace, workload.manifest.name) for workload in found})
        self.workloads = {
            self._names.new(
                f"{workload.manifest.name}.{workload.manifest.namespace}"
                if namesakes[workload.manifest.name] > 1
                else workload.manifest.name
            ): workload
            for workload in found
        }
        self._positions = {name: position for position, name in enumerate(self.workloads)}
        self._by_name = {(workload.manifest.namespace, workload.manifest.name.lower()): name for name, workload in self.workloads.items()}
        self._labelled: dict[tuple[str, str, str], set[str]] = {}
        for name, workload in self.workloads.items():
            labels = mapping(workload.template, "metadata", "labels")
            for label in labels:
                self._labelled.setdefault((workload.manifest.namespace, label, string(labels, label)), set()).add(name)
        self._services = {(service.namespace, service.name.lower()): service for service in self.of_kind("Service")}
        self._targets: dict[Manifest, str | None] = {}
        self._selections = Counter(name for service in self._services.values() for name in self._pods_of(service))
        self.components = self._components()
        for service in self._services.values():
            if (pods := self._pods_of(service)) and all(self._selections[name] == 1 for name in pods):
                self._target(service)  # versions of one service belong together, even if no manifest has its address
            is_exposed = string(service.body, "spec", "type") in ("LoadBalancer", "NodePort") or field(service.body, "spec", "externalIPs")
            if is_exposed and (target := self._target(service)):
                self.components[target] = replace(self.components[target], exposure=Exposure.PUBLIC)

    @property
    def sidecars(self) -> list[str]:
        """The containers that run beside the simulated ones."""
        return [sidecar for name, workload in self.workloads.items() if self.serves(name) for sidecar in workload.sidecars]

    @property
    def ignored_autoscalers(self) -> list[str]:
        """The autoscalers that do not scale a service by its CPU usage."""
        scaled = {name for name, component in self.components.items() if component.kind == "service" and "autoscaling" in component.options}
        return [name for name, target in self._autoscalers if target not in scaled]

    def of_kind(self, *kinds: str) -> list[Manifest]:
        """The objects of these kinds."""
        return [manifest for manifest in self.manifests if manifest.kind in kinds]

    def selected(self, namespace: str, labels: Json) -> list[str]:
        """The workloads whose pods have all the labels. An empty selector selects none."""
        matches = [self._labelled.get((namespace, label, string(labels, label)), set()) for label in labels]
        return sorted(set.intersection(*matches), key=self._positions.__getitem__) if matches else []

    def serves(self, name: str) -> bool:
        """Whether the component runs and can be on the path of a request."""
        return not self.components[name].is_omitted

    def resolve(self, host: str, namespace: str) -> str | None:
        """The component that a pod in `namespace` reaches at a DNS name: [pod.]service[.namespace[.svc.cluster.local]]."""
        labels = _CLUSTER_DOMAIN.sub("", host.lower()).split(".")
        keys = [(labels[-1], labels[-2])] if len(labels) in (2, 3) else []
        if len(labels) == 1 or (len(labels) == 2 and re.search(r"-\d+\Z", labels[0])):
            keys.append((namespace, labels[-1]))
        for key in keys:
            if key in self._services:
                return self._target(self._services[key])
        return next((self._by_name[key] for key in keys if key in self._by_name), None)  # its Service may be in another file

    def add(self, name: str, noun: str, kind: ComponentKind, routes: tuple[Route, ...] = ()) -> str:
        """Add a component for an object that has no pods. `noun` distinguishes it from a workload of the same name."""
        unique = self._names.new(f"{name} {noun}" if name in self.components else name)
        self.components[unique] = Component(unique, "", kind, 1, None, None, (), (), False, routes=routes)
        return unique

    def _components(self) -> dict[str, Component]:
        found = {
            name: with_rollout(workload.component(name, name in self._selections), workload.manifest)
            for name, workload in self.workloads.items()
        }
        for name, workload in self.workloads.items():
            if workload.has_host_port:
                found[name] = replace(found[name], exposure=Exposure.PUBLIC)
        for autoscaler in self.of_kind("HorizontalPodAutoscaler", "ScaledObject"):
            target = self._by_name.get((autoscaler.namespace, string(autoscaler.body, "spec", "scaleTargetRef", "name").lower()))
            if target:
                found[target] = with_autoscaler(found[target], autoscaler)
            self._autoscalers.append((autoscaler.name, target if autoscaler.kind == "HorizontalPodAutoscaler" else None))
        return found

    def _pods_of(self, service: Manifest) -> list[str]:
        return self.selected(service.namespace, mapping(service.body, "spec", "selector"))

    def _target(self, service: Manifest) -> str | None:
        if service not in self._targets:
            self._targets[service] = None  # ExternalName Services may form a loop
            self._targets[service] = self._new_target(service)
        return self._targets[service]

    def _new_target(self, service: Manifest) -> str | None:
        """The Service's workload. The Service is a component itself only if it selects several, or leads out of the cluster."""
        if not mapping(service.body, "spec", "selector"):
            return self._external(service)
        pods = self._pods_of(service)
        serving = [name for name in pods if self.serves(name)][:_MAX_ROUTES]
        if len(serving) > 1 and all(self.components[name].kind in ("service", "proxy") for name in serving):
            name = self.add(service.name, "service", "proxy", tuple(Route(name, "", self.components[name].instances) for name in serving))
            self.components[name] = replace(self.components[name], expects_calls=True)
            return name
        if not pods:
            self.missing_services.append(service.name)
        return next(iter(serving or pods), None)

    def _external(self, service: Manifest) -> str | None:
        host = string(service.body, "spec", "externalName").lower()
        if ".svc" in host:
            labels = _CLUSTER_DOMAIN.sub("", host).split(".")
            alias = self._services.get((labels[-1], labels[0]))
            if alias and mapping(alias.body, "spec", "selector"):
                return self._target(alias)
        kinds: list[ComponentKind] = [kind_of(service.name), kind_by_name(service.name), "store" if ".rds." in host else "service"]
        kind = next((kind for kind in kinds if kind not in ("service", "proxy")), kinds[-1])
        name = self.add(service.name, "external", kind)
        self.components[name] = replace(self.components[name], role="external", by_name=() if kind == "service" else ("kind",))
        return name
