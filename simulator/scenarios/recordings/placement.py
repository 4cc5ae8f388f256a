"""What the reader of a log asks a proxy configuration: the pool and route of each request. importers/proxies/log_routing.py answers."""

from collections.abc import Collection, Hashable, Mapping, Sequence
from typing import NamedTuple, Protocol

Rule = tuple[str, str, int]
"""The keyword, file and line of a routing rule that is not evaluated."""


class Trail(NamedTuple):
    """What some requests have in common. choice: from `number_choice`. server, backend: as logged for the last attempt, or empty."""

    choice: int
    server: str
    backend: str


class Placement(NamedTuple):
    """Where requests may have gone. positions: for each possible pool its route, or None if that is open or not wanted.

    may_answer: the proxy may have responded by itself. is_recognised: the logged server or backend is in the configuration.
    is_overruled: it is not of a pool that the routing rules allow.
    """

    positions: Mapping[str, int | None]
    may_answer: bool
    unevaluated: Sequence[Rule]
    is_recognised: bool
    is_overruled: bool


class Routing(Protocol):
    """The pools and routes of a whole configuration."""

    @property
    def log_fields(self) -> str:
        """What this proxy must log so that every row shows its pool."""

    def has_routes(self, pool: str) -> bool:
        """Whether any route passes requests to this pool."""

    def number_choice(self, host: str, target: str, method: str) -> int:
        """Equal for requests that the rules treat alike. Each argument is empty if the log lacks it."""

    def place(self, trails: Sequence[Trail], wanted: Collection[str]) -> list[Placement]:
        """One for each trail. A pool in `wanted` that has no route may have got any request."""

    def find_settings(self, pool: str, position: int | None) -> Hashable:
        """Equal for routes that are simulated alike."""
