"""Options of the balancers: how many, of which kind, and what they remember."""

from typing import Annotated, Literal, Union

from pydantic import Field, field_validator

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity

KEYS_AT_MOST = 200_000
CACHED_AT_MOST = 2_000_000
NGINX_CORE = "NGINX 1.26, ngx_http_core_module, keepalive_timeout"
NLB = "AWS Network Load Balancer, Listeners, TCP idle timeout"
NGINX_CACHE = "NGINX 1.26, ngx_http_proxy_module, proxy_cache_path, proxy_cache_valid"


class Ideal(Option, title=N_("Ideal")):
    __doc__ = N_("Routes requests instantly and has unlimited capacity.")

    name: Literal["ideal"] = "ideal"


class Layer7(Option, title=N_("Software, layer 7")):
    __doc__ = N_("A reverse proxy that parses each request. Requests queue for its CPU cores.")

    name: Literal["layer_7"] = "layer_7"
    cores: int = quantity(4, N_("Cores"), ge=1, le=256)
    request_ms: float = quantity(0.05, N_("CPU time per request"), "ms", ge=0, le=60_000)
    handshake_ms: float = quantity(0.0, N_("CPU time per TLS handshake"), "ms", ge=0, le=60_000,
                                   about=N_("Incurred for each new client connection. Set to 0 for no TLS."))
    keep_alive_s: float = quantity(75.0, N_("Keep-alive"), "s", ge=0, le=86_400, source=NGINX_CORE,
                                   about=N_("Idle timeout: how long a client's connection stays open after its last request."))
    authentication_ms: float = quantity(0.0, N_("CPU time for authentication"), "ms", ge=0, le=60_000, about=N_("Per request."))
    connections: int | None = quantity(
        None, N_("Connections per server"), ge=1, le=1_000_000, source="HAProxy 3.0, Configuration manual, 5.2, maxconn",
        about=N_("Connection pool size at each balancer. Requests queue when no connection is free. Empty: no limit."))
    pending: int | None = quantity(
        None, N_("Maximum pending requests"), ge=0, le=1_000_000_000, source="Envoy 1.31, Circuit breaking, max_pending_requests",
        about=N_("Maximum number of requests that can wait for a connection at each balancer; further requests are rejected (overflow). "
                 "Envoy's default is 1024. Empty: no limit."), when="connections")
    transfer_ms: float = quantity(0.0, N_("Response transfer time"), "ms", ge=0, le=3_600_000,
                                  about=N_("Time to send an uncompressed response over the client's link."))
    compression_ms: float | None = quantity(None, N_("Compression CPU time"), "ms", ge=0, le=60_000,
                                            about=N_("CPU time to compress each successful response. Empty: no compression."))
    compressed_to: float = quantity(0.3, N_("Compression ratio"), when="compression_ms!=null", gt=0, le=1, about=N_(
        "Size of a compressed response as a fraction of its original size."))


class Layer4(Option, title=N_("Software, layer 4")):
    __doc__ = N_("Forwards packets. All requests on a connection go to the server chosen for its first request.")

    name: Literal["layer_4"] = "layer_4"
    forward_ms: float = quantity(0.005, N_("Forwarding delay"), "ms", ge=0, le=60_000, about=N_("Applies in each direction."))
    keep_alive_s: float = quantity(350.0, N_("Idle timeout"), "s", ge=0, le=86_400, source=NLB,
                                   about=N_("A client's connection expires this long after its last request."))


class Hardware(Option, title=N_("Hardware")):
    __doc__ = N_("An appliance with near-constant forwarding delay and fixed throughput limits. Excess traffic is dropped.")

    name: Literal["hardware"] = "hardware"
    forward_ms: float = quantity(0.02, N_("Forwarding delay"), "ms", ge=0, le=60_000, about=N_("Applies in each direction."))
    packets_per_request: int = quantity(10, N_("Packets per request"), when="packets_per_s", ge=1, le=100_000)
    packets_per_s: float | None = quantity(None, N_("Packets per second"), "1/s", ge=1, le=1e10,
                                           about=N_("The limit is enforced by a token bucket that allows bursts of 0.1 s worth of "
                                                    "traffic. Empty: no limit."))
    connections_per_s: float | None = quantity(None, N_("New connections per second"), "1/s", ge=1, le=1e9,
                                               about=N_("The limit is enforced by a token bucket that allows bursts of 0.1 s worth of "
                                                        "traffic. Empty: no limit."))
    handshakes_per_s: float | None = quantity(None, N_("TLS handshakes per second"), "1/s", ge=1, le=1e9,
                                              about=N_("Each new connection needs one handshake. Empty: no TLS, or no limit."))
    table: int | None = quantity(None, N_("Connection table"), ge=1, le=1_000_000_000,
                                 about=N_("Maximum concurrent connections. New connections are dropped when the table is full. Empty: "
                                          "no limit."))
    keep_alive_s: float = quantity(350.0, N_("Idle timeout"), "s", ge=0, le=86_400, source=NLB,
                                   about=N_("A client's connection expires this long after its last request."))
    standby: bool = quantity(False, N_("Standby"), about=N_("A second appliance that takes over when the active one crashes."))
    failover_s: float = quantity(3.609, N_("Failover time"), "s", when="standby", ge=0, le=3600,
                                 source="RFC 5798, 6.1, Master_Down_Interval: 3 x 1 s, and the skew at priority 100, 156 / 256 s",
                                 about=N_("Time from the crash until the standby takes over. Requests that arrive in between are lost."))
    mirrored: bool = quantity(False, N_("Connection mirroring"), when="standby",
                              about=N_("Replicates the connection table to the standby. Without mirroring, connections are lost on "
                                       "failover."))


