"""Loads Kubernetes objects from YAML or JSON, within the limits of the Compose loader."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.compose.document import parsed
from simulator.importers.decoding import Limits, decoded
from simulator.importers.diagram.common import Json, name_list, shortened
from simulator.importers.kubernetes.numbers import find_invalid_number
from simulator.importers.report.entries import Finding
from simulator.importers.report.fields import field, mark, tracked
from simulator.importers.workload_kinds import WORKLOADS
from simulator.importers.yaml_files.expansion import Budget
from simulator.scenarios.mistake import Mistake, Phrase

LIMITS = Limits(max_bytes=1 << 20, max_text_bytes=1 << 20, max_ratio=2000)
_TEMPLATE = re.compile(r"\{\{[^{}\n]{0,200}?(?:\.(?:Values|Release|Chart|Capabilities)\b|\b(?:include|template) \")")
_NEXT_OBJECT = re.compile(r"^(\}|\{.*\})\s*\n(?=\{)", re.M)
"""The end of a JSON object that is followed by another, as in the output of kubectl for several objects."""

_EQUIVALENT = dict.fromkeys(("ReplicationController", "DeploymentConfig", "Rollout", "StatefulSet"), "Deployment")
"""Workloads of these kinds with the same name are alternatives."""

_OWNERS = {"VirtualService": "istio.io", "Route": "openshift.io"}
"""Other projects have kinds of the same names."""

_MAX_NAME_LENGTH = 253


@dataclass(frozen=True, eq=False)
class Manifest:
    """A Kubernetes object. is_ambiguous: another namespace has one of the same kind and name."""

    kind: str
    namespace: str
    name: str
    body: Json
    is_ambiguous: bool = False


def mapping(value: object, *path: str) -> Json:
    """The mapping under `path`; empty if there is anything else."""
    found = field(value, *path)
    return found if isinstance(found, dict) else {}


def entries(value: object, *path: str) -> list[Json]:
    """The mappings in the list under `path`."""
    found = field(value, *path)
    return [entry for entry in found if isinstance(entry, dict)] if isinstance(found, list) else []


def string(value: object, *path: str) -> str:
    """The scalar under `path` as text; empty if there is anything else."""
    found = field(value, *path)
    return str(found) if isinstance(found, str | int | float) else ""


def strings(value: object, *path: str) -> list[str]:
    """The scalars in the list under `path`, as text."""
    found = field(value, *path)
    return [text for entry in found if (text := string(entry))] if isinstance(found, list) else []


def marked(value: object, reason: str, *path: str) -> str:
    """As `string`, and records in the import report what became of the scalar."""
    if text := string(value, *path):
        mark(value, reason, *path)
    return text


def pod_template(manifest: Manifest) -> Json:
    """The metadata and spec of a workload's pods."""
    if manifest.kind == "Pod":
        return manifest.body
    return mapping(manifest.body, "spec", *(("jobTemplate", "spec") if manifest.kind == "CronJob" else ()), "template")


def text_of(file: BinaryIO) -> str:
    """The whole file. Raises Mistake for a binary or oversized file."""
    return "".join(decoded(file, LIMITS, N_("This is not a text file. Import Kubernetes manifests as YAML or JSON.")))


def objects(files: Iterable[tuple[str, str]], budget: Budget, remarks: list[Phrase], dropped: list[Finding]) -> list[Manifest]:
    """The objects in the files. As with kubectl apply, a later definition replaces an earlier one. Others are added to `dropped`."""
    found = [manifest for name, text in files for manifest in _of_file(name, text, budget)]
    patches = {manifest: None for manifest in found if manifest.kind in WORKLOADS and not has_image(manifest)}
    complete = [manifest for manifest in found if manifest not in patches]
    kustomized = any(manifest.kind == "Kustomization" for manifest in found)
    if not any(manifest.kind in WORKLOADS for manifest in complete):
        raise Mistake(
            "file",
            N_("This is a kustomization. Import the output of kustomize build instead.")
            if kustomized
            else N_("The Kubernetes manifests define no workload with a container image, such as a Deployment."),
        )
    if kustomized:
        remarks.append(Phrase(N_("The kustomization was not applied. To include its changes, import the output of kustomize build.")))
    if patches:
        remarks.append(
            Phrase(
                N_("These definitions name no container image and were ignored: {names}."),
                names=name_list(dict.fromkeys(manifest.name for manifest in patches)),
            )
        )
    dropped += [Finding("", "patch", f"{manifest.kind} {manifest.name}") for manifest in patches]
    return settle_namespaces(complete, found, dropped)


