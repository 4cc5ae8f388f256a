"""Keeps host names and the data in URL paths out of a call graph, because scenarios are shared.

A secret can look like any word, and a webhook repeats it in every request. So a word stays only if something shows that it is no data.
"""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from simulator.importers.diagram.common import Names
from simulator.importers.traces.credentials import is_rpc
from simulator.importers.traces.span import Peer, Span

_COMMON_WORDS = frozenset((Path(__file__).parent / "common_words.txt").read_text(encoding="utf-8").split())
_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|[^\W\d_]+|\d{3,}")
_PATH = re.compile(r"(?<!\S)[^\s/]*+/\S*")
_PARAMETER = re.compile(r"/(?:\{[^/]*\}|<[^/]*>|:[A-Za-z]\w*|\[[^/]*\])(?![^/])")
_CLUSTER_HOST = re.compile(r"([^.]+)\.[^.]+\.svc(?:\..*)?")
_NOUNS = {"store": "database", "cache": "cache", "queue": "broker"}


class Redaction:
    """The public names for one export. Different names stay different, so the diagram has the same structure."""

    def __init__(self, spans: Sequence[Span]):
        self._services = {span.service for span in spans}
        routes = {route for span in spans for route in _list_routes(span)}
        self._words = _COMMON_WORDS | {word.lower() for text in (*self._services, *routes) for word in _WORD.findall(text)}
        self._numbers: dict[str, int] = {}
        peers = dict.fromkeys(span.peer for span in spans if span.peer)
        hosts = {peer.name: peer for peer in peers if "." in peer.name and peer.name not in self._services}
        taken = Names(*self._services, *(peer.name for peer in peers))
        self._aliases = {host: taken.new(self._describe(hosts[host])) for host in sorted(hosts)}

    def name_peer(self, peer: Peer) -> str:
        """Its name, unless that is a domain name."""
        return self._aliases.get(peer.name, peer.name)

    def hide_peer(self, span: Span) -> str:
        """The span's name, without the domain name of its peer."""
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
        lower = word.lower()
        singulars = [stem for stem in (lower.removesuffix("s"), lower.removesuffix("es")) if len(stem) > 1]
        return not self._words.isdisjoint([lower, *singulars])

    def _describe(self, peer: Peer) -> str:
        """The name of a Kubernetes Service, or else the known words of the host: "payments" for payments.internal.acme.com."""
        if service := _CLUSTER_HOST.fullmatch(peer.name):
            return service[1]
        words = _WORD.findall(peer.name.lower().rpartition(".")[0])
        known = [word for word in words if len(word) > 1 and self._is_known(word)]
        return "-".join(dict.fromkeys(known)) or _NOUNS.get(peer.kind, "external")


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
