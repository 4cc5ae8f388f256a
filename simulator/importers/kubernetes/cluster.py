"""The components that a set of Kubernetes objects defines, and the Services and host names that lead to them."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from simulator.importers.compose.composition import Component, Exposure, Route
from simulator.importers.diagram.common import Json, Names, name_list
from simulator.importers.diagram.kinds import ComponentKind, kind_by_name, kind_of
from simulator.importers.kubernetes.manifests import Manifest, mapping, marked, string
from simulator.importers.kubernetes.probes import with_probes
from simulator.importers.kubernetes.rollouts import with_rollout
from simulator.importers.kubernetes.scaling import with_autoscaler
from simulator.importers.kubernetes.workloads import Workload, workloads
from simulator.importers.report.fields import mark, mark_whole

_MAX_NAME_LENGTH = 600
_MAX_ROUTES = 20
_ADDED_LABELS = ("pod-template-hash", "rollouts-pod-template-hash")
"""Controllers add these to the pods, so a template does not have them."""
_SERVERS = ("service", "proxy")
_AUTOSCALERS = ("HorizontalPodAutoscaler", "ScaledObject")
_CLUSTER_DOMAIN = re.compile(r"\.svc(?:\..*)?\Z|\.\Z")


class Cluster:
    """components and workloads are keyed by component name. The lists hold names for the import's remarks.

    spread: the workloads of each Service that is a load balancer. autoscalers: the component that each one scales.
    """

    def __init__(self, manifests: Sequence[Manifest]):
        self.manifests = manifests
        self.missing_services: list[str] = []
        self.missing_settings: list[str] = []
        self.autoscalers: dict[Manifest, str] = {}
        self.spread: dict[str, list[str]] = {}
        written = ((string(manifest.body, "metadata", "namespace"), manifest.namespace) for manifest in manifests)
        self._moved = {stated or "default": placed for stated, placed in sorted(written)}  # a stated "default" comes last
        """Where the objects of each stated namespace were placed. Those without one are meant by "default"."""
        self._names = Names(limit=_MAX_NAME_LENGTH)
        found = workloads(manifests)
        namesakes = Counter(name for _namespace, name in {(workload.manifest.namespace, workload.manifest.name) for workload in found})
        self.workloads: dict[str, Workload] = {}
        for workload in found:
            name, namespace = workload.manifest.name, workload.manifest.namespace
            self.workloads[self._names.new(f"{name}.{namespace}" if namesakes[name] > 1 else name)] = workload
        self._positions = {name: position for position, name in enumerate(self.workloads)}
        self._by_name = {(workload.manifest.namespace, workload.manifest.name.lower()): name for name, workload in self.workloads.items()}
        self._labelled: dict[tuple[str, str, str], set[str]] = {}
        for name, workload in self.workloads.items():
            labels = mapping(workload.template, "metadata", "labels")
            for label in labels:
                self._labelled.setdefault((workload.manifest.namespace, label, string(labels, label)), set()).add(name)
        self._services = {(service.namespace, service.name.lower()): service for service in self.of_kind("Service")}
        self._targets: dict[Manifest, str | None] = {}
        self._selections = Counter(name for service in self._services.values() for name in self.pods_of(service))
        self.components = self._components()
        for service in self._services.values():
            if (pods := self.pods_of(service)) and (all(self._selections[name] == 1 for name in pods) or self._are_versions(pods)):
                self._target(service)  # versions of one service belong together, even if no manifest has its address
            is_exposed = marked(service.body, "evidence", "spec", "type") in ("LoadBalancer", "NodePort")
            if (mark(service.body, "evidence", "spec", "externalIPs") or is_exposed) and (target := self._target(service)):
                self.components[target] = replace(self.components[target], exposure=Exposure.PUBLIC)

    @property
    def sidecars(self) -> list[str]:
        """The containers that run beside the simulated ones."""
        return [sidecar for name, workload in self.workloads.items() if self.serves(name) for sidecar in workload.sidecars]

    @property
    def ignored_autoscalers(self) -> list[str]:
        """The autoscalers that are not simulated."""
        scaled = {name for name, component in self.components.items() if component.kind in _SERVERS and "autoscaling" in component.options}
        return [f"{found.kind} {found.name}" for found in self.of_kind(*_AUTOSCALERS) if self.autoscalers.get(found) not in scaled]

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
        service = self.service(host, namespace)
        return self._target(service) if service else None

    def service(self, host: str, namespace: str) -> Manifest | None:
        """The Service with a DNS name. Failing that, the workload of that name stands for it, because it may be in another file."""
        labels = _CLUSTER_DOMAIN.sub("", host.lower()).split(".")
        keys = [(self._moved.get(labels[-1], labels[-1]), labels[-2])] if len(labels) in (2, 3) else []
        if len(labels) == 1 or (len(labels) == 2 and re.search(r"-\d+\Z", labels[0])):
            keys.append((namespace, labels[-1]))
        services = [self._services[key] for key in keys if key in self._services]
        return next(iter(services or (self.workloads[self._by_name[key]].manifest for key in keys if key in self._by_name)), None)

    def pods_of(self, service: Manifest) -> list[str]:
        """The workloads that a Service selects."""
        if service.kind != "Service":
            return [self._by_name[service.namespace, service.name.lower()]]
        mark(service.body, "connects", "spec", "selector")
        selector = mapping(service.body, "spec", "selector")
        stated = {label: value for label, value in selector.items() if label not in _ADDED_LABELS}
        return self.selected(service.namespace, selector) or self.selected(service.namespace, stated)

    def is_only_service(self, service: Manifest, name: str) -> bool:
        """Whether every call of a workload comes through this Service."""
        return name in self.pods_of(service) and self._selections[name] <= 1

    def reroute(self, service: Manifest, routes: str | tuple[Route, ...]) -> str:
        """Send the calls of a Service to one component, or through a load balancer with these routes. Returns where they go."""
        before = self._target(service)
        if isinstance(routes, str):
            name = routes
        else:
            is_reusable = before in self.spread and not self.components[before].exposure  # requests from outside pass no sidecar
            name = before if before and is_reusable else self.add(service.name, "service", "proxy")
            self.components[name] = replace(self.components[name], routes=routes, expects_calls=True)
        self._targets[service] = name
        return name

    def add(self, name: str, noun: str, kind: ComponentKind, routes: tuple[Route, ...] = ()) -> str:
        """Add a component for an object that has no pods. `noun` distinguishes it from a workload of the same name."""
        unique = self._names.new(f"{name} {noun}" if name in self.components else name)
        self.components[unique] = Component(unique, "", kind, routes=routes, is_implied=True)
        return unique

    def _components(self) -> dict[str, Component]:
        found = {
            name: with_probes(with_rollout(workload.component(name, name in self._selections), workload), workload)
            for name, workload in self.workloads.items()
        }
        for autoscaler in self.of_kind(*_AUTOSCALERS):
            name, kind = (marked(autoscaler.body, "connects", "spec", "scaleTargetRef", key).lower() for key in ("name", "kind"))
            target = self._by_name.get((autoscaler.namespace, name))
            if not target or (kind and not self.workloads[target].pods and kind != self.workloads[target].manifest.kind.lower()):
                mark_whole(autoscaler.body, "missing_target")
            elif "autoscaling" in found[target].options:
                mark_whole(autoscaler.body, "second_autoscaler")
            else:
                workload, self.autoscalers[autoscaler] = self.workloads[target], target
                scaled = with_autoscaler(found[target], autoscaler, set(workload.sidecars) - {""})
                found[target] = with_rollout(scaled, workload)  # percentages refer to the new number of instances
        return found

    def _are_versions(self, pods: list[str]) -> bool:
        """Whether the workloads differ in their label `version`, and belong to one application."""
        labels = [mapping(self.workloads[name].template, "metadata", "labels") for name in pods]
        return len({string(own, "version") for own in labels} - {""}) == len(pods) > 1 and len({string(own, "app") for own in labels}) == 1

    def _target(self, service: Manifest) -> str | None:
        if service not in self._targets:
            self._targets[service] = None  # ExternalName Services may form a loop
            self._targets[service] = self._new_target(service)
        return self._targets[service]

    def _new_target(self, service: Manifest) -> str | None:
        """The Service's workload. The Service is a component itself only if it selects several, or leads out of the cluster."""
        if service.kind == "Service" and not mapping(service.body, "spec", "selector"):
            return self._external(service)
        pods = self.pods_of(service)
        serving = [name for name in pods if self.serves(name)]
        most = _MAX_ROUTES if all(self.components[name].kind in _SERVERS for name in serving) else 1
        if len(serving) > most:
            serving = serving[:most]
            mark(service.body, "first_workload", "spec", "selector", names=name_list(serving))
        if len(serving) > 1:
            name = self.add(service.name, "service", "proxy", tuple(Route(name, "", self.components[name].instances) for name in serving))
            self.components[name] = replace(self.components[name], expects_calls=True)
            self.spread[name] = serving
            return name
        if not pods:
            self.missing_services.append(service.name)
            mark(service.body, "missing_target", "spec", "selector")
        return next(iter(serving or pods), None)

    def _external(self, service: Manifest) -> str | None:
        host = marked(service.body, "evidence", "spec", "externalName").lower()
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
