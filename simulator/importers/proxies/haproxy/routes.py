"""What the frontends and a backend show about its requests: their Host, whether they are rewritten, and whether they stay open."""

import re
from collections.abc import Sequence

from simulator.importers.proxies.haproxy import vocabulary
from simulator.importers.proxies.haproxy.conditions import Requirement
from simulator.importers.proxies.haproxy.routing import Way
from simulator.importers.proxies.haproxy.syntax import Line, Section
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import OMITTED
from simulator.importers.proxies.route_signs import find_host, is_credential, mentions_upgrade
from simulator.importers.proxies.selection import Selection, Words

_REWRITE = re.compile(r"http-request (?:set|replace)-(?:path|pathq|uri)|reqi?rep|use-fcgi-app")
_HOST_TEST = re.compile(r"(?:req\.)?hdr\(host\)", re.I)
_HOST_HEADER = re.compile(r"http-request set-header host (\S+)", re.I)
_VALUES_READ = 10
_FIXED_NAME = re.compile(r"str\(([\w.-]+)\)")


def find_signs(frontend: Section) -> list[Line]:
    """The few lines of a frontend that `describe_requests` needs."""
    lines = [line for section in frontend.with_defaults() for line in section.lines]
    hosts = [line for line in lines if _HOST_HEADER.fullmatch(" ".join(line.words))]
    return [*[line for line in lines if _changes_request(line.words)][:1], *hosts[-1:]]


def describe_requests(selection: Selection, backend: Section, signs_in_front: Sequence[list[Line]], ways: Sequence[Way]) -> None:
    """Set the selection's host, and add findings."""
    own = [line for section in backend.with_defaults() for line in section.lines]
    before = [line for lines in signs_in_front for line in lines]
    required = [(each, way.switch.line.number) for way in ways for each in way.required]
    conditions = [Line(["acl", each.expression, *each.values[:_VALUES_READ]], [], each.line or number, "") for each, number in required]
    selection.host = _find_host([*before, *own], [each for each, _ in required])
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


def _find_host(lines: Sequence[Line], required: Sequence[Requirement]) -> str:
    """The last rule that sets the header decides, even if its value is not known."""
    written = [found[1] for line in lines if (found := _HOST_HEADER.fullmatch(" ".join(line.words)))]
    tests = [each for each in required if each.method == "str" and _HOST_TEST.match(each.expression)]
    return find_host(written[-1:] or (name for test in tests for name in test.values))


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
