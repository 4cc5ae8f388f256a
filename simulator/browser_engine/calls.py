"""What a route's function gets and returns."""

from dataclasses import dataclass
from typing import NamedTuple, TypeVar

from simulator.browser_engine.laboratory import Laboratory
from simulator.routes.json_values import check_storable
from simulator.routes.request import Request
from simulator.stage.data import JsonObject

Declared = TypeVar("Declared", bound=Request)


@dataclass(frozen=True, slots=True)
class Call:
    """A request. `key` is the part of its path that the route has a placeholder for."""

    laboratory: Laboratory
    method: str
    key: str
    query: dict[str, str]
    body: JsonObject

    def read(self, declared: type[Declared]) -> Declared:
        """The validated query of a GET, or the body of another method. Raises Mistake, as a server does."""
        if self.method == "GET":
            return declared.read(self.query)
        check_storable(self.body)
        return declared.read(self.body)


class Download(NamedTuple):
    """A response that is sent as it is. Any other is sent as JSON."""

    media_type: str
    content: bytes
