"""Describes a real system and its what-if cases. The rig and the prediction read the same changes."""

import hashlib
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, TypeVar

if TYPE_CHECKING:
    from tests.validation.services.rig.stack import Stack

BASELINE = "baseline"
CLIENT_TIMEOUT_S = 10


@dataclass(frozen=True)
class Instances:
    service: str
    count: int


@dataclass(frozen=True)
class Workers:
    """The requests that each instance serves at a time."""

    service: str
    count: int


@dataclass(frozen=True)
class Pool:
    """The connections of each instance of the caller."""

    caller: str
    callee: str
    size: int


@dataclass(frozen=True)
class Retries:
    caller: str
    callee: str
    timeout_s: float
    attempts: int
    budget: int = 0


@dataclass(frozen=True)
class Slower:
    """Multiplies a component's work, for the whole run or for a period of it."""

    component: str
    factor: float
    from_s: int = 0
    until_s: int | None = None


@dataclass(frozen=True)
class Kill:
    """Kills one instance at the end of the warm-up."""

    component: str


@dataclass(frozen=True)
class Flush:
    """Empties a cache periodically, from the end of the warm-up."""

    cache: str
    every_s: int


Change = Instances | Workers | Pool | Retries | Slower | Kill | Flush
Kind = TypeVar("Kind", bound=Change)


@dataclass(frozen=True)
class Case:
    name: str
    title: str
    changes: tuple[Change, ...] = ()
    load: float = 1
    seconds: int = 60
    runs: int = 3
    endpoint: str | None = None  # whose figures count; by default the system's first
    client_timeout_s: float = CLIENT_TIMEOUT_S
    overloaded: bool = False

    def of_kind(self, kind: type[Kind]) -> list[Kind]:
        return [change for change in self.changes if isinstance(change, kind)]

    @property
    def slowdown_end_s(self) -> int | None:
        return max((slower.until_s for slower in self.of_kind(Slower) if slower.until_s), default=None)

    @property
    def is_steady(self) -> bool:
        """Otherwise the figures depend on the length of the run."""
        return not self.overloaded and self.slowdown_end_s is None


@dataclass(frozen=True)
class Bottleneck:
    """A component, or the connection pool of `caller` for it."""

    component: str
    confirmed_by: str  # the case that relieves it
    caller: str | None = None


@dataclass(frozen=True)
class System:
    name: str
    description: str
    start: Callable[["Stack"], None]
    rate_per_s: float
    mix: tuple[str, ...]  # endpoints, repeated in proportion to their shares
    slo_ms: int
    setup: tuple[Instances | Workers | Pool, ...]  # as traced
    bottleneck: Bottleneck
    cases: tuple[Case, ...]
    core_share: float  # roughly, of the core that runs share, at the traced load
    warm_up_s: int = 5
    keys: int = 300
    skew: float = 0.8
    runtime: str = "python"
    needs_own_core: bool = False  # no other run may use the last core meanwhile
    shares_last_core: bool = False
    held_out: bool = False

    def case(self, name: str) -> Case:
        return next(case for case in self.cases if case.name == name)

    def endpoint(self, case: Case) -> str:
        return case.endpoint or self.mix[0]

    def length_s(self, case: Case) -> int:
        return self.warm_up_s + case.seconds

    def key_weights(self) -> list[float]:
        return [rank**-self.skew for rank in range(1, self.keys + 1)]

    def instances(self, service: str) -> int:
        """As traced."""
        return next((item.count for item in self.setup if isinstance(item, Instances) and item.service == service), 1)

    def pool_size(self, caller: str, callee: str) -> int:
        """As traced."""
        return next(item.size for item in self.setup if isinstance(item, Pool) and (item.caller, item.callee) == (caller, callee))

    def fingerprint(self, case: Case) -> str:
        """Changes when a stored run of the case no longer measures what is defined."""
        traffic = (self.rate_per_s, self.mix, self.warm_up_s, self.keys, self.skew)
        return hashlib.sha256(repr((traffic, self.setup, replace(case, title="", runs=0))).encode()).hexdigest()[:12]
