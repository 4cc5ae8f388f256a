"""Finds the custom resources that may stand for pods or managed services, such as the Cluster of a database operator."""

import re
from collections.abc import Sequence

from simulator.importers.compose.settings import MONITORING
from simulator.importers.kubernetes.manifests import Manifest, string
from simulator.importers.workload_kinds import WORKLOADS

_CONFIGURATION_GROUP = re.compile(
    r"(?:^|\.)(?:k8s\.io|istio\.io|linkerd\.io|cert-manager\.io|external-secrets\.io|keda\.sh|cilium\.io|traefik\.io|containo\.us"
    r"|monitoring\.coreos\.com|networking\.gke\.io)\Z"
)
_CONFIGURATION_KIND = re.compile(
    r"(?:Backup|Binding|Certificate|Class|Config|Configuration|Issuer|Monitor|Policy|HTTPProxy|Role|Route|Rule|Secret|Template|Topic|User)\Z"
)


def is_for_monitoring(manifest: Manifest) -> bool:
    """Whether the object's API group is that of a monitoring tool, as for OpenTelemetry's Instrumentation."""
    group = string(manifest.body, "apiVersion").rpartition("/")[0]
    return group.startswith(("monitoring.", "logging.")) or MONITORING.search(group) is not None


def possible_workloads(manifests: Sequence[Manifest]) -> list[str]:
    """The kind and name of each such resource."""
    found = []
    for manifest in manifests:
        group = string(manifest.body, "apiVersion").rpartition("/")[0]
        is_custom = "." in group and manifest.kind not in WORKLOADS and not is_for_monitoring(manifest)
        if is_custom and not _CONFIGURATION_GROUP.search(group) and not _CONFIGURATION_KIND.search(manifest.kind):
            found.append(f"{manifest.kind} {manifest.name}")
    return found
