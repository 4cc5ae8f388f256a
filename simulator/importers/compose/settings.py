"""Classifies, for the import report, the free-form settings of a container: variables, commands, files, labels and annotations."""

import re
from collections.abc import Iterable

from simulator.importers.compose.addresses import names_callers
from simulator.importers.compose.references import Reference
from simulator.importers.report.fields import HARMLESS, mark_whole, remark, safe_name

_TUNING = re.compile(
    r"time_?-?out|retr(?:y|ies)|pool|workers|threads|concurren|max[-_.]?(?:conn|client|children|requests|active|open)|rate[-_.]?limit"
    r"|throttl|keep[-_]?alive|latency|delay|(?:error|failure)[-_.]?rate|gomaxprocs|prefetch|cache[-_.]?ttl|circuit|processes"
    r"|(?:worker|thread|consumer|conn(?:ection)?)s?[-_.]?(?:count|num|limit)|in[-_.]?flight|parallelism",
    re.I,
)
_ASSIGNMENT = re.compile(rf"""(?:{_TUNING.pattern})[a-z_. -]{{0,40}}["']?[ \t=:]{{1,9}}+["']?\d""", re.I)
_WORKERS_FLAG = re.compile(r"(?:gunicorn|uvicorn|hypercorn|celery|sidekiq|puma|uwsgi|pm2)\b.{0,500}?\s-[wctpi]\s?\d")
MONITORING = re.compile(
    r"(?<![a-z])(?:otel(?:col)?|otlp|opentelemetry|opamp|sentry|jaeger(?:tracing)?|zipkin|statsd|prometheus|promtail|grafana|loki"
    r"|datadog(?:hq)?|new_?relic|dynatrace|fluent(?:d|bit)?|filebeat|logstash|kibana|pyroscope|victoriametrics)(?![a-z])",
    re.I,
)
"""Monitoring products, as the names of variables, files, annotations and API groups have them."""
_TELEMETRY = re.compile(rf"{MONITORING.pattern}|TRACING|TELEMETRY|METRICS|SMTP", re.I)
_TRAFFIC = re.compile(
    r"limit|affinity|sticky|session|balanc(?:e|ing)\b|(?<![a-z])lb[-_.]|hash-by|weight|canary|mirror|snippet|middleware|plugin|auth-url|actions\."
    r"|conditions\.|drain|deregist|scal(?:e|ing)|topology|upstream|connection|outlier|traffic|cach(?:e|ing)|slow|inflight|priority"
    r"|attributes|backend-?config|proxy\.istio\.io|^caddy|failure-accrual|cross-zone|serverstransport|connects-to",
    re.I,
)
_BOOKKEEPING = re.compile(
    r"(?:kubectl\.kubernetes|deployment\.kubernetes|deprecated\.daemonset|app\.kubernetes|meta\.helm|helm|kompose|prometheus|checksum"
    r"|cert-manager|certmanager|acme\.cert-manager|external-dns|argocd\.argoproj|org\.opencontainers|com\.centurylinklabs\.watchtower)[./]"
    r"|(?:kubernetes\.io/(?:ingress\.class|tls-acme|change-cause|description)|description)\Z"
    r"|.*/(?:(?:force-)?ssl-redirect|rewrite-target|use-regex|(?:enable-)?cors[\w-]*|proxy-body-size|tags|ssl-policy|certificate-arn)\Z"
)


def setting_reason(name: str, references: Iterable[Reference], value: str) -> str:
    """What became of a variable or file with these references."""
    targets = {reference.target for reference in references}
    if None in targets:
        return "telemetry" if _TELEMETRY.search(name) else "outside"
    is_tuning = (_TUNING.search(name) and re.search(r"\d", value)) or _ASSIGNMENT.search(value)
    if is_tuning and not MONITORING.search(name):
        return "address_and_tuning" if targets else "tuning"
    return "address" if targets else "own_address" if names_callers(name) and "://" in value else "searched"


def command_reason(command: str, references: Iterable[Reference]) -> str:
    """What became of a command, which is also evidence for a role."""
    reason = setting_reason("", references, command)
    return "command_tuning" if "tuning" in reason or _WORKERS_FLAG.search(command) else "evidence" if reason == "searched" else reason


def mark_setting(node: object, name: str, reason: str) -> None:
    """Record what became of an entry in a list of variables."""
    mark_whole(node, reason, _suffix(name, reason))


def remark_setting(node: object, key: str, name: str, reason: str) -> None:
    """Record what became of an entry of the mapping `key`."""
    remark(node, reason, f".{key}{_suffix(name, reason)}")


def annotation_reason(name: str, _value: object = None) -> str:
    """What to report of an annotation, or of a Compose label, that was not read."""
    if _BOOKKEEPING.match(name):
        return HARMLESS
    if MONITORING.search(name.rpartition("/")[0]):
        return "monitoring"
    return "not_modelled" if _TUNING.search(name) or _TRAFFIC.search(name) else "unknown_label"


def _suffix(name: str, reason: str) -> str:
    """Plain settings share a row."""
    return "" if reason == "searched" else f"[{safe_name(name)}]"
