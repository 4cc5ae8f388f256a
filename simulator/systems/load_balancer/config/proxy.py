"""Options that reproduce how NGINX and HAProxy queue requests and detect failed servers."""

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity

HAPROXY = "HAProxy 3.0, Configuration Manual"
NGINX_SERVER = "NGINX 1.27, ngx_http_upstream_module, server"
NGINX_PROXY = "NGINX 1.27, ngx_http_proxy_module"
MAX_TIME_MS = 86_400_000


class ProxyQueue(Option, title=N_("Proxy queue")):
    __doc__ = N_("Each balancer holds the requests that find all servers at their connection limit.")

    on: bool = quantity(
        False,
        N_("Queue in the proxy"),
        source=f"{HAPROXY}, 5.2, maxconn",
        about=N_(
            "On: a request waits for the next server that has a free connection, as in HAProxy. "
            "With a hash-based strategy it waits for its own server. Off: the request fails, as in NGINX."
        ),
    )
    limit: int | None = quantity(
        None,
        N_("Queue limit"),
        when="on | max_in_flight",
        ge=0,
        le=1_000_000_000,
        about=N_("Maximum number of queued requests per balancer; further requests fail (overflow). Empty: no limit."),
    )
    timeout_ms: float | None = quantity(
        None,
        N_("Queue timeout"),
        "ms",
        when="on | max_in_flight",
        ge=0.001,
        le=MAX_TIME_MS,
        source=f"{HAPROXY}, 4.2, timeout queue",
        about=N_("A request that has been queued for this long fails (overflow). Empty: no timeout."),
    )
    max_in_flight: int | None = quantity(
        None,
        N_("Maximum client connections"),
        ge=1,
        le=1_000_000_000,
        source=f"{HAPROXY}, 4.2, maxconn",
        about=N_(
            "Maximum number of requests that a balancer has queued or in flight. Further requests wait, without a timeout, until the "
            "balancer accepts them. Empty: no limit."
        ),
    )


class PassiveChecks(Option, title=N_("Passive health checks")):
    __doc__ = N_("NGINX's max_fails: a server is skipped after failed attempts, until a single probe request succeeds.")

    on: bool = quantity(
        False,
        N_("Passive health checks"),
        about=N_(
            "Counts refused connections, resets and per-attempt timeouts, and rejections if they are retried. "
            "Has no effect if there is only one server."
        ),
    )
    max_fails: int = quantity(
        1,
        N_("Maximum failures (max_fails)"),
        when="on",
        ge=0,
        le=1_000_000,
        source=f"{NGINX_SERVER}, max_fails",
        about=N_("A server is skipped after this many failed attempts. 0: never."),
    )
    fail_timeout_ms: float = quantity(
        10_000.0,
        N_("Failure timeout (fail_timeout)"),
        "ms",
        when="on",
        ge=0,
        le=MAX_TIME_MS,
        source=f"{NGINX_SERVER}, fail_timeout",
        about=N_(
            "How long failures are remembered, and how long a failed server is skipped between two probes. NGINX compares whole seconds, "
            "which adds up to one second."
        ),
    )
