"""The keys of Traefik's dynamic configuration: which words of each may be stored, and why the others are not simulated.

A key is named by its path within a service's loadBalancer, a middleware or a serversTransport. Those of a router start with `router`.
"""

import re

from simulator.importers.proxies import redaction
from simulator.importers.proxies.reasons import by_name
from simulator.importers.proxies.redaction import OMITTED, UNREADABLE
from simulator.importers.proxies.selection import Words
from simulator.importers.proxies.tree import Value

STRATEGIES = ("wrr", "p2c", "hrw", "leasttime")
SIMULATED_MIDDLEWARES = ("retry", "inFlightReq", "rateLimit")

BLOCKS = (
    *SIMULATED_MIDDLEWARES,
    "healthCheck",
    "passiveHealthCheck",
    "sticky",
    "sticky.cookie",
    "forwardingTimeouts",
    "inFlightReq.sourceCriterion",
    "rateLimit.sourceCriterion",
)
"""The mappings whose keys are read one by one."""

_NUMBERS = """healthCheck.interval healthCheck.unhealthyInterval healthCheck.timeout passiveHealthCheck.failureWindow
    passiveHealthCheck.maxFailedAttempts forwardingTimeouts.responseHeaderTimeout forwardingTimeouts.idleConnTimeout maxIdleConnsPerHost
    retry.attempts retry.initialInterval retry.timeout inFlightReq.amount rateLimit.average rateLimit.period rateLimit.burst
    sticky.cookie.maxAge forwardingTimeouts.dialTimeout dialTimeout""".split()  # noqa: SIM905  a list would take twenty lines
_SWITCHES = (
    "retry.disableRetryOnNetworkError",
    "retry.retryNonIdempotentMethod",
    "inFlightReq.sourceCriterion.requestHost",
    "rateLimit.sourceCriterion.requestHost",
)

IGNORED = by_name(
    check_content="healthCheck.scheme healthCheck.mode healthCheck.path healthCheck.method healthCheck.status healthCheck.port "
    "healthCheck.hostname healthCheck.followRedirects healthCheck.headers healthCheck.send healthCheck.expect",
    routing="router.rule router.ruleSyntax router.priority router.entryPoints router.parentRefs",
    rules="basicAuth digestAuth forwardAuth ipAllowList ipWhiteList encodedCharacters redirectRegex",
    not_modelled="circuitBreaker plugin fenced nginxUpstreamHashBy failover.errors mirroring.mirrors",
    per_client="inFlightConn",
    no_effect="forwardingTimeouts.idleConnTimeout maxIdleConnsPerHost forwardingTimeouts.dialTimeout dialTimeout "
    "sticky sticky.cookie.maxAge rateLimit.period rateLimit.burst inFlightReq.sourceCriterion.ipStrategy "
    "inFlightReq.sourceCriterion.requestHeaderName rateLimit.sourceCriterion.ipStrategy rateLimit.sourceCriterion.requestHeaderName",
    minor="passHostHeader responseForwarding preservePath proxyProtocol terminationDelay tls serverName insecureSkipVerify rootCAs "
    "certificates cipherSuites minVersion maxVersion disableHTTP2 peerCertURI peerCertSANs spiffe forwardingTimeouts.readIdleTimeout "
    "forwardingTimeouts.pingTimeout sticky.cookie.name sticky.cookie.secure sticky.cookie.httpOnly sticky.cookie.sameSite "
    "sticky.cookie.path sticky.cookie.domain router.tls router.observability addPrefix stripPrefix stripPrefixRegex replacePath "
    "replacePathRegex headers errors redirectScheme buffering compress passTLSClientCert contentType grpcWeb retry.maxRequestBodyBytes "
    "rateLimit.redis mirroring.mirrorBody mirroring.maxBodySize dialKeepAlive",
)

_OTHERS = ("strategy", "servers", "serversTransport", "retry.status", "router.service", "router.middlewares", "chain")
_CANONICAL = {name.lower(): name for name in (*BLOCKS, *_NUMBERS, *_SWITCHES, *IGNORED, *_OTHERS)}


def key(words: Words) -> str:
    """The name by which a stored directive is looked up."""
    return words[0]


def path_of(prefix: str, name: str) -> str:
    """The path of a key in Traefik's spelling. An unknown key is kept only if it is a plain identifier."""
    plain = name if re.fullmatch("[A-Za-z][A-Za-z_-]{0,38}[A-Za-z0-9]", name) else UNREADABLE
    return _CANONICAL.get(f"{prefix}{name}".lower(), prefix + plain)


def redacted(path: str, value: Value) -> list[str]:
    """The words of a key that may be stored."""
    if path in BLOCKS:
        return [path]
    if path in _NUMBERS:
        return [path, redaction.number(value.text)]
    if path == "strategy" or path in _SWITCHES:
        return [path, *redaction.known([value.text], STRATEGIES if path == "strategy" else ("true", "false"))]
    if path == "retry.status":
        return [path, *(code if re.fullmatch("[0-9]{3}(?:-[0-9]{3})?", code) else UNREADABLE for code in value.names())]
    return [path, OMITTED]
