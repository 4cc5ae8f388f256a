"""Finds the unknown directives and the unreadable values in all blocks of an NGINX configuration, whether or not they are simulated."""

from collections.abc import Iterator

from simulator.importers.proxies.nginx import vocabulary
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.unread import unread
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import OMITTED, UNREADABLE
from simulator.importers.proxies.selection import Words
from simulator.importers.proxies.typos import Typo, find_wrong_words, has_unreadable

_BLOCKS = ("http", "stream", "events", "server", "location", "if", "limit_except", "upstream")
"""The entries of other blocks, such as a map, are data."""


def list_typos(nodes: list[Node], is_pool: bool = False) -> Iterator[Typo]:
    """is_pool: they are in an upstream block, whose unknown directives are in its report."""
    for node in nodes:
        key = vocabulary.key([node.name])
        if is_pool or key in vocabulary.ROUTE or key in vocabulary.PROCESS:
            yield from _check_values(node)
        elif (found := unread(node)) and found.reason == "unknown":
            yield Typo(found, node.path, node.raw[0])
        if node.block and node.name in _BLOCKS:
            yield from list_typos(node.block, is_pool=node.name == "upstream")


def _check_values(node: Node) -> Iterator[Typo]:
    stored = vocabulary.redacted(node.name, node.arguments)
    if not has_unreadable(stored):
        return
    skipped = int(node.name in ("server", "limit_conn"))  # an address or a zone comes first
    head, shown = [node.name, *node.arguments[:skipped]], [node.name, *[OMITTED] * skipped]
    wrong = find_wrong_words(head, ([word] for word in node.arguments[skipped:]), _redact)
    is_unknown = node.name == "server" and _redact([*head, *wrong])[-1] == UNREADABLE
    if is_unknown:
        wrong = [word.partition("=")[0] for word in wrong]  # the value could be anything, such as a password
    found = finding(" ".join(stored), "unknown" if is_unknown else "unreadable", node.label, node.line)
    yield Typo(found, node.path, " ".join([*shown, *wrong]))


def _redact(words: Words) -> Words:
    return vocabulary.redacted(words[0], words[1:])
