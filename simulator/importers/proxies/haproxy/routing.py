"""The routes of an HAProxy configuration, and the one that a request takes."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import cache, lru_cache
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.haproxy.computed_names import Globs
from simulator.importers.proxies.haproxy.conditions import Acls, Requirement
from simulator.importers.proxies.haproxy.frontends import Frontend, Listener, Switch, Trace
from simulator.importers.proxies.haproxy.naming import classify, name_route
from simulator.importers.proxies.haproxy.rules import REQUEST_FIELDS, Passage, RequestRules, split_condition
from simulator.importers.proxies.haproxy.samples import Format, Samples, State
from simulator.importers.proxies.haproxy.syntax import PROXIES, Section
from simulator.importers.proxies.routing import Choice, Kind, Request, Route, Unevaluated
from simulator.importers.proxies.rule_table import CACHE_SIZE, Texts
from simulator.scenarios.mistake import Mistake

_ANY_REQUEST = Request("", "", "")
_UNKNOWN_STATE: State = dict.fromkeys(REQUEST_FIELDS)
_MAX_COMPARISONS = 500_000


class Way(NamedTuple):
    """A route with its frontend and its rule. required: the ACLs that its requests may have to meet.

    is_assumed: the rule computes a name that is not evaluated, and this pool only fits its fixed parts.
    """

    route: Route
    frontend: Section
    switch: Switch
    required: list[Requirement]
    is_assumed: bool


class Routing:
    """`pools`: the sections that have servers. `ways`: the routes of each pool, without those that no request can take.

    `serverless`: the other backends that a rule leads to. `rejecting`: those with servers that no request passes.
    """

    def __init__(self, sections: Sequence[Section], pools: Mapping[str, Section], samples: Samples) -> None:
        self._samples, self._comparisons = samples, 0
        self._backends = {section.name: section for section in sections if section.kind in ("backend", "listen")}
        proxies = [section for section in sections if section.kind in PROXIES]
        self._compare(sum(len(defaults.lines) + 1 for section in proxies for defaults in section.with_defaults()[:-1]))
        self._find_rules = cache(self._parse_rules)
        self._pools = {name for name in pools if not _is_disabled(pools[name]) and self._find_rules(name).run(_UNKNOWN_STATE)[0]}
        accepting = [section for section in sections if section.kind in ("frontend", "listen") and not _is_disabled(section)]
        self.ways: dict[str, list[Way]] = {}
        self._routes: dict[tuple[Frontend, int], dict[str, Route]] = {}
        self._frontends: list[Frontend] = []
        self._may_lack_servers: set[int] = set()
        self._answering: set[str] = set()
        for section in accepting:
            self._add_frontend(Frontend(section, samples))
        self.serverless = [name for name in self._backends if name in self._answering and name not in pools]
        self.rejecting = [name for name in pools if name in self._answering]
        self._frontends = [frontend for frontend in self._frontends if frontend.may_get_http] or self._frontends
        entrances = [(frontend, listener) for frontend in self._frontends for listener in frontend.listeners]
        self._varying = [(frontend, listener) for frontend, listener in entrances if frontend.reads_request]
        self._fixed = {each: each[0].trace(_ANY_REQUEST, each[1])[0] for each in entrances if not each[0].reads_request}
        self._decide_cached = lru_cache(CACHE_SIZE)(self._decide)
        self._unevaluated = sorted(self._find_unevaluated(), key=lambda rule: rule.line)

    def list_routes(self) -> list[Route]:
        """All of them, in the order of the file."""
        return sorted((way.route for ways in self.ways.values() for way in ways), key=lambda route: route.line)

    def list_unevaluated(self) -> list[Unevaluated]:
        """The rules that can leave a choice open."""
        return list(self._unevaluated)

    def choose_route(self, request: Request) -> Choice:
        """A request does not show its port, so it is followed from each listener."""
        choice, passed = self._decide_cached(tuple(frontend.trace(request, listener)[0] for frontend, listener in self._varying))
        if len(choice.routes) != 1:
            return choice
        backend, rules = self._backends[choice.routes[0].pool], self._find_rules(choice.routes[0].pool)
        if not rules.rules or backend.header.number == choice.routes[0].line:  # a listen section's rules are passed only once
            return choice
        return _pass_backend(choice, [rules.run(frontend.trace(request, listener)[1] or _UNKNOWN_STATE) for frontend, listener in passed])

    def _parse_rules(self, backend: str) -> RequestRules:
        lines = self._backends[backend].list_all_lines()
        lines = [line for line in lines if line.words[0] != "monitor-uri" and line.words[1:2] not in (["connection"], ["session"])]
        return RequestRules(lines, Acls(lines, self._samples), self._samples, REQUEST_FIELDS)

    def _compare(self, count: int) -> None:
        """Limits the work that grows with the product of two numbers."""
        self._comparisons += count
        if self._comparisons > _MAX_COMPARISONS:
            raise Mistake("file", N_("The configuration is too large."), status=413)

    def _add_frontend(self, frontend: Frontend) -> None:
        """One without any route, such as for statistics or redirects, is left out."""
        traces = [frontend.trace(_ANY_REQUEST, listener)[0] for listener in frontend.listeners]
        reached = sorted({number for trace in traces for number, _ in self._follow(trace) if number is not None})
        for number in reached:
            self._routes[frontend, number] = {way.route.pool: way.route for way in self._add_ways(frontend, frontend.switches[number])}
        if any(self._routes[frontend, number] for number in reached):
            self._frontends.append(frontend)

    def _add_ways(self, frontend: Frontend, switch: Switch) -> Iterator[Way]:
        written = split_condition(switch.line.words[2:])[1]
        alternatives = frontend.acls.list_required(written)
        name, kind = name_route(alternatives, written), classify(alternatives)
        if switch.is_default and frontend.is_tcp:
            name = frontend.section.name
        globs = frontend.computed_names.list_globs(switch.backend) if switch.computed else frozenset()
        is_open = frontend.is_name_open(switch)
        for pool, keys in (self._list_meant(switch.computed, globs) if switch.computed else {switch.backend: []}).items():
            if pool in self._pools:
                ways = self.ways.setdefault(pool, [])
                own_name, own_kind = _describe_keys(keys) if keys else (pool if switch.computed and not written else name, kind)
                route = Route(pool, len(ways), own_name, own_kind, "", switch.line.number)
                is_assumed = is_open and not keys and pool not in globs
                ways.append(Way(route, frontend.section, switch, [each for required in alternatives for each in required], is_assumed))
                yield ways[-1]
            elif pool in self._backends:
                self._may_lack_servers.add(switch.line.number)
                if switch.line is not frontend.section.header:  # a listen section for statistics is no pool
                    self._answering.add(pool)

    def _list_meant(self, name: Format, globs: Globs) -> dict[str, list[str]]:
        """The backends that a computed name may stand for, each with the keys of the map that lead to it."""
        sample, first, last = name.samples[0] if len(name.samples) == 1 else None, name.texts[0], name.texts[-1]
        if sample is None or sample.table is None:
            open_globs = [glob for glob in globs if "*" in glob]
            self._compare(len(globs) + len(self._backends) * max(len(open_globs), 1))
            return {each: [] for each in self._backends if each in globs or any(fnmatchcase(each, glob) for glob in open_globs)}
        self._compare(len(sample.table.entries))
        meant: dict[str, list[str]] = {first + value + last: [] for value in (*sample.default, "")}
        for key, value in sample.table.entries:
            meant.setdefault(first + value + last, []).append(key)
        return meant

    def _follow(self, trace: Trace) -> Iterator[tuple[int | None, Texts]]:
        """Each rule that may choose the backend, with its name if known, and None if no rule may.

        If a computed name is not that of a backend, HAProxy skips to the default.
        """
        if trace.matches is None:
            return
        switches, computed = trace.frontend.switches, dict(trace.names)
        numbers = [*trace.matches.possible, trace.matches.certain]
        falls_back = False
        for number in numbers:
            names = None if number is None else computed.get(number, (switches[number].backend,))
            is_missing = number in computed and not (names and names[0] in self._backends)
            falls_back |= is_missing
            if not (is_missing and names):
                yield number, names
        if falls_back:
            yield from ((number, (switches[number].backend,)) for number in trace.frontend.defaults)
            if not trace.frontend.has_default:
                yield None, None

    def _decide(self, varying: tuple[Trace, ...]) -> tuple[Choice, list[tuple[Frontend, Listener]]]:
        """Also returns the listeners from which the request reaches a pool.

        A listener that has no route for the request, or sends it to HTTPS, counts only if no other passes it on.
        """
        traces = self._fixed | dict(zip(self._varying, varying, strict=True))
        choices = [self._decide_trace(trace) for trace in traces.values()]
        passed = [entrance for entrance, choice in zip(traces, choices, strict=True) if choice.routes]
        routes = {route for choice in choices for route in choice.routes}
        causes = {cause for choice in choices for cause in choice.unevaluated}
        if len({choice[:2] for choice in choices if choice.routes or choice.may_answer}) > 1:
            causes.update(map(_name_listeners, self._frontends))
        may_answer = not routes or any(choice.may_answer for choice in choices)
        if len(routes) > 1:
            may_answer |= any(rule.may_answer for route in routes for rule in self._find_rules(route.pool).rules)
        return _build_choice(routes, may_answer, causes), passed

    def _decide_trace(self, trace: Trace) -> Choice:
        """Empty if this listener does not serve the request."""
        routes: set[Route] = set()
        causes = set(trace.passage.causes)
        may_answer, may_miss = trace.passage.may_answer, trace.passage.may_redirect_to_https
        computed = dict(trace.names)
        for number, names in self._follow(trace):
            if number is None:
                may_miss = True
                continue
            switch, known = trace.frontend.switches[number], self._routes.get((trace.frontend, number), {})
            routes.update(known.values() if names is None else [known[names[0]]] if names[0] in known else [])
            may_answer |= names[0] not in self._pools if names else switch.line.number in self._may_lack_servers
            if (trace.matches and number != trace.matches.certain) or computed.get(number, ()) is None:
                causes |= switch.causes
        return Choice(tuple(sorted(routes)), may_answer or (may_miss and bool(routes)), tuple(causes))

    def _find_unevaluated(self) -> set[Unevaluated]:
        sections = [*(frontend.rules for frontend in self._frontends), *map(self._find_rules, self.ways)]
        causes = {cause for rules in sections for rule in rules.rules if rule.effect != "change" for cause in rule.causes}
        causes.update(cause for frontend in self._frontends for switch in frontend.switches for cause in switch.causes)
        named = (switch for frontend in self._frontends for switch in frontend.switches if not switch.computed)
        causes.update(_name_rule(switch) for switch in named if switch.backend not in self._backends)
        if sum(len(frontend.listeners) for frontend in self._frontends) > 1:
            causes.update(map(_name_listeners, self._frontends))
        return causes


def _is_disabled(section: Section) -> bool:
    states = [line.words[0] for each in section.with_defaults() for line in each.lines if line.words in (["enabled"], ["disabled"])]
    return states[-1:] == ["disabled"]


def _name_rule(switch: Switch) -> Unevaluated:
    """One whose backend is in another file."""
    return Unevaluated(switch.line.words[0], "", switch.line.number)


def _name_listeners(frontend: Frontend) -> Unevaluated:
    return Unevaluated("bind", "", frontend.bind_line)


def _describe_keys(keys: list[str]) -> tuple[str, Kind]:
    """The name and the kind of the route for these keys of a map."""
    alternatives = [[Requirement("path" if key.startswith("/") else "hdr(host)", "beg", False, [], [key], 0)] for key in keys]
    return name_route(alternatives, []), classify(alternatives)


def _pass_backend(choice: Choice, results: list[tuple[State | None, Passage]]) -> Choice:
    """The choice after the rules of its only backend, which the request may reach from several listeners."""
    reaches_server = any(state for state, _ in results)
    may_answer = any(passage.may_answer or (passage.may_redirect_to_https and state) for state, passage in results)
    causes = {*choice.unevaluated, *(cause for _, passage in results for cause in passage.causes)}
    return _build_choice(choice.routes if reaches_server else (), choice.may_answer or bool(may_answer) or not reaches_server, causes)


def _build_choice(routes: Iterable[Route], may_answer: bool, causes: Iterable[Unevaluated]) -> Choice:
    choice = Choice(tuple(sorted(routes, key=lambda route: (route.line, route.pool))), may_answer)
    return choice if choice.is_decided else choice._replace(unevaluated=tuple(sorted(causes, key=lambda cause: cause.line)))
