"""What a setup consists of."""

import zlib
from dataclasses import dataclass
from pathlib import Path

from tests.validation.fix.traffic import Endpoint, Service, Traffic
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


def locate(name: str) -> Path:
    return FOLDER / "configs" / name


def make_pool(count: int, workers: int, speed: float = 1.0) -> tuple[Server, ...]:
    return (Server(speed, workers),) * count


def make_endpoint(share: float, request: str, mean_ms: float, sigma: float) -> Endpoint:
    method, path = request.split()
    return Endpoint(share, method, path, Service("lognormal", mean_ms, sigma))
