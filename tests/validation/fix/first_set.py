"""The first twelve setups. They were written without a look at the search, and before it ran on any of them. Do not change them."""

from tests.validation.fix.definition import Setup, locate, make_endpoint, make_pool
from tests.validation.fix.traffic import Service, Traffic, make_uniform_traffic
from tests.validation.setups import Server

_SHOP = (
    make_endpoint(0.55, "GET /products/{}", 170, 0.5),
    make_endpoint(0.35, "GET /search", 300, 0.6),
    make_endpoint(0.1, "POST /basket", 320, 0.4),
)
_PORTAL = (
    make_endpoint(0.7, "GET /pages/{}", 130, 0.6),
    make_endpoint(0.22, "GET /inbox", 240, 0.5),
    make_endpoint(0.08, "POST /messages", 300, 0.5),
)
_REPORTS = (make_endpoint(0.97, "GET /accounts/{}", 165, 0.5), make_endpoint(0.03, "GET /export", 1200, 0.25))
_API = (make_endpoint(0.8, "GET /v1/orders/{}", 290, 0.7), make_endpoint(0.2, "POST /v1/orders", 450, 0.4))
_NEWS = (make_endpoint(0.95, "GET /articles/{}", 145, 0.8), make_endpoint(0.05, "POST /comments", 220, 0.4))
_WIKI = (make_endpoint(1, "GET /wiki/{}", 140, 0.7),)

_NGINX = (
    Setup(locate("nginx-defaults.conf"), 9100, "defaults only", make_pool(4, 3), Traffic(28, _SHOP), has_log=True),
    Setup(
        locate("nginx-weights.conf"),
        9120,
        "weights, a backup, long timeouts",
        (*make_pool(2, 4), *make_pool(3, 2), Server(workers=2, options="backup")),
        make_uniform_traffic(30, Service("erlang", 300, 3)),
        slo="p99 <= 2000 ms, at most 1 % errors",
    ),
    Setup(locate("nginx-ip-hash.conf"), 9140, "`ip_hash`, eager retries and ejection", make_pool(6, 2), Traffic(34, _PORTAL), has_log=True),
)
_HAPROXY = (
    Setup(
        locate("haproxy-packaged.conf"),
        9160,
        "the package's defaults, a slow endpoint",
        make_pool(5, 2),
        Traffic(30, _REPORTS),
        slo="p99 <= 2500 ms, at most 0.5 % errors",
        has_log=True,
    ),
    Setup(
        locate("haproxy-cookie.cfg"),
        9180,
        "a sticky cookie, slow HTTP checks",
        make_pool(8, 2),
        make_uniform_traffic(22, Service("exponential", 350), post_share=0.15, clients=400),
    ),
    Setup(
        locate("haproxy-tuned.cfg"),
        9200,
        "`leastconn`, `maxconn`, retries, a backup",
        (*make_pool(3, 4), Server(workers=4, options="backup")),
        Traffic(25, _API),
        has_log=True,
    ),
)
_CADDY = (
    Setup(
        locate("caddy-one-line.Caddyfile"), 9220, "defaults only", make_pool(3, 4), make_uniform_traffic(20, Service("exponential", 250))
    ),
    Setup(
        locate("caddy-checks.Caddyfile"),
        9240,
        "round robin, checks every 10 s",
        make_pool(6, 2),
        Traffic(38, _NEWS),
        slo="p95 <= 800 ms, at most 1 % errors",
        has_log=True,
    ),
    Setup(
        locate("caddy-tuned.Caddyfile"),
        9260,
        "`least_conn`, eager retries and ejection",
        make_pool(10, 1),
        make_uniform_traffic(35, Service("erlang", 200, 4), post_share=0.05),
        slo="p99 <= 1500 ms, at most 1 % errors",
    ),
)
_TRAEFIK = (
    Setup(locate("traefik-minimal.yml"), 9280, "defaults only", make_pool(4, 2), Traffic(32, _WIKI), has_log=True),
    Setup(
        locate("traefik-weights.toml"),
        9300,
        "TOML, weights, checks every 10 s",
        (*make_pool(3, 2, speed=1.5), *make_pool(4, 2)),
        make_uniform_traffic(30, Service("hyperexponential", 280, 2)),
    ),
    Setup(
        locate("traefik-sticky.yml"),
        9320,
        "a sticky cookie, retries, `inFlightReq`",
        make_pool(5, 3),
        make_uniform_traffic(18, Service("erlang", 400, 2), post_share=0.2, clients=300),
        slo="p99 <= 3 s",
    ),
)
SETUPS = (*_NGINX, *_HAPROXY, *_CADDY, *_TRAEFIK)
