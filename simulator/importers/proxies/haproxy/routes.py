"""What the frontends and a backend show about its requests: their Host, whether they are rewritten, and whether they stay open."""

import re
from collections.abc import Iterator, Sequence

from simulator.importers.proxies.haproxy import vocabulary
from simulator.importers.proxies.haproxy.syntax import Line, Section
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import OMITTED
from simulator.importers.proxies.route_signs import find_host, is_credential, mentions_upgrade
from simulator.importers.proxies.selection import Selection, Words

_REWRITE = re.compile(r"http-request (?:set|replace)-(?:path|pathq|uri)|reqi?rep|use-fcgi-app")
_HOST_TEST = re.compile(r"(?:req\.)?hdr\(host\)\S*(?: -i| -m str)* (.*)", re.I)
_HOST_HEADER = re.compile(r"http-request set-header host (\S+)", re.I)
_FIXED_NAME = re.compile(r"str\(([\w.-]+)\)")


def describe_requests(selection: Selection, backend: Section, frontends: Sequence[Section]) -> None:
    """Set the selection's host, and add findings."""
    own = [line for section in backend.with_defaults() for line in section.lines]
    in_front = [*frontends[0].with_defaults(), *frontends[1:]] if frontends else []
    before = [line for section in in_front for line in section.lines]
    conditions = [condition for frontend in frontends for condition in _list_conditions(frontend, backend.name)]
    selection.host = _find_host([*before, *own], conditions)
    signs = {
        "rewrites_path": [line for line in (*before, *own) if _changes_request(line.words)],
        "upgrades": [line for line in (*conditions, *own) if _shows_streams(line.words)],
        "unknown_check": [line for line in own if _hinders_check(line.words, selection.host)],
    }
    for reason, lines in signs.items():
        selection.findings += [finding(f"{vocabulary.redacted(line.words)[0]} {OMITTED}", reason, "", line.number) for line in lines[:1]]
    modes = [line.words[1:] for line in own if line.words[0] == "mode"]
    if modes[-1:] != [["http"]] and not signs["upgrades"]:
        selection.findings.append(finding("mode tcp", "upgrades"))
    if selection.host:
        selection.findings.append(finding("Host", "names_host"))


def find_server_name(expression: str, host: str) -> str:
    """The name that the `sni` of a server gives in the TLS handshake of a request for `host`. Empty if it is not known."""
    if fixed := _FIXED_NAME.fullmatch(expression.strip("\"'")):
        return fixed[1]
    return host.partition(":")[0] if re.search(r"hdr\(host\)|ssl_fc_sni", expression, re.I) else ""


def _list_conditions(frontend: Section, backend: str) -> Iterator[Line]:
    """The tests that must hold for a request to go to the backend, each without the name of its ACL."""
    acls: dict[str, list[Line]] = {}
    for line in frontend.lines:
        if line.words[0] == "acl" and line.words[2:]:
            acls.setdefault(line.words[1], []).append(line)
    used: set[str] = set()
    for line in (line for line in frontend.lines if line.words[:3] == ["use_backend", backend, "if"]):
        for negation, inline, name in re.findall(r"(! ?)?(?:\{ ([^{}]*) \}|(\S+))", " ".join(line.words[3:])):
            if inline and not negation:
                yield line._replace(words=["acl", *inline.split()])
            elif not negation and name not in used:
                used.add(name)
                yield from (acl._replace(words=["acl", *acl.words[2:]]) for acl in acls.get(name, ()))


def _find_host(lines: Sequence[Line], conditions: Sequence[Line]) -> str:
    """The last rule that sets the header decides, even if its value is not known."""
    written = [found[1] for line in lines if (found := _HOST_HEADER.fullmatch(" ".join(line.words)))]
    tested = [name for line in conditions if (found := _HOST_TEST.fullmatch(" ".join(line.words[1:]))) for name in found[1].split()]
    return find_host(written[-1:] or ([] if "-f" in tested or "-m" in tested else tested))


def _changes_request(words: Words) -> bool:
    sets_header = words[0] == "http-request" and "".join(words[1:2]) in ("set-header", "add-header")
    return bool(_REWRITE.match(" ".join(words))) or (sets_header and is_credential("".join(words[2:3])))


def _shows_streams(words: Words) -> bool:
    return list(words[:2]) == ["timeout", "tunnel"] or (words[0] in ("acl", "http-request") and mentions_upgrade(words))


def _hinders_check(words: Words, host: str) -> bool:
    """A TLS handshake may need a name that only requests have, and FastCGI needs a script."""
    if words[0] not in ("server", "server-template", "default-server"):
        return False
    parameters = {name: "".join(taken[1:]) for name, taken in vocabulary.parameters(words)}
    lacks_name = "sni" in parameters and "check-sni" not in parameters and not find_server_name(parameters["sni"], host)
    return lacks_name or parameters.get("proto") == "fcgi"
