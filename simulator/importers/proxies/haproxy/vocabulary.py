"""The HAProxy keywords that concern balancing, and what may be stored of each."""

import re
from collections.abc import Iterator

from simulator.importers.proxies import redaction
from simulator.importers.proxies.methods import METHODS
from simulator.importers.proxies.redaction import ADDRESS, NAME, OMITTED, UNREADABLE
from simulator.importers.proxies.selection import Words

NO_L7_RETRY = "disable-l7-retry"
"""The key of such a rule if it applies to all requests, or to POSTs but not to GETs. Any other is a "rule"."""
CONDITIONS = (
    "none",
    "conn-failure",
    "empty-response",
    "junk-response",
    "response-timeout",
    "0rtt-rejected",
    "all-retryable-errors",
    "401",
    "403",
    "404",
    "408",
    "421",
    "425",
    "429",
    "500",
    "501",
    "502",
    "503",
    "504",
)
CHECKS = (
    "httpchk",
    "tcp-check",
    "mysql-check",
    "pgsql-check",
    "redis-check",
    "ldap-check",
    "smtpchk",
    "ssl-hello-chk",
    "spop-check",
    "external-check",
)
GLOBAL = {
    "maxconn": "no_effect",
    "nbproc": "no_effect",
    "nbthread": "no_effect",
    "spread-checks": "minor",
    "maxconnrate": "not_modelled",
    "maxsessrate": "not_modelled",
    "max-spread-checks": "minor",
    "maxsslconn": "not_modelled",
    "maxsslrate": "not_modelled",
    **dict.fromkeys(("tune", "ulimit-n", "fd-hard-limit", "thread-groups", "thread-group", "thread-hard-limit", "cpu-policy"), "minor"),
}
FRONTEND = {
    "maxconn": "no_effect",
    "rate-limit": "not_modelled",
    "backlog": "minor",
    "timeout client": "minor",
    "use_backend": "routing",
    "default_backend": "routing",
    "rule": "rules",
    "redirect": "routing",
    NO_L7_RETRY: "no_effect",
}
BACKEND = {
    **dict.fromkeys(
        (
            "balance",
            "hash-type",
            "hash-balance-factor",
            "mode",
            "retries",
            "retry-on",
            NO_L7_RETRY,
            "option redispatch",
            "option allbackups",
            "option check",
            "timeout connect",
            "timeout server",
            "timeout queue",
            "timeout check",
            "server",
            "default-server",
            "cookie",
            "stick",
            "stick-table",
        ),
        "no_effect",
    ),
    **dict.fromkeys(
        (
            "use-server",
            "force-persist",
            "ignore-persist",
            "option persist",
            "option prefer-last-server",
            "persist",
            "appsession",
            "dispatch",
            "option transparent",
            "load-server-state-from-file",
            "disabled",
            "hash-preserve-affinity",
            "transparent",
            "option http_proxy",
            "filter",
        ),
        "not_modelled",
    ),
    **dict.fromkeys(
        (
            "http-reuse",
            "option http-server-close",
            "option httpclose",
            "option http-keep-alive",
            "option forceclose",
            "option http-pretend-keepalive",
            "option http-tunnel",
            "max-keep-alive-queue",
            "max-session-srv-conns",
        ),
        "reuse",
    ),
    **dict.fromkeys(("timeout tunnel", "timeout server-fin", "fullconn", "option http-buffer-request", "option checkcache"), "minor"),
    "timeout tarpit": "minor",
    "option abortonclose": "no_effect",
    "redirect": "routing",
    **dict.fromkeys(("http-check", "tcp-check", "external-check"), "check_content"),
    "rule": "rules",
    "cache-use": "cache",
}
"""By section, the keys that are reported, each with the reason that applies if the directive sets no option."""
REPORTED = GLOBAL | FRONTEND | BACKEND

