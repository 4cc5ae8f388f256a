"""Routes the requests of a base by the rules of an edited configuration. The requests stay the same; only their classes are divided."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

import numpy as np

from simulator.importers.proxies.edits.moves import Move
from simulator.importers.proxies.edits.pairing import pair_routes
from simulator.importers.proxies.log_routing import drop_side_routes, read_endpoint
from simulator.importers.proxies.logged_traffic import select_rows
from simulator.importers.proxies.pool_routes import MAIN_WEIGHT, Groups
from simulator.importers.proxies.products import Configuration
from simulator.importers.proxies.route_settings import RouteReader
from simulator.importers.proxies.routing import Kind, Request, Route
from simulator.importers.proxies.setup import ProxySetup
from simulator.scenarios.proxy_origin import ProxyOrigin
from simulator.scenarios.recordings.kinds import RequestKind
from simulator.scenarios.recordings.recording import Recording
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.config.workload import CLASSES_AT_MOST, RequestClass

ALL = RequestClass.model_validate({})
"""Stands for the requests of a scenario without classes."""


class Routed(NamedTuple):
    """classes: their routes are indices into `groups`, in which the base's routes keep theirs. parents: the base's class of each.

    log: the base's, with other kinds if a class was divided. strayed: the requests that leave the pool, but are still in it here.
    """

    classes: list[RequestClass]
    parents: list[int]
    groups: Groups
    log: Recording | None
    strayed: tuple[str, ...]


class _Part(NamedTuple):
    """Requests of one class of the base that take one edited route. slices: their indices in `BaseRequests`, if they are logged."""

    parent: int
    position: int
    weight: float
    slices: tuple[int, ...] = ()


class BaseRequests:
    """The requests of one pool. setup: with its main route selected. A slice is the logged requests of one class and endpoint."""

    def __init__(self, setup: ProxySetup, origin: ProxyOrigin, config: Config, log: Recording | None) -> None:
        self._setup, self._config, self._log = setup, config, log
        self._classes = config.classes or [ALL]
        self._groups = [route.positions for route in origin.routes] or [self._list_alike()]
        self._has_groups = bool(origin.routes)
        self._divided: dict[tuple[tuple[int, ...], ...], Recording] = {}
        if log is not None:
            self._slice_log(log)

    def list_moves(self, configuration: Configuration, pools: Collection[str]) -> list[Move]:
        """The logged requests that the edited rules send to one of the other `pools`, and nowhere else."""
        slices: dict[tuple[int, str, int], list[int]] = defaultdict(list)
        for index, (parent, name, _count) in enumerate(self._slices if pools and self._log else ()):
            request, before = self._choices.get(name, (None, []))
            routes = drop_side_routes(configuration.choose_route(request).routes) if request and before else ()
            if len({route.pool for route in routes}) == 1 and routes[0].pool in pools:
                slices[parent, routes[0].pool, min(routes, key=lambda route: route.kind).position].append(index)
        moves = []
        for (parent, pool, position), indices in slices.items():
            names = tuple(self._slices[index][1] for index in indices)
            moves.append(Move(parent, self._classes[parent], pool, position, names, np.isin(self._slice_of, indices)))
        return moves

    def route(self, edited: ProxySetup, leaving: Sequence[Move]) -> Routed:
        """edited: the same pool in the other version. The classes and the log still have the requests that are `leaving`."""
        pairs, moved = pair_routes(self._setup, edited), {name for move in leaving for name in move.endpoints}
        strayed = [] if leaving else self._list_switched(edited)
        parts = list(self._divide_assumed(edited, pairs) if self._log is None else self._divide_logged(edited, pairs, strayed))
        parts = _merge_alike(edited, parts, len(self._classes))
        routes = self._list_routes(parts)
        is_divided = len(parts) > len(self._classes)
        classes = self._divide_classes(parts) if is_divided else self._classes
        classes = [
            each.model_copy(update={"route": routes.index((each.route, part.position))}) for each, part in zip(classes, parts, strict=True)
        ]
        has_groups = self._has_groups or routes != [(0, edited.selection.position)]
        return Routed(
            classes if is_divided or self._config.classes else [],
            [part.parent for part in parts],
            [[position] for _index, position in routes] if has_groups and edited.list_routes() else [],
            self._divide_log(parts) if is_divided else self._log,
            tuple(name for name in dict.fromkeys(strayed) if name not in moved),
        )

    def _list_alike(self) -> list[int]:
        """A scenario without routes has one for all. Without a log, all ordinary ones then have the same settings."""
        main = self._setup.selection.position or 0
        others = [route.position for route in self._setup.list_routes() if route.kind != Kind.SIDE and route.position != main]
        return [main, *others]

    def _slice_log(self, log: Recording) -> None:
        parents = np.zeros(log.rows, np.int64)
        for index, request_class in enumerate(self._classes):
            parents[select_rows(log, request_class, self._classes)] = index
        endpoints = np.zeros(log.rows, np.int64) if log.endpoint is None else log.endpoint.astype(np.int64) + 1
        width = len(log.endpoints) + 1
        keys, self._slice_of, counts = np.unique(parents * width + endpoints, return_inverse=True, return_counts=True)
        names = ["", *log.endpoints]
        self._slices = [(key // width, names[key % width], count) for key, count in zip(keys.tolist(), counts.tolist(), strict=True)]
        requests = {name: read_endpoint(name) for _parent, name, _count in self._slices}
        self._choices = {name: (request, _choose(self._setup, request)) for name, request in requests.items() if request.target}

    def _list_switched(self, edited: ProxySetup) -> list[str]:
        """The routes that now lead to another pool; or all, if none is left. Such a file is otherwise read as a snippet."""
        kept = {route.name for route in edited.list_routes()}
        elsewhere = {route.name for route in edited.configuration.list_routes()} - kept
        return [route.name or "/" for route in drop_side_routes(self._setup.list_routes()) if route.name in elsewhere or not kept]

    def _divide_assumed(self, edited: ProxySetup, pairs: Mapping[int, int]) -> Iterator[_Part]:
        """As without an edit, the first route of a class gets most of its requests. New routes take theirs from the main one."""
        general, known = edited.selection.position or 0, set(pairs.values())
        added = [route.position for route in edited.list_routes() if route.kind != Kind.SIDE and route.position not in known]
        for parent, request_class in enumerate(self._classes):
            first, *others = [pairs.get(position, general) for position in self._groups[request_class.route]]
            others += added if request_class.route == 0 else []
            yield _Part(parent, first, MAIN_WEIGHT * len(others) or 1)
            yield from (_Part(parent, position, 1) for position in others)

    def _divide_logged(self, edited: ProxySetup, pairs: Mapping[int, int], strayed: list[str]) -> Iterator[_Part]:
        """The log has no hosts or queries by now, so the rules decide only where they treat an endpoint differently than before."""
        general = edited.selection.position or 0
        paired = [pairs.get(self._groups[request_class.route][0], general) for request_class in self._classes]
        yield from (_Part(parent, position, 0) for parent, position in enumerate(paired))
        for index, (parent, name, count) in enumerate(self._slices):
            position = paired[parent]
            if name in self._choices:
                request, before = self._choices[name]
                after = _choose(edited, request)
                strayed += [name] if before and not after else []
                position = _follow_rules(before, after, position)
            yield _Part(parent, position, count, (index,))

    def _list_routes(self, parts: Sequence[_Part]) -> list[tuple[int, int]]:
        """Each as the base's route and the edited position. The largest part of a route keeps its index, and so its name in results."""
        routes = [(self._classes[part.parent].route, part.position) for part in sorted(parts, key=lambda part: -part.weight)]
        largest = dict(reversed(routes))
        return list(dict.fromkeys([*sorted(largest.items()), *routes]))

    def _divide_classes(self, parts: Sequence[_Part]) -> list[RequestClass]:
        if self._log is not None:
            return [self._classes[part.parent].model_copy(update={"kind": kind, "endpoint": None}) for kind, part in enumerate(parts)]
        totals: dict[int, float] = defaultdict(float)
        for part in parts:
            totals[part.parent] += part.weight
        shares = [self._classes[part.parent].share * part.weight / totals[part.parent] for part in parts]
        return [self._classes[part.parent].model_copy(update={"share": share}) for part, share in zip(parts, shares, strict=True)]

    def _divide_log(self, parts: Sequence[_Part]) -> Recording | None:
        """Each kind is one part. The latest is kept, because a recording keeps what was resampled from it."""
        key = tuple(part.slices for part in parts)
        if self._log is not None and key not in self._divided:
            numbers = np.zeros(len(self._slices), np.int64)
            for number, part in enumerate(parts):
                numbers[list(part.slices)] = number
            kinds = [RequestKind(None, self._classes[part.parent].method) for part in parts]
            self._divided = {key: replace(self._log, kind=numbers[self._slice_of], kinds=kinds)}
        return self._divided.get(key)


