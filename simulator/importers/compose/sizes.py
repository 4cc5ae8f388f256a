"""Replica counts and resource limits of a Compose service."""

import re

from simulator.importers.compose.services import Service, as_mapping

_BYTES = re.compile(r"(\d+(?:\.\d+)?)\s*([kmgt]?)i?b?", re.I)
_PERIOD_US = 100_000
_MIN_CPUS = 0.01
"""The smallest limit that Docker accepts."""


def instances(service: Service) -> int:
    """The replica count; 1 if it is missing or an unresolved variable."""
    deploy = as_mapping(service.get("deploy"))
    replicas = str(deploy.get("replicas", service.get("scale")))
    if not replicas.isdecimal() or deploy.get("mode") == "global":
        return 1
    return int(replicas.lstrip("0")[:18] or 0)  # longer numbers are far beyond the limit of a diagram, and int() may refuse them


def cpus(service: Service) -> float | None:
    """The CPU limit in cores."""
    quota, period = _number(service.get("cpu_quota")), _number(service.get("cpu_period")) or _PERIOD_US
    limit = _number(_resources(service, "limits").get("cpus", service.get("cpus"))) or _number(service.get("cpu_count"))
    limit = limit or (quota / period if quota else None)
    return max(limit, _MIN_CPUS) if limit else None


def reserved_cpus(service: Service) -> float | None:
    """The CPU reservation in cores."""
    reserved = _number(_resources(service, "reservations").get("cpus"))
    return max(reserved, _MIN_CPUS) if reserved else None


def memory_bytes(service: Service) -> int | None:
    """The limit, written as 512M, 1.5gb or a number of bytes."""
    value = _BYTES.fullmatch(str(_resources(service, "limits").get("memory", service.get("mem_limit"))).strip())
    size = float(value[1]) * 1024 ** " kmgt".index(value[2].lower() or " ") if value else 0
    return int(size) if 0 < size < 2**63 else None


def _resources(service: Service, key: str) -> dict[str, object]:
    return as_mapping(as_mapping(as_mapping(service.get("deploy")).get("resources")).get(key))


def _number(value: object) -> float | None:
    if not isinstance(value, str | int | float):
        return None
    try:
        number = float(value)
    except ValueError:
        return None
    return number if 1e-9 < number < 1e6 * _PERIOD_US else None