UNRELATED = re.compile(
    # the process
    r"chroot|user|group|[ug]id|daemon|pidfile|master-worker|mworker-\S+|hard-stop-after|close-spread-time|cpu-\S+|node|localpeer|quiet|debug|"
    r"(?:ca|crt|key)-base|(?:reset|unset)env|set-\S+|lua-\S+|ssl-\S+|h1-\S+|httpclient\.\S+|insecure-\S+|expose-\S+|shm-\S+|unix-bind|"
    r"default-path|server-state-\S+|zero-warning|strict-limits|(?:no)?splice|grace|"
    r"(?:51degrees|deviceatlas|wurfl|h2|stats|cluster|issuers|numa|pp2)-\S+|(?:profiling|harden|acme|ocsp-update)\.\S+|"
    r"maxcomp(?:cpuusage|rate)|maxpipes|maxzlibmem|busy-polling|no(?:epoll|evports|getaddrinfo|kqueue|ktls|poll|reuseport|-memory-trimming|-quic)|"
    r"anonkey|setcap|limited-quic|prealloc-fd|dns-accept-family|force-cfg-parser-pause|warn-blocked-traffic-after|http-(?:err|fail)-codes|"
    # names, logs, addresses and the content of messages
    r"acl|bind(?:-process)?|capture|(?:cli|srv)tcpka-\w+|compression|crt|declare|description|dynamic-cookie-key|email-alert|enabled|"
    r"error\S+|guid|id|log\S*|monitor\S*|r(?:eq|sp)i?(?:add|allow|del|pass|rep)|source|stats|unique-id-\w+|use-fcgi-app|"
    r"(?:http|tcp)-(?:request|response)|http-(?:after-response|error|send-name-header)|timeout (?:client.*|http-.*|tarpit)|"
    r"option (?:\w*log\S*|forward\w+|originalto|contstats|socket-stats|\w*tcpka|splice-\w+|tcp-smart-\w+|nolinger|independent-streams|"
    r"h1-\S+|accept-\S+|http-(?:no-delay|ignore-probes|use-\S+|drop-\S+|restrict-\S+)|disable-h2-upgrade|idle-close-on-response)"
)
"""Keys that cannot affect the traffic. Everything else that sets no option is reported."""

NUMERIC = (
    "weight",
    "maxconn",
    "minconn",
    "maxqueue",
    "inter",
    "fastinter",
    "downinter",
    "rise",
    "fall",
    "slowstart",
    "error-limit",
    "id",
    "pool-max-conn",
    "pool-purge-delay",
    "pool-low-conn",
    "max-reuse",
)
FLAGS = (
    "check",
    "no-check",
    "backup",
    "no-backup",
    "disabled",
    "enabled",
    "ssl",
    "no-ssl",
    "check-ssl",
    "no-check-ssl",
    "agent-check",
    "no-agent-check",
    "non-stick",
    "strict-maxconn",
)
NAMED = (
    "cookie",
    "track",
    "on-marked-down",
    "on-marked-up",
    "redir",
    "resolvers",
    "port",
    "addr",
    "init-state",
    "hash-key",
    "healthcheck",
)
"""Server parameters that are stored without their value."""
KEYWORDS = {"observe": ("none", "layer4", "layer7"), "on-error": ("fastinter", "fail-check", "sudden-death", "mark-down")}
"""Server parameters whose value is one of these."""

