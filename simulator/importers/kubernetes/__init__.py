"""Kubernetes importer: reads manifests into the same components and links as a Compose file."""

from collections.abc import Iterable
from dataclasses import replace

from simulator.engine.words import N_
from simulator.importers.compose.composition import Composition
from simulator.importers.compose.endpoints import outside_remarks
from simulator.importers.compose.expansion import Budget
from simulator.importers.diagram.common import name_list
from simulator.importers.kubernetes.cluster import Cluster
from simulator.importers.kubernetes.ingress import Routing
from simulator.importers.kubernetes.links import links
from simulator.importers.kubernetes.manifests import LIMITS, objects, text_of
from simulator.importers.kubernetes.scaling import within_limits
from simulator.importers.kubernetes.skipped import possible_workloads
from simulator.scenarios.mistake import Phrase

__all__ = ["LIMITS", "read_manifests", "text_of"]


def read_manifests(files: Iterable[tuple[str, str]]) -> Composition:
    """Parse manifests, given as (file name, text). The name is empty for a single file. Raises Mistake for invalid manifests."""
    budget = Budget()
    remarks: list[Phrase] = []
    cluster = Cluster(objects(files, budget, remarks))
    routing = Routing(cluster)
    found, outside = links(cluster, budget, routing.targets)
    routing.add_balancers()
    components, limited = within_limits(
        [component if component.kind == "service" else replace(component, options={}) for component in cluster.components.values()]
    )
    for sentence, names in (
        (
            N_("These custom resources were skipped, but may be workloads or managed services: {names}."),
            possible_workloads(cluster.manifests),
        ),
        (
            N_("These canary Ingresses get only their canary-weight, because routing by header or cookie is not simulated: {names}."),
            routing.selective_canaries,
        ),
        (
            N_(
                "These canary Ingresses have rules that were ignored, because each needs its own main rule with the same host and path: "
                "{names}."
            ),
            routing.unmatched_canaries,
        ),
        (N_("These Services are referenced, but have no workload in the manifests: {names}."), cluster.missing_services),
        (
            N_("These ConfigMaps and Secrets were not imported, so calls to any addresses in them are missing: {names}."),
            cluster.missing_settings,
        ),
        (
            N_("These autoscalers are not simulated, because they do not scale a service by its CPU usage: {names}."),
            cluster.ignored_autoscalers,
        ),
        (N_("To stay within 1,000 instances, these services have no rolling deploys or a lower autoscaling maximum: {names}."), limited),
        (N_("Sidecars and init containers are not simulated: {names}."), cluster.sidecars),
    ):
        if names:
            remarks.append(Phrase(sentence, names=name_list(dict.fromkeys(names))))
    return Composition(components, found, (*remarks, *outside_remarks(components, outside)), "kubernetes")
