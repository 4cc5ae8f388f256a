"""The fields and annotations that are read, and which of their words may be stored. A * stands for the index in a list."""

import re
from itertools import accumulate

from simulator.importers.proxies.reasons import by_name
from simulator.importers.proxies.redaction import UNREADABLE
from simulator.importers.proxies.selection import Words
from simulator.scenarios import proxy_origin
from simulator.scenarios.proxy_origin import FrontEnd

NGINX, TRAEFIK, ALB = "nginx.ingress.kubernetes.io/", "traefik.ingress.kubernetes.io/", "alb.ingress.kubernetes.io/"
ANNOTATION_PREFIXES: dict[FrontEnd, tuple[str, ...]] = {
    "ingress_nginx": (NGINX,),
    "traefik_ingress": (TRAEFIK, "traefik.io/"),
    "alb": (ALB,),
}
PROBES = {"startupProbe": "startup_probe", "readinessProbe": "readiness_probe", "livenessProbe": "liveness_probe"}
NATIVE_SLEEP, EXEC_SLEEP = "lifecycle.preStop.sleep.seconds", "lifecycle.preStop.exec"
LABEL, EXCLUSIVE, CUSTOM_HOOK = proxy_origin.LABEL, "patch.exclusive", "patch.custom_hook"
SERVED_PORT, SHARED_ROUTE, DEADLINE, HELPER = "patch.served_port", "patch.shared_route", "patch.progress_deadline", "helper"
"""The keys of constraints.py, which set no option. With a number, the last is the header of a container that is not simulated."""
FOR_PATCHES = ("patch.", HELPER)


def _below(prefixes: str, names: str) -> list[str]:
    return [f"{prefix}.{name}" for prefix in prefixes.split() for name in names.split()]


_BEHAVIORS = _below("hpa.behavior hpa.advanced.horizontalPodAutoscalerConfig.behavior", "scaleUp scaleDown")
_NGINX_SETTINGS = """load-balance proxy-next-upstream proxy-next-upstream-tries proxy-next-upstream-timeout proxy-connect-timeout
    proxy-read-timeout service-upstream"""
FIELDS = {
    *_below("deployment", "replicas minReadySeconds strategy.type strategy.rollingUpdate.maxSurge strategy.rollingUpdate.maxUnavailable"),
    "pod.terminationGracePeriodSeconds",
    *_below("container sidecar", "lifecycle.preStop.sleep.seconds lifecycle.preStop.httpGet lifecycle.preStop.tcpSocket"),
    *_below("container.startupProbe container.livenessProbe", "terminationGracePeriodSeconds"),
    *_below("container.resources", "requests.cpu limits.cpu"),
    *_below(
        " ".join(f"container.{probe}" for probe in PROBES),
        "httpGet grpc tcpSocket exec initialDelaySeconds periodSeconds timeoutSeconds failureThreshold successThreshold",
    ),
    *_below("hpa", "minReplicas maxReplicas targetCPUUtilizationPercentage metrics.*.type minReplicaCount maxReplicaCount"),
    *_below(
        "hpa.metrics.*.resource hpa.metrics.*.containerResource",
        "name target.type target.averageUtilization target.averageValue targetAverageUtilization targetAverageValue",
    ),
    *_below("hpa.triggers.*", "type metricType metadata.type metadata.value"),
    *_below(" ".join(_BEHAVIORS), "stabilizationWindowSeconds selectPolicy tolerance"),
    *_below(" ".join(_BEHAVIORS), "policies.*.type policies.*.value policies.*.periodSeconds"),
    *_below("service", "sessionAffinity sessionAffinityConfig.clientIP.timeoutSeconds"),
    *_below("route", "timeouts.request timeouts.backendRequest retry.attempts retry.codes retry.backoff strategy nativeLB sticky.cookie"),
    *_below("configmap", f"{_NGINX_SETTINGS} retry-non-idempotent upstream-keepalive-connections upstream-keepalive-timeout"),
    *_below("middleware.retry", "attempts initialInterval status timeout disableRetryOnNetworkError retryNonIdempotentMethod"),
    *_below("policy", "routingType loadBalancer.type loadBalancer.slowStart.window timeout.tcp.connectTimeout timeout.http.requestTimeout"),
    *_below("policy.retry", "numRetries retryOn.triggers retryOn.httpStatusCodes perRetry.timeout"),
    *_below("policy.retry.perRetry.backOff", "baseInterval maxInterval"),
}
IGNORED = by_name(
    not_modelled=" ".join(
        [
            "container.readinessProbe.terminationGracePeriodSeconds",
            *_below("container.lifecycle", "stopSignal"),
            *_below("service", "trafficDistribution externalTrafficPolicy internalTrafficPolicy"),
            *_below("route", "sessionPersistence serversTransport healthCheck passiveHealthCheck retries timeout fault"),
            *_below("middleware", "rateLimit inFlightReq circuitBreaker plugin"),
            *_below("policy", "healthCheck circuitBreaker rateLimit faultInjection mergeType"),
            *_below("configmap", "http-snippet server-snippet location-snippet"),
            "deployment.paused",
        ]
    ),
    minor="deployment.progressDeadlineSeconds container.lifecycle.postStart",
)
DEFAULTS = ("false", "Cluster")
"""With one of these values, a field of IGNORED has no effect."""
BLOCKS = {block for path in (*FIELDS, *IGNORED) for block in accumulate(path.split(".")[:-1], "{}.{}".format)}