_OTHER_VALUED = re.compile(
    r"agent-(?:addr|inter|port|send)|alpn|ca-file|cc|check-(?:alpn|pool-conn-name|proto|sni)|ciphers|ciphersuites|(?:client-)?sigalgs|"
    r"crl-file|crt|curves|guid|idle-ping|init-addr|ktls|log-\w+|namespace|npn|pool-\S+|proto|proxy-v2-options|quic-cc-algo|"
    r"resolve-\w+|shard|sni|socks4|ssl-m\w+-ver|tcp-md5sig|tcp-ut|verify|verifyhost|ws|source|usesrc|interface"
)
_OTHER_FLAG = re.compile(r"(?:no|force|send|check|set)-\S+|allow-0rtt|renegotiate|sni-auto|ssl-reuse|stick|tfo|tls-tickets")
_OLD_NAMES = {
    "contimeout": ["timeout", "connect"],
    "srvtimeout": ["timeout", "server"],
    "clitimeout": ["timeout", "client"],
    "redispatch": ["option", "redispatch"],
}
_REJECTS = (
    "deny",
    "reject",
    "tarpit",
    "silent-drop",
    "set-priority-class",
    "set-priority-offset",
    "set-timeout",
    "set-retries",
    "disable-l7-retry",
    "pause",
    "block",
    "auth",
    "use-service",
    "wait-for-body",
    "set-dst",
    "set-dst-port",
    "do-resolve",
    "send-spoe-group",
    "set-bandwidth-limit",
)
_HARMLESS_ACTION = re.compile(
    r"(?:add|set|del|replace)-(?:header|value|path|pathq|query|uri|method|status|log-level|src|src-port|map|acl|nice|\w+-mark|\w+-tos)|"
    r"(?:un)?set-var.*|capture|track-sc\d|sc-.*|allow|accept|inspect-delay|expect-proxy|normalize-uri|cache-store|early-hint|strict-mode"
)
_METHOD = "|".join(METHODS)
_METHOD_CONDITION = re.compile(
    rf"""(?P<keyword>if|unless)\ (?P<negation>!\ ?)?(?P<methods>
    METH_(?:{_METHOD})(?(negation)|(?:\ (?:or|\|\|)\ METH_(?:{_METHOD})){{0,6}})  # a negation binds only to the first of several
    |\{{\ method(?:\ -i)?(?:\ (?:{_METHOD})){{1,7}}\ \}})""",
    re.X,
)
_ALGORITHM = re.compile(
    r"roundrobin|static-rr|leastconn|first|source|uri|url_param|hash|sticky|random(?:\([0-9]{1,6}\))?|"
    r"(?:hdr|rdp-cookie)\b"
)


def normalized(words: Words) -> list[str]:
    """Keywords in lower case, and those of HAProxy 1.x under their present names."""
    length = 3 if words[0].lower() in ("no", "default") else 2 if words[0].lower() in ("option", "timeout") else 1
    lowered = [word.lower() for word in words[:length]]
    return [*_OLD_NAMES.get(lowered[0], lowered), *words[length:]]


def key(words: Words) -> str:
    """Directives with the same key override each other."""
    first, *rest = words[1:] if words[0] in ("no", "default") and len(words) > 1 else words
    if first in ("option", "timeout") and rest:
        return "option check" if rest[0] in CHECKS else f"{first} {rest[0]}"
    if first in ("http-request", "tcp-request", "http-response", "tcp-response"):
        action = _action(words)
        if action == NO_L7_RETRY and (not words[2:] or select_methods(words[2:]) & {"GET", "POST"} == {"POST"}):
            return NO_L7_RETRY
        known = {"cache-use": "cache-use", "redirect": "redirect", "return": "redirect"}
        return known.get(action, first if _HARMLESS_ACTION.fullmatch(action) else "rule")
    if re.fullmatch("block|r(?:eq|sp)i?(?:deny|tarpit)", first):
        return "rule"
    if first == "filter" and rest[:1] in (["compression"], ["trace"], ["cache"]):
        return "compression"
    if first.startswith("tune."):
        return "ssl-tune" if first.startswith(("tune.ssl.", "tune.lua.")) else "tune"
    return "server" if first == "server-template" else first


