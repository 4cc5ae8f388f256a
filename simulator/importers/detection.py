"""Recognises traces, Compose files, Kubernetes manifests, proxy configurations and known but unsupported files by their content."""

import re
from io import BytesIO
from typing import BinaryIO, Literal

from simulator.importers import archives, proxies
from simulator.importers.kubernetes.manifests import WORKLOADS
from simulator.importers.logs.lines import Limits, decoded
from simulator.importers.unsupported import KINDS, unsupported_kind
from simulator.scenarios.mistake import Mistake

Kind = Literal["traces", "compose", "kubernetes"]

_HEAD_LENGTH = 65536
_SPANS = (
    {"resourceSpans"},
    {"instrumentationLibrarySpans"},
    {"startTimeUnixNano"},
    {"traceID", "operationName", "startTime"},
    {"traceId", "operationName", "startTime"},
    {"traceId", "localEndpoint"},
    {"traceId", "binaryAnnotations"},
)
"""Key combinations that occur in OpenTelemetry, Jaeger and Zipkin spans, but not in a log that merely has trace IDs."""

_SERVICES = re.compile(r"^services[ \t]*:[ \t]*(?:\{.*|#.*)?$", re.M)
_SERVICES_BLOCK = re.compile(r"^services[ \t]*:.*+(?>\n(?![\w\"']).*+)*+", re.M)
_CONTAINER = re.compile(r"\b(?:image[ \t]*+:[ \t]*+[^\s{]|(?:build|extends|<<)[ \t]*+:)")
_LIST = re.compile(r"services[ \t]*:\s*+-")
_JSON_SERVICES = re.compile(r'\A\s*\{(?:(?!\n\{).)*?"services"\s*:\s*\{\s*"[^"]*"\s*:\s*\{', re.S)
_YAML_KEYS = [re.compile(rf"""^(?:- |  )?["']?{key}["']?[ \t]*:""", re.M) for key in ("apiVersion", "kind")]
_JSON_OBJECT = re.compile(r'[\s\[]*\{\s*"(?:apiVersion|kind|metadata|items|spec)"\s*:')
_JSON_KIND = re.compile(r'"kind"\s*:\s*"(\w+)"')
_WORKLOAD = re.compile(rf"""\bkind["']?[ \t]*:[ \t]*["']?(?:{"|".join(WORKLOADS)})\b""")


def kind_of_file(file: BinaryIO, filename: str) -> Kind | None:
    """Classify a file by its first bytes, or an archive by its files, and rewind it. None means a request log or an unreadable file."""
    if archives.is_archive(file):
        return _kind_of_archive(file)
    head = _head(file)
    return _kind_of_text(head) or _kind_of_name(head, filename)


def kind_of_member(content: bytes) -> Kind | None:
    """Classify a file in an archive. Its name does not count, because a project has many other YAML files."""
    return _kind_of_text(_head(BytesIO(content[:_HEAD_LENGTH])))


def is_proxy_config(file: BinaryIO, filename: str) -> bool:
    """Whether the file configures a supported proxy. Manifests that deploy such a configuration do not count."""
    if archives.is_archive(file) or not proxies.product_of(file, filename):
        return False
    head = _head(file)
    return not (_kind_of_text(head) == "kubernetes" and _WORKLOAD.search(head))


def supported_kind(file: BinaryIO, filename: str) -> Kind | None:
    """Like `kind_of_file`, but raises Mistake (415) for a known kind of file that no importer reads."""
    if archives.is_archive(file):
        return _kind_of_archive(file)
    head = _head(file)
    kind = _kind_of_text(head)
    if not kind and (unsupported := unsupported_kind(head)):
        raise unsupported.error()
    return kind or _kind_of_name(head, filename)


def _head(file: BinaryIO) -> str:
    try:
        return next(decoded(file, Limits())).replace("\xa0", " ").replace("\ufeff", "").replace("\r\n", "\n")
    except Mistake:
        return ""
    finally:
        file.seek(0)


def _kind_of_text(text: str) -> Kind | None:
    head = text[:_HEAD_LENGTH]
    if _SERVICES.search(head):
        return None if _has_other_services(head) else "compose"
    if all(key.search(head) for key in _YAML_KEYS) or _is_json_manifest(head):
        return "kubernetes"
    names = set(re.findall(r'"(\w+)"\s*:', head))
    if any(keys <= names for keys in _SPANS):
        return "traces"
    return "compose" if names & {"image", "build"} and _JSON_SERVICES.search(head) else None


def _kind_of_name(head: str, filename: str) -> Kind | None:
    return "compose" if head and re.search(r"\.ya?ml(?:\.gz)?$", filename, re.I) else None


def _has_other_services(head: str) -> bool:
    """Whether a top-level `services` belongs to another kind of file. With an image or a build of its own, it is Compose's."""
    services = found[0] if (found := _SERVICES_BLOCK.search(head)) else ""
    is_compose = _CONTAINER.search(services) and not _LIST.match(services)
    return not is_compose and any(kind.has_services and kind.sign(head) for kind in KINDS)


def _is_json_manifest(head: str) -> bool:
    """An audit log consists of Kubernetes objects too, but they are Events."""
    kind = _JSON_KIND.search(head) if _JSON_OBJECT.match(head) else None
    return kind is not None and not kind[1].startswith("Event") and '"apiVersion"' in head and '"metadata"' in head


def _kind_of_archive(file: BinaryIO) -> Kind | None:
    """Manifests take precedence over a Compose file, which usually describes only the development setup."""
    found: Kind | None = None
    try:
        for _path, content in archives.members(file, _HEAD_LENGTH):
            kind = kind_of_member(content)
            if kind == "kubernetes" or (kind == "traces" and not found):
                return kind
            found = found or kind
    except Mistake:
        return found  # the reader reports it
    finally:
        file.seek(0)
    return found
