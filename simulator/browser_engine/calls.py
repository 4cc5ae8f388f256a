"""What a route's function gets and returns."""

from dataclasses import dataclass
from typing import NamedTuple, TypeVar

from pydantic import BaseModel

from simulator.browser_engine.laboratory import Laboratory
from simulator.scenarios.checked import checked, loaded
from simulator.stage.data import JsonObject

Shape = TypeVar("Shape", bound=BaseModel)


@dataclass(frozen=True, slots=True)
class Call:
    """A request. `key` is the part of its path that the route has `*` for."""

    laboratory: Laboratory
    key: str
    query: dict[str, str]
    body: JsonObject

    def checked(self, shape: type[Shape]) -> Shape:
        """The body. Raises Mistake if it has another shape."""
        return checked(shape, loaded(self.body))


class Download(NamedTuple):
    """A response that is sent as it is. Any other is sent as JSON."""

    media_type: str
    content: bytes
