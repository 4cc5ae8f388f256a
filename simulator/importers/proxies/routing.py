"""A configuration as pools and routes, and the route that the proxy chooses for a request. Each product's routing.py has its rules."""

from enum import IntEnum
from typing import NamedTuple, Protocol

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

MAX_ROUTES = 20_000


class Kind(IntEnum):
    """How much of a site's traffic a route usually carries, most first. It matters only where there is no log.

    SIDE gets no ordinary requests: only health checks, metrics, WebSockets, internal requests, or those that failed elsewhere.
    """

    CATCH_ALL = 0
    PREFIX = 1
    SPECIFIC = 2
    SIDE = 3


class Request(NamedTuple):
    """target: the path with its query, as the client sent it. host, method: empty if they are not known."""

    host: str
    target: str
    method: str = "GET"


class Route(NamedTuple):
    """A rule that passes requests to a pool. A rule with several pools is one Route for each, with its `share` of the requests.

    position: among the routes of its pool. name: in the user's words, such as "/api/", after the host if the file has several sites.
    file: the label of an included file, or empty.
    """

    pool: str
    position: int
    name: str
    kind: Kind
    file: str
    line: int
    share: float = 1.0


class Unevaluated(NamedTuple):
    """A rule that can decide the route, but by something other than host, path and method. directive: its keyword."""

    directive: str
    file: str
    line: int


class Choice(NamedTuple):
    """Where a request may go. It is decided if there is one possibility: a route, or else the proxy's own response.

    may_answer: the proxy may respond by itself, as with a static file or a redirect. unevaluated: the rules that leave it open.
    """

    routes: tuple[Route, ...] = ()
    may_answer: bool = False
    unevaluated: tuple[Unevaluated, ...] = ()

    @property
    def is_decided(self) -> bool:
        """Whether there is only one possibility."""
        return len(self.routes) + self.may_answer == 1


class Router(Protocol):
    """The routes of a parsed configuration."""

    def list_routes(self) -> list[Route]:
        """All of them, in the order of the files."""

    def choose_route(self, request: Request) -> Choice:
        """As the proxy would. What the request or the file leaves open gives several possibilities, never a guess."""

    def list_unevaluated(self) -> list[Unevaluated]:
        """The rules that can leave a choice open."""


def check_route_count(count: int) -> None:
    """Raise Mistake (413) for more routes than are read."""
    if count > MAX_ROUTES:
        sentence = N_("The configuration has more than {most:,} routes. Use the file of one site.")
        raise Mistake("file", Phrase(sentence, most=MAX_ROUTES), status=413)
