"""What the routers and middlewares of a service show about its requests."""

import re
from collections.abc import Iterator, Sequence

from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import OMITTED
from simulator.importers.proxies.route_signs import find_host, is_credential, mentions_upgrade
from simulator.importers.proxies.tree import Value
from simulator.scenarios.proxy_origin import Finding

Middleware = tuple[str, str, Value]
"""The reference, the kind and the options."""

_REWRITES = ("addPrefix", "stripPrefix", "stripPrefixRegex", "replacePath", "replacePathRegex", "forwardAuth", "plugin")
_HOST_RULE = re.compile(r"""(?<![!\w])Host\(\s*[`"]([^`"]*)[`"]""")


def find_check_host(balancer: Value, routers: Sequence[Value], middlewares: Sequence[Middleware]) -> str:
    """The Host that the servers get, if the file names it. Without passHostHeader they get their own address, as checks do."""
    if balancer.at("passHostHeader").text.lower() == "false":
        return ""
    written = [host.text for _, _, options in middlewares if (host := options.at("customRequestHeaders").get("Host"))]
    return find_host(written[-1:] or [name for router in routers for name in _HOST_RULE.findall(router.at("rule").text)])


def describe_requests(balancer: Value, routers: Sequence[Value], middlewares: Sequence[Middleware]) -> Iterator[Finding]:
    """Whether requests are rewritten, or stay open. One line is reported for each."""
    rewrites = [(kind, options) for _, kind, options in middlewares if kind in _REWRITES or _adds_credential(options)]
    rewrites += [("preservePath", value) for server in balancer.at("servers").listed() if (value := server.get("preservePath"))]
    streams = [("router.rule", router.at("rule")) for router in routers if mentions_upgrade([router.at("rule").text])]
    streams += [("responseForwarding", value) for value in [balancer.get("responseForwarding")] if value]
    for reason, found in (("rewrites_path", rewrites), ("upgrades", streams)):
        yield from (finding(f"{name} {OMITTED}", reason, "", value.line) for name, value in found[:1])


def describe_transport(root: Value, balancer: Value) -> Iterator[Finding]:
    """Whether the service may rely on the static configuration's transport, which one of its own would replace as a whole.

    Only a file that is the static configuration too can show that there is none.
    """
    is_static = any(root.get(key) for key in ("entryPoints", "providers"))
    if not balancer.get("serversTransport") and (root.get("serversTransport") or not is_static):
        yield finding("serversTransport", "static_transport")


def _adds_credential(options: Value) -> bool:
    return any(map(is_credential, options.at("customRequestHeaders").fields))
