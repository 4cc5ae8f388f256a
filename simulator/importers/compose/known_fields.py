"""What the import report says of the fields of a Compose file that no reader consumes. Any field that is not named here is unknown."""

import re
from collections.abc import Iterator, Mapping, Sequence

from simulator.importers.compose.composition import Component
from simulator.importers.compose.services import Service
from simulator.importers.compose.settings import MONITORING, annotation_reason
from simulator.importers.report.entries import Finding
from simulator.importers.report.fields import HARMLESS, OTHERS, Treatment, findings, harmless, tracked, treated, unless

_CONFIGURATION = re.compile(
    r"\.(?:conf|cfg|cnf|toml|ya?ml|ini|properties|template|vcl)\b|Caddyfile|/conf(?:\.d)?\b|/etc/(?:nginx|caddy|haproxy|traefik|envoy)"
)


def _other(key: str, _value: object) -> str:
    """Compose itself ignores extensions, which only hold YAML anchors."""
    return HARMLESS if key.startswith(("x-", ".")) else "unknown"


def _mounted(key: str, value: object) -> str:
    mounts = [mount for mount in map(str, value if isinstance(value, list) else [value]) if not MONITORING.search(mount)]
    return "mounted_config" if any(key == "configs" or _CONFIGURATION.search(mount) for mount in mounts) else HARMLESS


def _mounted_in_proxy(key: str, value: object) -> str:
    return _mounted(key, value) and "proxy_config"


_DEPLOY: Treatment = {
    "labels": {OTHERS: annotation_reason},
    "mode": unless("not_modelled", "replicated"),
    "endpoint_mode": unless("not_modelled", "vip"),
    "restart_policy": "minor",
    "placement": "placement",
    **treated("no_deploys", "update_config rollback_config"),
    "resources": {"limits": treated("minor", "pids"), "reservations": harmless("memory") | treated("minor", "devices generic_resources")},
}

_SERVICE: dict[str, Treatment] = {
    **harmless(
        """cap_add cap_drop develop dns dns_opt dns_search domainname group_add init ipc logging mac_address pid platform privileged
        pull_policy read_only secrets security_opt stdin_open tmpfs tty user userns_mode volumes_from working_dir attach"""
    ),
    **treated(
        "minor",
        """annotations blkio_config cgroup_parent cpu_shares devices extra_hosts gpus mem_reservation mem_swappiness memswap_limit
        oom_kill_disable oom_score_adj pids_limit post_start runtime shm_size sysctls ulimits""",
    ),
    **treated("no_deploys", "stop_grace_period stop_signal pre_stop"),
    **treated("not_modelled", "cpuset cpu_percent external_links"),
    **treated("other_file", "env_file extends label_file"),
    "network_mode": unless("not_modelled", "bridge", "default"),
    **dict.fromkeys(("volumes", "configs"), _mounted),
    "healthcheck": "probe",
    "labels": {OTHERS: annotation_reason},
    "deploy": _DEPLOY,
    OTHERS: _other,
}

_DOCUMENT: Treatment = {**harmless("services version name networks volumes secrets configs"), "include": "other_file", OTHERS: _other}


def findings_of(
    documents: Sequence[Mapping[str, object]], services: Mapping[str, Service], components: Sequence[Component]
) -> Iterator[Finding]:
    """What became of the file's fields, once every reader has seen its services."""
    for document in documents:
        if "services" in document or "include" in document:  # version 1 has the services at the top level
            yield from findings(tracked({key: value and True for key, value in document.items()}), "", _DOCUMENT)
    for component in components:
        of_proxy = dict.fromkeys(("volumes", "configs"), _mounted_in_proxy) if component.kind == "proxy" else {}
        yield from findings(services[component.name], component.name, {**_SERVICE, **of_proxy})
