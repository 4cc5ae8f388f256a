"""A configuration that was parsed from joined files, with the places that its user knows."""

from functools import cached_property
from typing import TypeVar

from simulator.importers.proxies.joined_files import Places, relocate_errors
from simulator.importers.proxies.products import Configuration
from simulator.importers.proxies.routing import Choice, Request, Route, Unevaluated
from simulator.importers.proxies.selection import Selection

_Rule = TypeVar("_Rule", Route, Unevaluated)


class LocatedConfiguration:
    """The lines of a Selection stay those of the joined text, because that is what a patch edits."""

    def __init__(self, joined: Configuration, places: Places) -> None:
        self._joined, self._places = joined, places

    def names(self) -> list[str]:
        """Its upstreams."""
        return self._joined.names()

    def list_serverless(self) -> dict[str, str]:
        """The pools with routes that lead to no servers, each with the cause."""
        return self._joined.list_serverless()

    def select(self, name: str, position: int | None = None) -> Selection:
        """What applies to one upstream. Raises Mistake."""
        with relocate_errors(self._places.locate_line):
            selection = self._joined.select(name, position)
        if not selection.places.parts:  # Envoy's also has the files that the joined ones name
            selection.places = self._places
        return selection

    def list_routes(self) -> list[Route]:
        """All of them, in the order of the files."""
        return self._routes

    def choose_route(self, request: Request) -> Choice:
        """As the proxy would."""
        choice = self._joined.choose_route(request)
        return Choice(tuple(map(self._locate, choice.routes)), choice.may_answer, tuple(map(self._locate, choice.unevaluated)))

    def list_unevaluated(self) -> list[Unevaluated]:
        """The rules that can leave a choice open."""
        return [self._locate(rule) for rule in self._joined.list_unevaluated()]

    @cached_property
    def _routes(self) -> list[Route]:
        return [self._locate(route) for route in self._joined.list_routes()]

    def _locate(self, rule: _Rule) -> _Rule:
        file, line = self._places.locate(rule.file, rule.line)
        return rule._replace(file=file, line=line)
