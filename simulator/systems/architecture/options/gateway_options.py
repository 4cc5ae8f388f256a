"""The options of a gateway."""

from typing import Literal

from pydantic import ValidationInfo, field_validator

from simulator.engine.words import N_
from simulator.parts.load.options import DeterministicService, Service
from simulator.parts.options import Option, quantity
from simulator.systems.architecture.options.common_options import cores_option, guessed_option, instances_option, name_option, price_option
from simulator.systems.architecture.options.route_options import Route, routes_option


class GatewayPart(Option, title=N_("Gateway")):
    __doc__ = N_("A reverse proxy that protects a component with a connection limit, a header timeout and per-IP rate limits.")

    kind: Literal["gateway"] = "gateway"
    name: str = name_option("gateway")
    target: str = quantity("", N_("Backend"), max_length=40)
    routes: list[Route] = routes_option()
    instances: int = instances_option()
    cores: int = cores_option(4)
    work: Service = quantity(DeterministicService(mean_ms=0.05), N_("CPU time per call"))
    connections: int | None = quantity(
        512, N_("Connections"), ge=1, le=100_000, about=N_("Calls over the limit are rejected. Empty: unlimited.")
    )
    header_s: float = quantity(
        60.0,
        N_("Header timeout"),
        "s",
        ge=0.001,
        le=86_400,
        source="NGINX, client_header_timeout",
        about=N_("How long a client can hold a connection without completing its request."),
    )
    cookies: bool = quantity(
        False,
        N_("SYN cookies"),
        source="Linux, tcp_syncookies",
        about=N_(
            "The gateway keeps no state for half-open connections, so clients that complete the handshake can connect even when the SYN "
            "backlog is full."
        ),
    )
    rate_per_s: float | None = quantity(
        None, N_("Rate limit per IP address"), "1/s", ge=0.001, le=1_000_000, source="NGINX, limit_req", about=N_("Empty: no limit.")
    )
    burst: int = quantity(
        0,
        N_("Burst"),
        when="rate_per_s | account_rate_per_s",
        ge=0,
        le=1_000_000,
        source="NGINX, limit_req",
        about=N_("Number of requests above the rate limit that may be queued."),
    )
    delay: int | None = quantity(
        0,
        N_("Burst without delay"),
        when="rate_per_s | account_rate_per_s",
        ge=0,
        le=1_000_000,
        source="NGINX, limit_req",
        about=N_(
            "Number of requests in a burst that are forwarded immediately instead of being delayed. "
            "Empty: all of them, as with NGINX's nodelay."
        ),
    )
    by_address: bool = quantity(
        True,
        N_("Limit each IP address separately"),
        when="rate_per_s",
        about=N_("Off: all clients share one limit, as if they were behind a proxy that hides their IP addresses."),
    )
    account_rate_per_s: float | None = quantity(
        None,
        N_("Rate limit per account"),
        "1/s",
        ge=0.001,
        le=1_000_000,
        only_set=True,
        about=N_("Each request key is treated as one account. The burst size is the same as for the per-IP limit. Empty: no limit."),
    )
    streams: int | None = quantity(
        None,
        N_("Streams per connection"),
        ge=1,
        le=100_000,
        only_set=True,
        source="NGINX, http2_max_concurrent_streams: 128",
        about=N_("Maximum concurrent requests per user; further requests are rejected. Empty: unlimited."),
    )
    counts_cancelled: bool = quantity(
        False,
        N_("Count cancelled streams"),
        when="streams",
        only_set=True,
        about=N_(
            "A cancelled stream counts towards the per-connection stream limit until the server finishes processing it. This mitigates "
            "HTTP/2 Rapid Reset attacks."
        ),
    )
    sheds_from: float | None = quantity(
        None,
        N_("Load shedding threshold"),
        ge=0.01,
        le=1,
        only_set=True,
        source="Envoy, overload manager",
        about=N_(
            "Once this fraction of connections is in use, the gateway rejects an increasing share of requests. Empty: no load shedding."
        ),
    )
    handshake_ms: float | None = quantity(
        None,
        N_("CPU time per TLS handshake"),
        "ms",
        ge=0.001,
        le=60_000,
        only_set=True,
        about=N_(
            "CPU time spent on each new connection. The handshake also adds one round trip. Connections close after an idle timeout of 75 "
            "s. Empty: no TLS."
        ),
    )
    authentication_ms: float | None = quantity(
        None,
        N_("CPU time for authentication"),
        "ms",
        ge=0.001,
        le=60_000,
        only_set=True,
        about=N_("CPU time spent authenticating each request. Requests without credentials are rejected. Empty: no authentication."),
    )
    zone: int = quantity(0, N_("Zone"), when="/zones.count>1", ge=0, le=16, about=N_("0: instances are spread across all zones."))
    price: float = price_option()
    guessed: list[str] = guessed_option()

    @field_validator("sheds_from")
    @classmethod
    def _check_has_connection_limit(cls, share: float | None, info: ValidationInfo) -> float | None:
        if share and not info.data.get("connections"):
            raise ValueError(N_("Load shedding requires a connection limit on the gateway."))
        return share
