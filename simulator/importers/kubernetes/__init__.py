"""Kubernetes importer: reads manifests into the same components and links as a Compose file."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.importers.compose.companions import with_companions
from simulator.importers.compose.composition import Composition
from simulator.importers.compose.references import outside_remarks
from simulator.importers.diagram.common import name_list
from simulator.importers.kubernetes.cluster import Cluster
from simulator.importers.kubernetes.ingress import Routing
from simulator.importers.kubernetes.known_fields import findings_of, place_of
from simulator.importers.kubernetes.links import links
from simulator.importers.kubernetes.manifests import objects
from simulator.importers.kubernetes.scaling import within_limits
from simulator.importers.kubernetes.skipped import possible_workloads
from simulator.importers.report.entries import Finding
from simulator.importers.report.fields import remark
from simulator.importers.yaml_files.expansion import Budget
from simulator.scenarios.mistake import Phrase


def read_manifests(files: Iterable[tuple[str, str]]) -> Composition:
    """Parse manifests, given as (file name, text). The name is empty for a single file. Raises Mistake for invalid manifests."""
    budget = Budget()
    remarks: list[Phrase] = []
    findings: list[Finding] = []
    cluster = Cluster(objects(files, budget, remarks, findings))
    routing = Routing(cluster)
    found, references = links(cluster, budget, routing.targets)
    routing.add_balancers({link.target for link in found})
    components, limited = within_limits(
        [
            component if component.kind in ("service", "proxy") else replace(component, options={})
            for component in with_companions(list(cluster.components.values()), found)
        ]
    )
    remarks += [*_remarks(cluster, routing, limited), *outside_remarks(components, references)]
    for name in limited:
        remark(cluster.workloads[name].manifest.body, "too_many_instances")
    findings += [*routing.findings, *(finding for manifest in cluster.manifests for finding in findings_of(manifest))]
    places = {place_of(manifest): name for manifest, name in cluster.autoscalers.items()}
    bodies = {id(workload.manifest.body): name for name, workload in cluster.workloads.items()}  # a pod stands for its absent owner
    places |= {place_of(manifest): bodies[id(manifest.body)] for manifest in cluster.manifests if id(manifest.body) in bodies}
    return Composition(components, found, tuple(remarks), "kubernetes", tuple(findings), places)


def _remarks(cluster: Cluster, routing: Routing, limited: Sequence[str]) -> Iterator[Phrase]:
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
        (N_("These autoscalers are not simulated, for the reasons in the import report: {names}."), cluster.ignored_autoscalers),
        (N_("To stay within 1,000 instances, these services have no rolling deploys or a lower autoscaling maximum: {names}."), limited),
        (N_("Sidecars and init containers are not simulated: {names}."), cluster.sidecars),
    ):
        if names:
            yield Phrase(sentence, names=name_list(dict.fromkeys(names)))
