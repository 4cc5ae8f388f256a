"""Infers HAProxy's version from keywords that only some versions accept. Source: the manuals of 3.2, 3.3 and 3.4, and cfgparse-listen.c."""

import re
from collections.abc import Iterable, Iterator

from simulator.importers.proxies.haproxy import vocabulary
from simulator.importers.proxies.haproxy.syntax import Line, Section

KEY = ".version"
"""The key of the directive that stores the result. No line of a file has it, since the parser consumes those that start with a dot."""
BEFORE_2_1, BEFORE_3_3, SINCE_3_3, SINCE_3_4 = "<2.1", "<3.3", ">=3.3", ">=3.4"

_ADDRESS = re.compile(r":[0-9]")
_SIGNS = {
    SINCE_3_4: re.compile(
        r"healthcheck|cpu-affinity|max-threads-per-group|filter-sequence|force-be-switch|option use-small-buffers|"
        r"tune\.(?:bufsize\.large|defaults\.purge|streams-elasticity)"
    ),
    SINCE_3_3: re.compile(
        r"shm-stats-file|ssl-passphrase-cmd|tune\.quic\.(?:[fb]e\.[a-z.-]{1,40}|listen)|(?:no-)?(?:check-)?sni-auto|ktls|tcp-md5sig"
    ),
    BEFORE_2_1: re.compile(
        r"appsession|block|redispatch|(?:con|cli|srv)timeout|r(?:eq|sp)i?(?:add|allow|del|deny|pass|rep|tarpit)|"
        r"option (?:forceclose|http-tunnel)"
    ),
    BEFORE_3_3: re.compile(r"nbproc|bind-process|option http_proxy"),
}


def version_of(sections: Iterable[Section]) -> tuple[str, str, Line] | None:
    """The narrowest range of versions that a keyword shows, that keyword, and its line."""
    found: dict[str, tuple[str, Line]] = {}
    for section in sections:
        if section.kind in ("frontend", "listen") and _ADDRESS.search(" ".join(section.header.words[2:3])):  # an error since 1.6
            found.setdefault(BEFORE_2_1, (section.kind, section.header))
        for line in (section.header, *section.lines) if section.kind in ("global", "defaults", "frontend", "backend", "listen") else ():
            for keyword in _keywords(line):
                found = {version: (keyword, line) for version, sign in _SIGNS.items() if sign.fullmatch(keyword)} | found
    return next(((version, *found[version]) for version in _SIGNS if version in found), None)


def _keywords(line: Line) -> Iterator[str]:
    first = line.words[0].lower()
    yield " ".join(line.words[:2]).lower() if first == "option" else first
    if first in ("server", "server-template", "default-server"):
        yield from (name for name, _ in vocabulary.parameters(line.words))