def _choose(setup: ProxySetup, request: Request) -> list[Route]:
    """The routes of the pool that a request may take, the most general first."""
    routes = [route for route in setup.configuration.choose_route(request).routes if route.pool == setup.upstream]
    return sorted(drop_side_routes(routes), key=lambda route: route.kind)


def _follow_rules(before: Sequence[Route], after: Sequence[Route], paired: int) -> int:
    """The position of a request whose possible routes were `before`. paired: that of the route which the log gave it."""
    old, new = {route.name for route in before}, {route.name for route in after}
    if old == new or not after:
        return paired
    added = [route.position for route in after if route.name not in old]
    positions = [route.position for route in after]
    return added[0] if added else paired if paired in positions else positions[0]


def _merge_alike(edited: ProxySetup, parts: Sequence[_Part], parents: int) -> list[_Part]:
    """One part for each class and kind of settings, by class and the largest first. Beyond the limit of classes, small ones are merged."""
    reader = RouteReader(edited.product, edited.selection.directives)
    settings = {position: repr(reader.read(edited.selection.get_route(position).directives)) for position in {p.position for p in parts}}
    alike: dict[tuple[int, str], list[_Part]] = {}
    for part in parts:
        alike.setdefault((part.parent, settings[part.position]), []).append(part)
    largest: dict[int, _Part] = {}
    further: list[_Part] = []
    for part in sorted(map(_add_up, alike.values()), key=lambda part: -part.weight):
        if part.parent not in largest:
            largest[part.parent] = part
        elif part.weight and parents + len(further) < CLASSES_AT_MOST:
            further.append(part)
        else:
            largest[part.parent] = _add_up([largest[part.parent], part])
    return sorted([*largest.values(), *further], key=lambda part: part.parent)


def _add_up(parts: Sequence[_Part]) -> _Part:
    slices = tuple(index for part in parts for index in part.slices)
    return parts[0]._replace(weight=sum(part.weight for part in parts), slices=slices)