def settle_namespaces(complete: list[Manifest], found: list[Manifest], dropped: list[Finding]) -> list[Manifest]:
    """The latest definition of each of the `complete` objects, in the namespace that it is applied to. `found` also has the patches."""
    # An object without a namespace is most likely applied to that of the others, unless it has a namesake there.
    keys = {(manifest.namespace, manifest.kind, manifest.name) for manifest in complete}
    stated = {manifest.namespace for manifest in found if manifest.namespace and manifest.kind in (*WORKLOADS, "Service")}
    has_namesake = any(namespace in stated and ("", kind, name) in keys for namespace, kind, name in keys)
    default = next(iter(stated)) if len(stated) == 1 and not has_namesake else "default"
    # Likewise, workloads without one are applied to where the routes and autoscalers are.
    is_open = any(not manifest.namespace for manifest in complete if manifest.kind in WORKLOADS)
    placed = (
        replace(manifest, namespace=manifest.namespace if manifest.namespace in stated or (manifest.namespace and not is_open) else default)
        for manifest in complete
    )
    return _latest(placed, dropped)


def _latest(manifests: Iterable[Manifest], dropped: list[Finding]) -> list[Manifest]:
    latest: dict[tuple[str, str, str], Manifest] = {}
    for manifest in manifests:
        key = _EQUIVALENT.get(manifest.kind, manifest.kind), manifest.namespace, manifest.name
        if key in latest and latest[key].body != manifest.body:
            reason, values = ("replaced", {}) if latest[key].kind == manifest.kind else ("alternative", {"kind": manifest.kind})
            dropped.append(Finding("", reason, f"{latest[key].kind} {manifest.name}", values))
        latest[key] = manifest
    namesakes = Counter((manifest.kind, manifest.name) for manifest in latest.values())
    return [replace(manifest, is_ambiguous=namesakes[manifest.kind, manifest.name] > 1) for manifest in latest.values()]


def has_image(workload: Manifest) -> bool:
    """Without one, it is only a patch for another definition."""
    return any(_images(workload))


def has_placeholder(manifest: Manifest) -> bool:
    """Whether it is an unrendered template. A quoted placeholder is valid YAML."""
    return any("{{" in value for value in (manifest.name, string(manifest.body, "spec", "replicas"), *_images(manifest)))


def _images(manifest: Manifest) -> list[str]:
    return [string(container, "image") for container in entries(pod_template(manifest), "spec", "containers")]


def _of_file(name: str, text: str, budget: Budget) -> list[Manifest]:
    try:
        return _of_text(text, budget)
    except Mistake as error:
        if not name or error.status == 413:
            raise
        raise Mistake("file", Phrase(N_("{place}: {cause}"), place=shortened(name), cause=error.sentence)) from None


def _of_text(text: str, budget: Budget) -> list[Manifest]:
    unrendered = Mistake("file", N_("This is an unrendered Helm template. Import the output of helm template instead."))
    try:
        documents = parsed(_NEXT_OBJECT.sub("\\1\n---\n", text) if text.lstrip().startswith("{") else text, budget)
    except Mistake as error:
        if error.status != 413 and _TEMPLATE.search(text):
            raise unrendered from None
        raise
    found = [manifest for document in documents for manifest in list_manifests(document)]
    if any(map(has_placeholder, found)):
        raise unrendered
    for manifest in found:
        if invalid := find_invalid_number(manifest.kind, manifest.body):
            place = f"{manifest.kind} {shortened(manifest.name)}"
            raise Mistake("file", Phrase(N_("{place}: {cause}"), place=place, cause=invalid.cause))
    return [replace(manifest, body=tracked(manifest.body)) for manifest in found]


def list_manifests(document: object, implied_kind: str = "") -> Iterator[Manifest]:
    """The object itself, or those in a list. The API server omits the kind of the items of a DeploymentList."""
    kind = string(document, "kind") or implied_kind
    if isinstance(document, list) or kind.endswith("List"):
        for item in entries(document) or entries(document, "items"):
            yield from list_manifests(item, kind.removesuffix("List"))
    elif document and isinstance(document, dict):
        kind = kind or "?"
        name = string(document, "metadata", "name") or string(document, "metadata", "generateName").rstrip("-") or kind.lower()
        if kind == "Service" and string(document, "apiVersion").startswith("serving.knative.dev"):
            kind = "KnativeService"
        group = string(document, "apiVersion").rpartition("/")[0]
        if group and _OWNERS.get(kind, "") not in group:
            kind = f"{kind}.{group[:_MAX_NAME_LENGTH]}"
        yield Manifest(kind, string(document, "metadata", "namespace")[:_MAX_NAME_LENGTH], name[:_MAX_NAME_LENGTH], document)