class ZipfKeys(Option, title=N_("Zipf")):
    __doc__ = N_("Key i is requested with probability proportional to 1 / i^exponent: a few hot keys and a long tail.")

    law: Literal["zipf"] = "zipf"
    count: int = quantity(10_000, N_("Number of keys"), ge=1, le=KEYS_AT_MOST)
    exponent: float = quantity(0.99, N_("Exponent"), ge=0, le=5, source="YCSB 0.17, ZipfianGenerator, ZIPFIAN_CONSTANT")


class UniformKeys(Option, title=N_("Uniform")):
    __doc__ = N_("All keys are equally popular.")

    law: Literal["uniform"] = "uniform"
    count: int = quantity(10_000, N_("Number of keys"), ge=1, le=KEYS_AT_MOST)


class RecordedKeys(Option, title=N_("Recorded")):
    __doc__ = N_("Keys come from the same recording as the arrivals.")

    law: Literal["recorded"] = "recorded"


Keys = Annotated[Union[ZipfKeys, UniformKeys, RecordedKeys], Field(discriminator="law")]


class Cache(Option, title=N_("Response cache")):
    __doc__ = N_("Each balancer caches successful responses and serves cache hits directly.")

    on: bool = quantity(False, N_("Cache responses"))
    keys: Keys = quantity(ZipfKeys(), N_("Keys"), when="on", about=N_("The distribution of requested keys."))
    capacity: int | None = quantity(1000, N_("Capacity"), when="on", ge=1, le=KEYS_AT_MOST, about=N_(
        "Maximum number of cached responses per balancer. Empty: no limit."))
    evict: Literal["lru", "fifo"] = quantity(
        "lru", N_("Eviction policy"), labels={"lru": N_("least recently used (LRU)"), "fifo": N_("oldest first (FIFO)")}, source=NGINX_CACHE,
        when="on & capacity")
    ttl_s: float | None = quantity(None, N_("Time to live"), "s", when="on", ge=0.000_001, le=86_400, source=NGINX_CACHE,
                                   about=N_("A cached response expires after this time. Empty: it is kept until evicted."))
    refresh: bool = quantity(False, N_("Refresh TTL on hit"), when="on", about=N_("Each cache hit resets the time to live."))


Kind = Annotated[Union[Ideal, Layer7, Layer4, Hardware], Field(discriminator="name")]


class Balancers(Option, title=N_("Balancers")):
    __doc__ = N_("Balancers running in parallel. Each counts only the requests that it forwards itself.")

    count: int = quantity(1, N_("Count"), ge=1, le=64)
    placement: Literal["in_turn", "at_random", "by_source", "dns", "anycast", "in_runs"] = quantity(
        "in_turn", N_("Balancer selection"),
        labels={"in_turn": N_("Round robin"), "at_random": N_("Random"), "by_source": N_("By source"), "dns": N_("DNS"),
                "anycast": N_("Anycast"), "in_runs": N_("In runs of 16 (NGINX workers)")},
        about=N_("How requests are assigned to balancers: round robin, at random, or by source (each client always uses the same "
                 "balancer, even when that balancer is down). With DNS, a client caches a balancer's address until the TTL expires. "
                 "With anycast, a client reaches the nearest balancer whose route is advertised."))
    ttl_s: float = quantity(60.0, N_("DNS TTL"), "s", when="placement=dns", ge=0, le=86_400,
                            source="Amazon Route 53, FAQs, DNS failover: fixed for alias records of Elastic Load Balancing")
    notice_s: float = quantity(90.0, N_("Balancer failure detection time"), "s", when="placement=dns,anycast", ge=0, le=86_400,
                               source="Amazon Route 53, HealthCheckConfig: RequestInterval x FailureThreshold; RFC 4271, 10, HoldTime",
                               about=N_("Time until a crashed balancer is removed from DNS or its route is withdrawn. Adding it back "
                                        "takes the same time."))
    kind: Kind = quantity(Ideal(), N_("Type"))
    cache: Cache = quantity(Cache(), N_("Response cache"))

    @field_validator("cache")
    @classmethod
    def _caches_fit(cls, cache: Cache, info) -> Cache:
        if cache.on and info.data.get("count", 1) * getattr(cache.keys, "count", KEYS_AT_MOST) > CACHED_AT_MOST:
            raise ValueError(N_("The total number of keys across all balancers is limited to 2,000,000."))
        return cache
