"""Finds the numbers that Kubernetes would reject. The readers would take such a field for absent, and simulate its default."""

import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.diagram.common import Json
from simulator.importers.kubernetes.quantities import quantity
from simulator.importers.workload_kinds import WORKLOADS
from simulator.scenarios.mistake import Phrase

_KINDS = (*WORKLOADS, "Service", "HorizontalPodAutoscaler", "ScaledObject", "HTTPRoute", "GRPCRoute")
"""Custom resources may use the same keys in other ways."""
_PLACEHOLDER = re.compile(r"[$<{@]\S|__\w|%\w")
"""Another tool replaces it before Kubernetes sees it. The report says that the default applies instead."""
_PLAIN_NUMBER = re.compile(r"[\d.+eE]*\d")


class InvalidNumber(NamedTuple):
    """The field `key` of `node`. cause: a clause that names it."""

    node: Json
    key: str
    cause: Phrase


class _Form(NamedTuple):
    accepts: Callable[[str], bool]
    cause: str


def _is_whole(text: str) -> bool:
    number = quantity(text) if _PLAIN_NUMBER.fullmatch(text) else None
    return number is not None and number.is_integer()


_WHOLE = _Form(_is_whole, N_("{field} must be a whole number that is not negative, without a unit."))
_PODS = _Form(lambda text: _is_whole(text.removesuffix("%")), N_("{field} must be a whole number or a percentage that is not negative."))
_QUANTITY = _Form(lambda text: quantity(text) is not None, N_("{field} must be a quantity that is not negative, such as 250m or 512Mi."))


def _list_fields(form: _Form, parents: str, keys: str) -> dict[tuple[str, str], _Form]:
    return {(parent, key): form for parent in parents.split() for key in keys.split()}


_PROBES = "startupProbe readinessProbe livenessProbe"
_FORMS = {
    **_list_fields(_WHOLE, "spec", "replicas minReadySeconds progressDeadlineSeconds terminationGracePeriodSeconds"),
    **_list_fields(_PODS, "rollingUpdate rollingParams canary", "maxSurge maxUnavailable"),
    **_list_fields(_WHOLE, _PROBES, "initialDelaySeconds periodSeconds timeoutSeconds terminationGracePeriodSeconds"),
    **_list_fields(_WHOLE, _PROBES, "failureThreshold successThreshold"),
    **_list_fields(_WHOLE, "sleep", "seconds"),
    **_list_fields(_WHOLE, "ports", "port containerPort"),
    **_list_fields(_QUANTITY, "requests limits", "cpu memory"),
    **_list_fields(_WHOLE, "spec", "minReplicas maxReplicas minReplicaCount maxReplicaCount targetCPUUtilizationPercentage"),
    **_list_fields(_WHOLE, "target resource", "averageUtilization targetAverageUtilization"),
    **_list_fields(_QUANTITY, "target resource", "averageValue targetAverageValue"),
    **_list_fields(_WHOLE, "scaleUp scaleDown", "stabilizationWindowSeconds"),
    **_list_fields(_QUANTITY, "scaleUp scaleDown", "tolerance"),
    **_list_fields(_WHOLE, "policies", "value periodSeconds"),
    **_list_fields(_WHOLE, "clientIP", "timeoutSeconds"),
    **_list_fields(_WHOLE, "backendRefs", "weight port"),
    **_list_fields(_WHOLE, "retry", "attempts"),
}
"""By the key of the mapping or list around a field, and its own."""


def find_invalid_number(kind: str, body: Json) -> InvalidNumber | None:
    """The first of an object, at any depth of its spec."""
    return next(_list_invalid(body.get("spec"), "spec"), None) if kind in _KINDS else None


def _list_invalid(node: object, parent: str) -> Iterator[InvalidNumber]:
    if isinstance(node, list):
        for item in node:
            yield from _list_invalid(item, parent)
    elif isinstance(node, dict):
        for key, value in node.items():
            form = _FORMS.get((parent, key))
            if form is None:
                yield from _list_invalid(value, key)
            elif not _is_valid(value, form):
                yield InvalidNumber(node, key, Phrase(form.cause, field=key))


def _is_valid(value: object, form: _Form) -> bool:
    if isinstance(value, dict | list):
        return False
    return value in (None, "") or form.accepts(str(value)) or _PLACEHOLDER.search(str(value)) is not None
