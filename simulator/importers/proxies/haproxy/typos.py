"""Finds the unknown keywords, the unreadable values and the undefined backends in all proxies of an HAProxy configuration."""

import re
from collections.abc import Collection, Iterator, Sequence

from simulator.importers.proxies import redaction
from simulator.importers.proxies.haproxy import vocabulary
from simulator.importers.proxies.haproxy.syntax import PROXIES, Line, Section
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import OMITTED, UNREADABLE
from simulator.importers.proxies.selection import Words
from simulator.importers.proxies.source import MAIN
from simulator.importers.proxies.typos import Typo, find_wrong_words, has_unreadable, is_near_miss

_COMMON = (
    *("log", "log-format", "log-tag", "errorfile", "errorfiles", "errorloc", "monitor-uri"),
    *(f"option {name}" for name in ("httplog", "httpslog", "tcplog", "dontlognull", "log-health-checks", "forwardfor", "forwarded")),
    *(f"timeout {name}" for name in ("client", "client-fin", "http-request", "http-keep-alive")),
)
"""Keys whose misspellings match a wildcard of `vocabulary.UNRELATED`."""
_CHECK_ACTIONS = ("comment", "connect", "disable-on-404", "expect", "send", "send-binary", "send-lf", "send-state")


def list_typos(sections: Sequence[Section]) -> Iterator[Typo]:
    """Other sections, such as `resolvers`, have keywords of their own and are not checked."""
    backends = {section.name for section in sections if section.kind in ("backend", "listen")}
    for section in sections:
        if section.kind in ("global", "defaults", *PROXIES):
            yield from filter(None, (_check_line(line, backends) for line in section.lines))


def _check_line(line: Line, backends: Collection[str]) -> Typo | None:
    words = vocabulary.normalized(line.words)
    key, argument = vocabulary.key(words), "".join(words[1:2])
    if key not in vocabulary.REPORTED and (not vocabulary.UNRELATED.fullmatch(key) or is_near_miss(key, _COMMON)):
        return _build_typo(line, "unknown", [redaction.keyword(word) for word in key.split()[:2]], [key])
    if key in ("http-check", "tcp-check") and is_near_miss(argument, _CHECK_ACTIONS):
        return _build_typo(line, "unknown", [key, UNREADABLE], [key, argument])
    if key in ("use_backend", "default_backend") and argument not in backends and not re.search("[%$]", argument):
        return _build_typo(line, "defined_elsewhere", [key, OMITTED], [key, argument])
    stored = vocabulary.redacted(words)
    if not has_unreadable(stored):
        return None
    if key in ("server", "default-server"):
        head = words[: vocabulary.head_length(words)]
        wrong = find_wrong_words(head, (taken for _name, taken in vocabulary.parameters(words)), vocabulary.redacted)
        is_unknown = len(vocabulary.redacted([*head, *wrong])) == len(head) + 1
        return _build_typo(line, "unknown" if is_unknown else "unreadable", stored, [key, OMITTED, *wrong])
    head = words[: len(key.split())]
    wrong = find_wrong_words(head, ([word] for word in words[len(head) :]), vocabulary.redacted)
    return _build_typo(line, "unreadable", stored, [*head, *wrong])


def _build_typo(line: Line, reason: str, stored: Words, written: Words) -> Typo:
    return Typo(finding(" ".join(stored), reason, MAIN, line.number), MAIN, " ".join(written))
