"""Keeps host names, the data in URL paths and unknown attribute keys out of an import, because scenarios are shared.

A secret can look like any word, and a webhook repeats it in every request. So a word stays only if something shows that it is no data.
"""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from simulator.importers.diagram.common import Names
from simulator.importers.traces.credentials import is_rpc
from simulator.importers.traces.span import Peer, Span

_COMMON_WORDS = frozenset((Path(__file__).parent / "common_words.txt").read_text(encoding="utf-8").split())
_KEY_WORDS = _COMMON_WORDS | frozenset((Path(__file__).parent / "attribute_words.txt").read_text(encoding="utf-8").split())
_KEY_SEGMENT = re.compile(r"[^._-]+")
_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|[^\W\d_]+|\d{3,}")
_PATH = re.compile(r"(?<!\S)[^\s/]*+/\S*")
_PARAMETER = re.compile(r"/(?:\{[^/]*\}|<[^/]*>|:[A-Za-z]\w*|\[[^/]*\])(?![^/])")
_CLUSTER_HOST = re.compile(r"([^.]+)\.[^.]+\.svc(?:\..*)?")
_NOUNS = {"store": "database", "cache": "cache", "queue": "broker"}


def hide_key(key: str) -> str:
    """An attribute key with * for each segment that is neither a common word nor a term of tracing. Programs put data in keys too."""

    def hide(segment: re.Match[str]) -> str:
        words = _WORD.findall(segment[0])
        is_known = segment[0].isalpha() and all(len(word) > 1 and _is_among(word, _KEY_WORDS) for word in words)
        return segment[0] if is_known else "*"

    return _KEY_SEGMENT.sub(hide, key)


class Redaction:
    """The public names for one export. Different names stay different, so the diagram has the same structure."""

    def __init__(self, spans: Sequence[Span]):
        self._services = {span.service for span in spans}
        distinct = {(span.operation, span.kind, span.route, span.template): span for span in spans}
        routes = {route for span in distinct.values() for route in _list_routes(span)}
        self._words = _COMMON_WORDS | {word.lower() for text in (*self._services, *routes) for word in _WORD.findall(text)}
        self._numbers: dict[str, int] = {}
        peers = dict.fromkeys(span.peer for span in spans if span.peer)
        hosts = {peer.name: peer for peer in peers if (peer.is_host or "." in peer.name) and not self._is_public(peer.name)}
        taken = Names(*self._services, *(peer.name for peer in peers))
        self._aliases = {host: taken.new(self._describe(hosts[host])) for host in sorted(hosts)}

    def name_peer(self, peer: Peer) -> str:
        """Its name, unless that is a host name."""
        return self._aliases.get(peer.name, peer.name)

    def hide_peer(self, span: Span) -> str:
        """The span's name, without the host name of its peer."""
        return span.operation.replace(span.peer.name, self.name_peer(span.peer)) if span.peer else span.operation

    def hide_data(self, endpoint: str) -> str:
        """An endpoint's name with a number, such as {1}, for each path segment that may be data."""
        if is_rpc(endpoint):
            return endpoint
        return _PATH.sub(lambda path: "/".join(map(self._name_segment, path[0].split("/"))), endpoint)

    def _name_segment(self, segment: str) -> str:
        if all(map(self._is_known, _WORD.findall(segment))):
            return segment
        return f"{{{self._numbers.setdefault(segment, len(self._numbers) + 1)}}}"

    def _is_known(self, word: str) -> bool:
        return _is_among(word, self._words)

    def _is_public(self, host: str) -> bool:
        """Whether it is the name of a traced service, or consists of known words, as orders-db does."""
        return host in self._services or all(map(self._is_known, re.split("[-_]", host)))

    def _describe(self, peer: Peer) -> str:
        """The known words of the host, or of its Kubernetes Service: "payments" for payments.internal.acme.com."""
        service = _CLUSTER_HOST.fullmatch(peer.name)
        words = _WORD.findall((service[1] if service else peer.name.rsplit(".", 1)[0]).lower())
        known = [word for word in words if len(word) > 1 and self._is_known(word)]
        return "-".join(dict.fromkeys(known)) or _NOUNS.get(peer.kind, "external")


def _is_among(word: str, known: frozenset[str]) -> bool:
    lower = word.lower()
    singulars = [stem for stem in (lower.removesuffix("s"), lower.removesuffix("es")) if len(stem) > 1]
    return not known.isdisjoint([lower, *singulars])


def _list_routes(span: Span) -> Iterator[str]:
    """The texts of a span that come from its program and not from a request.

    Without a URL to compare it with, a path in its name may be either. Its first segment is then taken for the resource.
    """
    yield span.template
    if "/" not in span.operation or span.kind == "client":
        return
    for path in _PATH.findall(span.operation.partition("?")[0]):
        if _PARAMETER.search(path) and path != span.route:
            yield path
        elif not span.route and path.startswith("/"):
            yield path.split("/")[1]
