"""Kubernetes importer: reads manifests into the same components and links as a Compose file."""

from collections.abc import Iterable

from simulator.engine.words import N_
from simulator.importers.compose.composition import Composition
from simulator.importers.compose.expansion import Budget
from simulator.importers.diagram.common import name_list
from simulator.importers.kubernetes.cluster import Cluster
from simulator.importers.kubernetes.ingress import with_ingress
from simulator.importers.kubernetes.links import links
from simulator.importers.kubernetes.manifests import LIMITS, objects, text_of
from simulator.importers.kubernetes.scaling import within_limits
from simulator.scenarios.mistake import Phrase

__all__ = ["LIMITS", "read_manifests", "text_of"]


def read_manifests(files: Iterable[tuple[str, str]]) -> Composition:
    """Parse manifests, given as (file name, text). The name is empty for a single file. Raises Mistake for invalid manifests."""
    budget = Budget()
    remarks: list[Phrase] = []
    cluster = Cluster(objects(files, budget, remarks))
    found = links(cluster, budget)
    components, limited = within_limits(with_ingress(cluster))
    for sentence, names in (
            (N_("These Services are referenced, but have no workload in the manifests: {names}."), cluster.missing_services),
            (N_("These ConfigMaps and Secrets were not imported, so calls to any addresses in them are missing: {names}."),
             cluster.missing_settings),
            (N_("These autoscalers are not simulated, because they do not scale a service by its CPU usage: {names}."),
             cluster.ignored_autoscalers),
            (N_("To stay within 1,000 instances, these services have no rolling deploys or a lower autoscaling maximum: {names}."),
             limited),
            (N_("Sidecars and init containers are not simulated: {names}."), cluster.sidecars)):
        if names:
            remarks.append(Phrase(sentence, names=name_list(dict.fromkeys(names))))
    return Composition(components, found, tuple(remarks), "kubernetes")
