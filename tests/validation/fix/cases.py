"""The twelve setups. They were written without a look at the search, and before it ran on any of them. Do not change them."""

import zlib
from dataclasses import dataclass
from pathlib import Path

from tests.validation.fix.traffic import Endpoint, Service, Traffic, make_uniform_traffic
from tests.validation.setups import Server

FOLDER = Path(__file__).parent
FAULT_S = 30


@dataclass(frozen=True)
class Setup:
    """file: its name begins with the proxy's. port: where that file listens; its servers have the following ports, in their order.

    slo: as for --objective. has_log: whether the product gets an access log and the number of workers instead of a scenario.
    """

    file: Path
    port: int
    summary: str
    servers: tuple[Server, ...]
    traffic: Traffic
    slo: str | None = None
    has_log: bool = False

    @property
    def name(self) -> str:
        return f"fix-{self.file.stem}"

    @property
    def proxy(self) -> str:
        return self.file.name.partition("-")[0]

    @property
    def log_file(self) -> Path:
        return self.file.parent.with_name("logs") / f"{self.file.stem}.log.xz"

    @property
    def load(self) -> float:
        """As a share of the capacity without backup servers."""
        capacity = sum(server.speed * server.workers for server in self.servers if server.options != "backup")
        return self.traffic.rate_per_s * self.traffic.mean_work_s / capacity

    def take_fingerprint(self) -> str:
        """Changes with anything that the product or the rig gets."""
        log = self.log_file.read_bytes() if self.has_log else b""
        facts = repr((self.port, self.servers, self.traffic, self.slo, FAULT_S))
        return f"{zlib.crc32(self.file.read_bytes() + log + facts.encode()):08x}"


def _file(name: str) -> Path:
    return FOLDER / "configs" / name


def _pool(count: int, workers: int, speed: float = 1.0) -> tuple[Server, ...]:
    return (Server(speed, workers),) * count


def _endpoint(share: float, request: str, mean_ms: float, sigma: float) -> Endpoint:
    method, path = request.split()
    return Endpoint(share, method, path, Service("lognormal", mean_ms, sigma))


_SHOP = (
    _endpoint(0.55, "GET /products/{}", 170, 0.5),
    _endpoint(0.35, "GET /search", 300, 0.6),
    _endpoint(0.1, "POST /basket", 320, 0.4),
)
_PORTAL = (
    _endpoint(0.7, "GET /pages/{}", 130, 0.6),
    _endpoint(0.22, "GET /inbox", 240, 0.5),
    _endpoint(0.08, "POST /messages", 300, 0.5),
)
_REPORTS = (_endpoint(0.97, "GET /accounts/{}", 165, 0.5), _endpoint(0.03, "GET /export", 1200, 0.25))
_API = (_endpoint(0.8, "GET /v1/orders/{}", 290, 0.7), _endpoint(0.2, "POST /v1/orders", 450, 0.4))
_NEWS = (_endpoint(0.95, "GET /articles/{}", 145, 0.8), _endpoint(0.05, "POST /comments", 220, 0.4))
_WIKI = (_endpoint(1, "GET /wiki/{}", 140, 0.7),)

_NGINX = (
    Setup(_file("nginx-defaults.conf"), 9100, "defaults only", _pool(4, 3), Traffic(28, _SHOP), has_log=True),
    Setup(
        _file("nginx-weights.conf"),
        9120,
        "weights, a backup, long timeouts",
        (*_pool(2, 4), *_pool(3, 2), Server(workers=2, options="backup")),
        make_uniform_traffic(30, Service("erlang", 300, 3)),
        slo="p99 <= 2000 ms, at most 1 % errors",
    ),
    Setup(_file("nginx-ip-hash.conf"), 9140, "`ip_hash`, eager retries and ejection", _pool(6, 2), Traffic(34, _PORTAL), has_log=True),
)
_HAPROXY = (
    Setup(
        _file("haproxy-packaged.conf"),
        9160,
        "the package's defaults, a slow endpoint",
        _pool(5, 2),
        Traffic(30, _REPORTS),
        slo="p99 <= 2500 ms, at most 0.5 % errors",
        has_log=True,
    ),
    Setup(
        _file("haproxy-cookie.cfg"),
        9180,
        "a sticky cookie, slow HTTP checks",
        _pool(8, 2),
        make_uniform_traffic(22, Service("exponential", 350), post_share=0.15, clients=400),
    ),
    Setup(
        _file("haproxy-tuned.cfg"),
        9200,
        "`leastconn`, `maxconn`, retries, a backup",
        (*_pool(3, 4), Server(workers=4, options="backup")),
        Traffic(25, _API),
        has_log=True,
    ),
)
_CADDY = (
    Setup(_file("caddy-one-line.Caddyfile"), 9220, "defaults only", _pool(3, 4), make_uniform_traffic(20, Service("exponential", 250))),
    Setup(
        _file("caddy-checks.Caddyfile"),
        9240,
        "round robin, checks every 10 s",
        _pool(6, 2),
        Traffic(38, _NEWS),
        slo="p95 <= 800 ms, at most 1 % errors",
        has_log=True,
    ),
    Setup(
        _file("caddy-tuned.Caddyfile"),
        9260,
        "`least_conn`, eager retries and ejection",
        _pool(10, 1),
        make_uniform_traffic(35, Service("erlang", 200, 4), post_share=0.05),
        slo="p99 <= 1500 ms, at most 1 % errors",
    ),
)
_TRAEFIK = (
    Setup(_file("traefik-minimal.yml"), 9280, "defaults only", _pool(4, 2), Traffic(32, _WIKI), has_log=True),
    Setup(
        _file("traefik-weights.toml"),
        9300,
        "TOML, weights, checks every 10 s",
        (*_pool(3, 2, speed=1.5), *_pool(4, 2)),
        make_uniform_traffic(30, Service("hyperexponential", 280, 2)),
    ),
    Setup(
        _file("traefik-sticky.yml"),
        9320,
        "a sticky cookie, retries, `inFlightReq`",
        _pool(5, 3),
        make_uniform_traffic(18, Service("erlang", 400, 2), post_share=0.2, clients=300),
        slo="p99 <= 3 s",
    ),
)
SETUPS = {setup.name: setup for setup in (*_NGINX, *_HAPROXY, *_CADDY, *_TRAEFIK)}
