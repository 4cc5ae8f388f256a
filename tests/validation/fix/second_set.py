"""The second twelve setups. They were written without a look at the search, and before it ran on any of them. Do not change them."""

from tests.validation.fix.definition import Setup, locate, make_endpoint, make_pool
from tests.validation.fix.traffic import Service, Traffic, make_uniform_traffic
from tests.validation.setups import Server

_CRM = (
    make_endpoint(0.58, "GET /contacts/{}", 210, 0.6),
    make_endpoint(0.22, "GET /pipeline", 420, 0.5),
    make_endpoint(0.18, "POST /notes", 260, 0.4),
    make_endpoint(0.02, "GET /quotes/{}/pdf", 2400, 0.3),
)
_TILES = (make_endpoint(0.85, "GET /tiles/{}", 150, 0.9), make_endpoint(0.15, "GET /staticmap/{}", 420, 0.5))
_COURSES = (
    make_endpoint(0.62, "GET /course/{}", 330, 0.55),
    make_endpoint(0.24, "POST /quiz/{}/answer", 410, 0.45),
    make_endpoint(0.14, "GET /gradebook", 780, 0.5),
)
_HELPDESK = (
    make_endpoint(0.5, "GET /tickets/{}", 270, 0.5),
    make_endpoint(0.28, "GET /notifications", 60, 0.3),
    make_endpoint(0.17, "POST /tickets/{}/replies", 480, 0.6),
    make_endpoint(0.05, "GET /search", 1100, 0.5),
)
_DOCS = (make_endpoint(0.9, "GET /docs/{}", 235, 0.45), make_endpoint(0.1, "GET /reference/{}", 640, 0.6))
_FEED = (
    make_endpoint(0.6, "GET /feed", 380, 0.75),
    make_endpoint(0.28, "GET /profiles/{}", 120, 0.4),
    make_endpoint(0.12, "POST /reactions", 90, 0.35),
)

_NGINX = (
    Setup(
        locate("nginx-gunicorn-blog.conf"),
        9100,
        "`least_conn`, no ejection, 300 s timeouts, a slow endpoint",
        make_pool(5, 3),
        Traffic(27, _CRM, clients=600),
        slo="p95 <= 1500 ms, at most 1 % errors",
        has_log=True,
    ),
    Setup(
        locate("nginx-tile-hash.conf"),
        9120,
        "consistent hashing of the URI, ejection for 60 s",
        make_pool(8, 2),
        Traffic(37, _TILES),
        has_log=True,
    ),
    Setup(
        locate("nginx-payments.conf"),
        9140,
        "`random two`, `max_conns`, no retries, many POSTs",
        make_pool(3, 6),
        make_uniform_traffic(19, Service("erlang", 360, 5), post_share=0.55),
        slo="p99 <= 1500 ms, at most 0.1 % errors",
    ),
)
_HAPROXY = (
    Setup(
        locate("haproxy-source-lms.cfg"),
        9160,
        "`balance source`, checks every 10 s, no redispatch",
        make_pool(6, 4),
        Traffic(29, _COURSES, clients=1200),
        slo="p99 <= 4 s, at most 1 % errors",
        has_log=True,
    ),
    Setup(
        locate("haproxy-two-sites.cfg"),
        9180,
        "weights, `maxconn`, `slowstart`, two backups",
        (*make_pool(2, 4, speed=1.2), *make_pool(3, 2), *(Server(workers=2, options="backup"),) * 2),
        make_uniform_traffic(26, Service("erlang", 430, 2), post_share=0.12),
        slo="p95 <= 2000 ms, at most 0.5 % errors",
    ),
    Setup(
        locate("haproxy-ingest.cfg"),
        9200,
        "`random`, TCP checks, `observe layer7`, mostly POSTs",
        make_pool(9, 1),
        make_uniform_traffic(36, Service("exponential", 140), post_share=0.7, clients=5000),
    ),
)
_CADDY = (
    Setup(
        locate("caddy-helpdesk-cookie.Caddyfile"),
        9220,
        "a sticky cookie, passive checks, no response timeout",
        make_pool(4, 3),
        Traffic(21, _HELPDESK, clients=250),
        has_log=True,
    ),
    Setup(
        locate("caddy-mixed-fleet.Caddyfile"),
        9240,
        "weights, three speeds, checks every 30 s",
        (*make_pool(2, 3, speed=1.4), *make_pool(2, 3), *make_pool(1, 3, speed=0.7)),
        make_uniform_traffic(23, Service("hyperexponential", 390, 1.6), post_share=0.35),
        slo="p95 <= 2500 ms, at most 2 % errors",
    ),
    Setup(
        locate("caddy-docs-latency.Caddyfile"),
        9260,
        "`random_choose`, ejection by latency, no retries",
        make_pool(7, 2),
        Traffic(34, _DOCS),
        slo="p99 <= 2000 ms, at most 0.5 % errors",
        has_log=True,
    ),
)
_TRAEFIK = (
    Setup(
        locate("traefik-breaker.yaml"),
        9280,
        "`p2c`, a circuit breaker, checks every 30 s",
        make_pool(6, 2),
        Traffic(27, _FEED),
        slo="p99 <= 2500 ms, at most 1 % errors",
        has_log=True,
    ),
    Setup(
        locate("traefik-partner-api.toml"),
        9300,
        "TOML, a rate limit, one retry, no checks",
        make_pool(3, 5),
        make_uniform_traffic(18, Service("exponential", 520), post_share=0.25, clients=80),
    ),
    Setup(
        locate("traefik-fast-checks.yml"),
        9320,
        "checks every 2 s, short timeouts, no retries, two speeds",
        (*make_pool(7, 1), *make_pool(3, 1, speed=0.8)),
        make_uniform_traffic(33, Service("erlang", 160, 6)),
        slo="p99 <= 800 ms, at most 2 % errors",
    ),
)
SETUPS = (*_NGINX, *_HAPROXY, *_CADDY, *_TRAEFIK)