ANNOTATIONS = {
    *(NGINX + name for name in f"{_NGINX_SETTINGS} upstream-hash-by affinity session-cookie-max-age".split()),
    *(TRAEFIK + name for name in ("service.nativelb", "service.sticky.cookie")),
    "traefik.io/service.nativelb",
    *(ALB + name for name in ("target-type", "healthcheck-interval-seconds", "target-group-attributes", "load-balancer-attributes")),
}
UNMODELLED_ANNOTATION = re.compile(r"/(?:limit-r|limit-conn|canary\Z|.*-snippet|custom-http-errors|default-backend|actions\.|.*transport)")
ALB_ATTRIBUTES = (
    "load_balancing.algorithm.type",
    "stickiness.enabled",
    "slow_start.duration_seconds",
    "deregistration_delay.timeout_seconds",
    "idle_timeout.timeout_seconds",
)

_NUMBER = re.compile(r"(?:[0-9]{1,9}(?:\.[0-9]{1,9})?(?:ms|us|[smh%])?){1,3}|[0-9]{3}-[0-9]{3}")
_KEYWORDS_TEXT = """
    true false RollingUpdate Recreate ClientIP None Resource ContainerResource Pods Percent Object External cpu memory Utilization
    AverageValue Value Max Min Disabled round_robin ewma cookie error timeout invalid_header http_500 http_502 http_503 http_504
    http_403 http_404 http_429 non_idempotent off $remote_addr $binary_remote_addr $request_uri wrr p2c hrw leasttime RoundRobin
    LeastRequest Random ConsistentHash Service Endpoint 5xx gateway-error reset reset-before-request connect-failure retriable-4xx
    refused-stream retriable-status-codes cancelled deadline-exceeded internal resource-exhausted unavailable ip instance
    least_outstanding_requests weighted_random
"""
_KEYWORDS = frozenset(_KEYWORDS_TEXT.split())
_PREFIX = re.compile(r"\A(?:.*/|configmap\.|middleware\.)")


def key(words: Words) -> str:
    """The path of a field, or the key of an annotation."""
    return words[0]


def name_setting(words: Words) -> str:
    """Without what tells an annotation from the ConfigMap's default, or a Middleware from one in Traefik's own files."""
    return _PREFIX.sub("", words[0])


def redact(word: str) -> str:
    """`word` if it is a number or a keyword, else a question mark."""
    word = word.lower() if word.lower() in ("true", "false") else word
    return word if word in _KEYWORDS or _NUMBER.fullmatch(word) else UNREADABLE
