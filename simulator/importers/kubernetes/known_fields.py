"""What the import report says of the objects and fields that no reader consumes. Anything that is not named here is unknown."""

import re
from collections.abc import Iterator

from simulator.importers.compose.settings import annotation_reason
from simulator.importers.kubernetes import gateway_api
from simulator.importers.kubernetes.manifests import Manifest
from simulator.importers.kubernetes.skipped import is_for_monitoring
from simulator.importers.report.entries import Finding
from simulator.importers.report.fields import HARMLESS, OTHERS, Treatment, findings, harmless, mark_whole, treated, unless
from simulator.importers.workload_kinds import WORKLOADS

_METADATA: Treatment = {"annotations": {OTHERS: annotation_reason}, OTHERS: HARMLESS}
_CONTAINER: Treatment = {
    **harmless(
        "name imagePullPolicy ports securityContext stdin terminationMessagePath terminationMessagePolicy tty volumeMounts workingDir"
    ),
    **treated("probe", "livenessProbe readinessProbe startupProbe"),
    **treated("searched", "env envFrom"),
    "lifecycle": {"postStart": "start_hook", "stopSignal": "minor", "preStop": "not_for_kind"},
    "resources": {"limits": {"ephemeral-storage": HARMLESS, OTHERS: "minor"}, "requests": {OTHERS: "placement"}},
}
_POD: Treatment = {
    **harmless(
        """automountServiceAccountToken dnsConfig dnsPolicy enableServiceLinks hostIPC hostPID hostname imagePullSecrets os securityContext
        serviceAccount serviceAccountName shareProcessNamespace subdomain"""
    ),
    **treated(
        "placement",
        """affinity nodeName nodeSelector preemptionPolicy priority priorityClassName runtimeClassName schedulerName tolerations
        topologySpreadConstraints""",
    ),
    **treated("minor", "hostAliases hostNetwork restartPolicy activeDeadlineSeconds"),
    "terminationGracePeriodSeconds": "not_for_kind",
    "volumes": {"secret": "unread", "projected": {"sources": {"secret": "unread", OTHERS: HARMLESS}, OTHERS: HARMLESS}, OTHERS: HARMLESS},
    "readinessGates": "deploy_rule",
    "containers": _CONTAINER,
}
_STRATEGY: Treatment = {"rollingUpdate": {"partition": unless("deploy_rule", 0)}, OTHERS: "deploy_rule"}
_WORKLOAD: Treatment = {
    **harmless("selector serviceName revisionHistoryLimit volumeClaimTemplates persistentVolumeClaimRetentionPolicy triggers test"),
    **treated("minor", "progressDeadlineSeconds podManagementPolicy minReadySeconds"),
    **dict.fromkeys(("strategy", "updateStrategy"), _STRATEGY),
    "paused": unless("deploy_rule", False),
    "template": {"metadata": _METADATA, "spec": _POD},
}
_SERVICE: Treatment = {
    **harmless("ports clusterIPs ipFamilies ipFamilyPolicy loadBalancerIP loadBalancerClass loadBalancerSourceRanges healthCheckNodePort"),
    **harmless("allocateLoadBalancerNodePorts externalName"),
    **treated("not_modelled", "sessionAffinityConfig trafficDistribution topologyKeys"),
    "clusterIP": lambda _key, value: "headless" if value == "None" else HARMLESS,
    "sessionAffinity": unless("not_modelled", "None"),
    "externalTrafficPolicy": unless("placement", "Cluster"),
    "internalTrafficPolicy": unless("not_modelled", "Cluster"),
    "publishNotReadyAddresses": unless("minor", False),
}
_BACKEND: Treatment = {"service": harmless("port"), "servicePort": HARMLESS}
_INGRESS: Treatment = {
    **harmless("ingressClassName tls"),
    **dict.fromkeys(("defaultBackend", "backend"), _BACKEND),
    "rules": {"http": {"paths": {"pathType": HARMLESS, "backend": _BACKEND}}},
}
_GATEWAY_ROUTE: Treatment = {
    "parentRefs": harmless("group namespace port"),
    "rules": {
        "name": HARMLESS,
        "matches": {"method": harmless("type")},
        "backendRefs": harmless("group port") | {"kind": unless("not_modelled", "Service")},
        "sessionPersistence": "not_modelled",
    },
}
_ISTIO_RULE: Treatment = {
    **harmless("name rewrite headers corsPolicy appendHeaders websocketUpgrade"),
    **treated("not_modelled", "fault mirror mirrors mirrorPercent mirrorPercentage"),
    "match": harmless("name ignoreUriCase statPrefix"),
    "route": {"destination": harmless("port"), "headers": HARMLESS},
    "retries": "minor",
}
_TRAFFIC_POLICY: Treatment = {"tls": HARMLESS, "portLevelSettings": harmless("port tls") | {OTHERS: "not_modelled"}, OTHERS: "not_modelled"}
_TRAEFIK_BACKEND: Treatment = harmless("port scheme passHostHeader") | {OTHERS: "not_modelled"}
_TARGET: Treatment = harmless("apiVersion")
_SPECS: dict[str, Treatment] = {
    **dict.fromkeys(WORKLOADS, _WORKLOAD),
    "Pod": _POD,
    "Service": _SERVICE,
    "Ingress": _INGRESS,
    **dict.fromkeys(gateway_api.KINDS, _GATEWAY_ROUTE),
    "Gateway": harmless("gatewayClassName listeners addresses selector servers"),
    "VirtualService": {"exportTo": HARMLESS, **dict.fromkeys(("http", "tcp", "tls"), _ISTIO_RULE)},
    "DestinationRule": {"exportTo": HARMLESS, "trafficPolicy": _TRAFFIC_POLICY, "subsets": {"trafficPolicy": _TRAFFIC_POLICY}},
    "IngressRoute": {
        **harmless("entryPoints tls"),
        "routes": {"kind": HARMLESS, "services": _TRAEFIK_BACKEND} | treated("not_modelled", "middlewares priority"),
    },
    "Route": harmless("port tls wildcardPolicy subdomain") | dict.fromkeys(("to", "alternateBackends"), harmless("kind")),
    "TraefikService": {
        "weighted": {"services": _TRAEFIK_BACKEND, OTHERS: "not_modelled"},
        "mirroring": _TRAEFIK_BACKEND,
        OTHERS: "not_modelled",
    },
    "Middleware": harmless(
        "addPrefix compress headers redirectRegex redirectScheme replacePath replacePathRegex stripPrefix stripPrefixRegex"
    )
    | {OTHERS: "not_modelled"},
    "HorizontalPodAutoscaler": {"scaleTargetRef": _TARGET},
    "ScaledObject": {"scaleTargetRef": _TARGET, "triggers": harmless("name"), **treated("minor", "pollingInterval cooldownPeriod")},
    "NetworkPolicy": "network_policy",
    **dict.fromkeys(("ConfigMap", "Secret"), HARMLESS),
}
_KINDS = {
    **harmless(
        """APIService BuildConfig Certificate ClusterIssuer ClusterRole ClusterRoleBinding CustomResourceDefinition GatewayClass ImageStream
        IngressClass Issuer ManagedCertificate Namespace PeerAuthentication PersistentVolume PersistentVolumeClaim PodMonitor
        PodSecurityPolicy PrometheusRule ReferenceGrant Role RoleBinding ServiceAccount ServiceMonitor StorageClass Telemetry
        TriggerAuthentication ValidatingWebhookConfiguration VolumeSnapshot VolumeSnapshotClass"""
    ),
    **treated("placement", "PodDisruptionBudget PriorityClass"),
    **treated("minor", "RequestAuthentication Endpoints EndpointSlice ExternalSecret SealedSecret ServiceEntry Sidecar"),
    **treated(
        "not_modelled", "AuthorizationPolicy BackendTrafficPolicy EnvoyFilter HTTPProxy LimitRange ResourceQuota VerticalPodAutoscaler"
    ),
    "Kustomization": "other_file",
}
_PREFIX = re.compile(r"\A(?:spec\.template\.(?:spec\.|(?=metadata))|spec(?:\.|\Z))?(?:metadata\.)?")


def place_of(manifest: Manifest) -> str:
    """How the report names an object."""
    return f"{manifest.kind} {manifest.name}" + (f".{manifest.namespace}" if manifest.is_ambiguous else "")


def findings_of(manifest: Manifest) -> Iterator[Finding]:
    """What became of the object's fields, once every reader has seen it. Paths leave out `spec` and the pod template."""
    if manifest.kind not in _SPECS:
        mark_whole(manifest.body, str(_KINDS.get(manifest.kind, "monitoring" if is_for_monitoring(manifest) else "unknown_kind")))
    of_data = harmless("data stringData binaryData type immutable") if manifest.kind in ("ConfigMap", "Secret") else {}
    known = {**harmless("apiVersion kind status"), **of_data, "metadata": _METADATA, "spec": _SPECS.get(manifest.kind, HARMLESS)}
    for found in findings(manifest.body, place_of(manifest), known):
        yield found._replace(field=_PREFIX.sub("", found.field))
