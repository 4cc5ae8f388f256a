"""Sorts the pools of a configuration into those that get requests, those that get none, and those that cannot be read."""

from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.products import SERVER_KEYS, Configuration
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import ADDRESS, write_name
from simulator.importers.proxies.role_checks import check_settings, find_role_checks
from simulator.importers.proxies.routing import Kind, Route
from simulator.importers.proxies.selection import Selection
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.pools import MAX_CAUSE, MAX_POOLS, Skipped

_SERVER_LINES = (*SERVER_KEYS, "to")


class Survey(NamedTuple):
    """used: those likely to get most traffic first. unread: why a pool in use cannot be read, by its name.

    serverless: why a pool with routes has no servers to test.
    """

    used: list[Selection]
    unused: list[str]
    unread: dict[str, Mistake]
    serverless: dict[str, str]

    def list_skipped(self) -> list[Skipped]:
        """As a scenario keeps them."""
        causes = {name: write_name(str(error), MAX_CAUSE) for name, error in self.unread.items()}
        unread = [Skipped(reason="unread", name=write_name(name), cause=cause) for name, cause in causes.items()]
        serverless = [Skipped(reason="no_servers", name=write_name(name), cause=cause) for name, cause in self.serverless.items()]
        return [*unread, *serverless, *(Skipped(reason="unused", name=write_name(name)) for name in self.unused)][:MAX_POOLS]


def survey_pools(configuration: Configuration) -> Survey:
    """A file without routes is a snippet, so all of its pools count as used. Raises Mistake unless one of them can be read."""
    routes: dict[str, list[Route]] = {}
    for route in configuration.list_routes():
        routes.setdefault(route.pool, []).append(route)
    serverless = configuration.list_serverless()
    names = [name for name in configuration.names() if name not in serverless]
    if not names:
        name, cause = next(iter(serverless.items()))
        raise Mistake("file", Phrase(N_("{name} is not tested. {cause}"), name=write_name(name), cause=Phrase(cause)))
    in_use = [name for name in names if name in routes] or names
    if len(in_use) > MAX_POOLS:
        sentence = N_(
            "The configuration has {count:,} pools in use; the limit is {most:,}. Choose one upstream, or use the file of one site."
        )
        raise Mistake("file", Phrase(sentence, count=len(in_use), most=MAX_POOLS), status=413)
    used, unread = [], {}
    for name in in_use:
        try:
            used.append(select(configuration, name))
        except Mistake as error:
            unread[name] = error
    if not used:
        raise unread[in_use[0]]
    used.sort(key=lambda selection: _rank(selection, routes.get(selection.name, [])))
    return Survey(used, [name for name in names if name not in routes] if in_use is not names else [], unread, serverless)


def select(configuration: Configuration, upstream: str, position: int | None = None) -> Selection:
    """What applies to a pool. position: that of one of its routes. Raises Mistake."""
    selection = configuration.select(upstream, position)
    selection.findings += list(find_role_checks(check_settings(selection), selection.addresses))
    may_differ = any(found.reason in ("host_name", "variable_address") for found in selection.findings)  # DNS decides
    if not may_differ and (repeated := len(selection.addresses) - len(set(selection.addresses))):
        reason = "one_address" if _mark_repeats(selection) else "repeated_address"
        selection.findings.append(finding(ADDRESS, reason, count=repeated))
    return selection


def _mark_repeats(selection: Selection) -> bool:
    """Whether it lists one server several times, as is done to get a retry."""
    places = [index for index, directive in enumerate(selection.directives) if directive.words[0] in _SERVER_LINES]
    if len(set(selection.addresses)) > 1 or len(places) != len(selection.addresses):
        return False
    for index in places[1:]:
        selection.directives[index] = selection.directives[index].model_copy(update={"is_repeat": True})
    return True


def _rank(selection: Selection, routes: list[Route]) -> tuple[bool, int, int, float]:
    """Lower for a pool that is likely to get more traffic. One whose servers are not known comes last."""
    is_unknown = any(found.reason == "pool_not_read" for found in selection.findings)
    kind = min((route.kind for route in routes), default=Kind.CATCH_ALL)
    return is_unknown, kind, -len(selection.addresses), -sum(route.share for route in routes)