def redacted(words: Words) -> list[str]:
    """A directive without anything that could be a secret or an address."""
    name, arguments = key(words), words[1:]
    if name in ("server", "default-server"):
        return _server(words)
    if name == "balance":
        algorithm = _ALGORITHM.match("".join(arguments[:1]).lower())
        options = redaction.known(arguments[1:], ("whole", "path-only", "len", "depth")) if algorithm and algorithm[0] == "uri" else []
        return [name, algorithm[0] if algorithm else UNREADABLE, *(OMITTED if word == UNREADABLE else word for word in options)]
    if name in ("retries", "maxconn", "fullconn", "nbproc", "nbthread", "hash-balance-factor") or name.startswith("timeout "):
        head = [*map(redaction.keyword, name.split())]
        return [*head, redaction.number(" ".join(words[len(head) :]))]
    if name.startswith("option "):
        length = 3 if words[0] in ("no", "default") else 2
        return [*words[:length], *(map(redaction.number, words[length : length + 1]) if name == "option redispatch" else ())]
    if name == NO_L7_RETRY:
        return list(words)
    if name == "cookie":
        return _cookie(arguments)
    if name == "rule":
        return [words[0], *([_action(words)] if _action(words) in _REJECTS else []), OMITTED]
    if name == "tune":
        return [words[0] if re.fullmatch(r"[a-z0-9.-]{1,60}", words[0]) else "tune.", OMITTED]
    if name == "redirect" and words[0] != name:
        return [words[0], _action(words), OMITTED]
    keywords = {
        "retry-on": CONDITIONS,
        "mode": ("http", "tcp"),
        "http-reuse": ("never", "safe", "aggressive", "always"),
        "hash-type": ("map-based", "consistent", "sdbm", "djb2", "wt6", "crc32", "none", "avalanche"),
    }
    if name in keywords:
        return [name, *redaction.known(arguments or [""], keywords[name])]
    detail = [word for word in arguments[:2] if word in ("expect", "send", "connect", "on", "match", "cache-use")]
    return [redaction.keyword(words[0]), *detail[:1], *([OMITTED] if arguments else [])]


def head_length(words: Words) -> int:
    """How many words of a server line come before its parameters."""
    return {"server": 3, "server-template": 4}.get(words[0].lower(), 1)


def parameters(words: Words) -> Iterator[tuple[str, Words]]:
    """The parameters of a server line: the name in lower case, and the words that it takes up."""
    position = head_length(words)
    while position < len(words):
        name = words[position].lower()
        length = 2 if name in NUMERIC or name in NAMED or name in KEYWORDS or _OTHER_VALUED.fullmatch(name) else 1
        yield name, words[position : position + length]
        position += length


def template_range(word: str) -> range:
    """The numbers of the servers of a `server-template`; empty if `word` is neither a count nor a range."""
    found = re.fullmatch(r"(?:([0-9]{1,9})-)?([0-9]{1,9})", word)
    return range(int(found[1] or 1), int(found[2]) + 1) if found else range(0)


def _action(words: Words) -> str:
    """The action of a rule. TCP rules name their stage first."""
    return next((word for word in words[1:3] if word not in ("connection", "session", "content")), "")


def guards_writes(words: Words) -> bool:
    """Whether a rule with the key NO_L7_RETRY holds for both POST and PATCH."""
    return not words[2:] or {"POST", "PATCH"} <= select_methods(words[2:])


def select_methods(condition: Words) -> set[str]:
    """The methods for which a condition holds; none if it tests anything else."""
    found = _METHOD_CONDITION.fullmatch(" ".join(condition))
    if found is None:
        return set()
    named = set(re.findall(_METHOD, found["methods"].replace("METH_GET", "GET HEAD")))
    is_negated = (found["keyword"] == "unless") != bool(found["negation"])
    return set(METHODS) - named if is_negated else named


def _cookie(arguments: Words) -> list[str]:
    options = list(arguments[1:])
    words = ["cookie", OMITTED, *(flag for flag in ("insert", "dynamic") if flag in options)]
    if "maxlife" in options[:-1]:
        words += ["maxlife", redaction.number(options[options.index("maxlife") + 1])]
    return words


def _server(words: Words) -> list[str]:
    head = {"server": [NAME, ADDRESS], "server-template": [NAME, "".join(words[2:3]), ADDRESS]}.get(words[0], [])
    kept: dict[str, list[str]] = {}
    for name, taken in parameters(words):
        kept.pop(name, None)  # the order decides between `check` and `no-check`
        if name in NUMERIC or name in NAMED or name in FLAGS:
            kept[name] = [name] if name in FLAGS else [name, OMITTED if name in NAMED else redaction.number("".join(taken[1:]))]
        elif name in KEYWORDS:
            kept[name] = [name, *redaction.known(["".join(taken[1:])], KEYWORDS[name])]
        elif not _OTHER_VALUED.fullmatch(name) and not _OTHER_FLAG.fullmatch(name):
            kept[UNREADABLE] = [UNREADABLE]
    return [words[0], *head, *(word for taken in kept.values() for word in taken)]
