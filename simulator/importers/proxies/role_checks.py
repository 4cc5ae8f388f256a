"""Recognises, for every proxy, a health check that only servers with a certain role pass, such as a database's primary."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.selection import Selection
from simulator.scenarios.proxy_origin import Finding

_CHECK = re.compile(r"option httpchk|(?:http|tcp)-check |check(?:_http_send)? |health", re.I)
_SERVER = re.compile(r"(?:default-)?server\b")
_ROLE = re.compile(r"(?:role:|/(?:is[-_]?)?)(?:master|primary|leader|slave|replica|standby|read-)|/v1/sys/health(?!\S{0,200}standby)")
"""As with Redis's role:master, Patroni's /primary, and Vault's check, which only the active node passes by default."""
_REPLICA = re.compile(r"(?<![\w/])/a?sync(?:hronous)?(?![\w/-])")
_PATH = re.compile(r"(?<!\w)/(?:health|liveness|readiness|ready|ping|status|metrics)")
_PORT = re.compile(r"""(?<![a-z])port["']?[\s=:]{1,9}["']?([0-9]{1,5})\b""")
_HTTP = re.compile(r"http(?:chk|-check|_health_check)|check_http_send|\buri=|health_(?:uri|path|port)|healthCheck")
_COMMENT = re.compile(r"(?:^|\s)#.*")
_PATRONI_PORT, _POSTGRES_PORTS, _WEB_PORTS = "8008", {"5432", "5433", "6432"}, {"", "80", "443", "3000", "8000", "8080", "8443"}


class Setting(NamedTuple):
    """A setting of a health check. shown: its redacted text. written: the user's text, which is never stored."""

    shown: str
    written: str
    file: str
    line: int


def check_settings(selection: Selection) -> list[Setting]:
    """The directives of health checks, and the server lines that name a port for them."""
    settings = []
    for directive, original in zip(selection.directives, selection.originals, strict=True):
        shown, written = " ".join(directive.words), " ".join(original.words)
        if written == shown and "\n" not in original.text.strip():  # a YAML or TOML value is only in the text
            written = f"{shown} {_COMMENT.sub('', original.text)}"
        if _CHECK.match(shown) or (_SERVER.match(shown) and _PORT.search(written)):
            settings.append(Setting(shown, written, directive.file, directive.line))
    return settings


def find_role_checks(settings: Sequence[Setting], addresses: Sequence[str]) -> Iterator[Finding]:
    """A finding for each setting that names a role, or else for the first that sends the check to a database's failover agent."""
    named = [setting for setting in settings if _CHECK.match(setting.shown) and _names_role(setting.written)]
    for setting in named or _of_agent(settings, addresses)[:1]:
        yield finding(setting.shown, "role_check", setting.file, setting.line)


def _names_role(text: str) -> bool:
    return bool(_ROLE.search(text) or _REPLICA.search(text))


def _of_agent(settings: Sequence[Setting], addresses: Sequence[str]) -> list[Setting]:
    """Patroni, like the scripts that preceded it, answers an HTTP request for / with 200 only on the primary."""
    text = " ".join(setting.written for setting in settings)
    requests_root = _HTTP.search(text) and not _PATH.search(text)
    if not requests_root:
        return []
    served = {address.rpartition(":")[2].rstrip("/") for address in addresses}
    return [setting for setting in settings for port in _PORT.findall(setting.written) if _is_agent_port(port, served)]


def _is_agent_port(checked: str, served: set[str]) -> bool:
    """Whether a check of this port asks an agent beside a database, given the ports that get the traffic."""
    if checked in served:
        return False
    if served & _POSTGRES_PORTS:
        return True
    return checked == _PATRONI_PORT and not served & _WEB_PORTS
