"""The requests of a setup: their work, method, path and client. Nothing here uses the simulator."""

import random
from dataclasses import dataclass
from functools import cached_property
from math import sqrt
from typing import NamedTuple

from tests.validation.setups import Request

ITEMS = 500
LEAST_WORK_S = 1e-6


class Service(NamedTuple):
    """A distribution of service times. shape: Erlang's stages, the hyperexponential's SCV, or the lognormal's sigma."""

    law: str
    mean_ms: float
    shape: float = 1

    def draw_s(self, rng: random.Random) -> float:
        return max(round(self._draw_factor(rng) * self.mean_ms / 1000, 6), LEAST_WORK_S)

    def describe(self) -> dict[str, str | float]:
        """As in a scenario, which has no lognormal distribution."""
        shape = {"exponential": {}, "erlang": {"stages": self.shape}, "hyperexponential": {"scv": self.shape}}[self.law]
        return {"law": self.law, "mean_ms": self.mean_ms, **shape}

    def _draw_factor(self, rng: random.Random) -> float:
        """With a mean of 1."""
        if self.law == "lognormal":
            return rng.lognormvariate(-(self.shape**2) / 2, self.shape)
        if self.law == "hyperexponential":  # each phase has half of the work
            short = (1 + sqrt((self.shape - 1) / (self.shape + 1))) / 2
            return rng.expovariate(2 * (short if rng.random() < short else 1 - short))
        return rng.gammavariate(self.shape, 1 / self.shape)


class Endpoint(NamedTuple):
    """share: of the requests. {} in the path stands for an id."""

    share: float
    method: str
    path: str
    service: Service


@dataclass(frozen=True)
class Traffic:
    """Poisson arrivals from equally active clients."""

    rate_per_s: float
    endpoints: tuple[Endpoint, ...]
    clients: int = 2000

    @cached_property
    def addresses(self) -> list[str]:
        """All over 127.0.0.0/8, because NGINX's `ip_hash` ignores the last byte. They are the same in every run."""
        rng = random.Random(0)
        return [f"127.{rng.randrange(1, 255)}.{rng.randrange(256)}.{rng.randrange(1, 255)}" for _ in range(self.clients)]

    @property
    def mean_work_s(self) -> float:
        return sum(endpoint.share * endpoint.service.mean_ms for endpoint in self.endpoints) / 1000

    @property
    def post_share(self) -> float:
        return sum(endpoint.share for endpoint in self.endpoints if endpoint.method == "POST")

    def draw_request(self, rng: random.Random, at_s: float) -> Request:
        (endpoint,) = rng.choices(self.endpoints, [endpoint.share for endpoint in self.endpoints])
        path = endpoint.path.format(rng.randrange(ITEMS))
        return Request(at_s, endpoint.service.draw_s(rng), path, rng.choice(self.addresses), endpoint.method)


def make_uniform_traffic(rate_per_s: float, service: Service, post_share: float = 0.0, clients: int = 2000) -> Traffic:
    """What a scenario can describe: all requests have the same distribution."""
    endpoints = (Endpoint(1 - post_share, "GET", "/items/{}", service), Endpoint(post_share, "POST", "/items", service))
    return Traffic(rate_per_s, endpoints, clients)
