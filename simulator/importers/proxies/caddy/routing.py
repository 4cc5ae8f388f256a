"""Follows a request through a Caddyfile's rules, along every way that is possible."""

import re
from bisect import bisect_left
from collections import ChainMap
from collections.abc import Iterator, Mapping, Sequence

from simulator.importers.proxies.caddy import rewrites
from simulator.importers.proxies.caddy.matchers import State, mark_unevaluated
from simulator.importers.proxies.caddy.ordering import rank_directives
from simulator.importers.proxies.caddy.routes import list_routes
from simulator.importers.proxies.caddy.rules import ANSWERS, Block, Rule, Step
from simulator.importers.proxies.caddy.sites import Sites
from simulator.importers.proxies.caddy.syntax import Node
from simulator.importers.proxies.matching import split_host
from simulator.importers.proxies.routing import Choice, Request, Route, Unevaluated

_MAX_STATES, _MAX_DEPTH = 50, 80
"""Beyond so many versions of a request, its URI counts as unknown. Beyond so many nested blocks, every route is possible."""
_NEVER_FAIL = ("redir", "respond", "abort", "metrics")


class Router:
    """blocks: the sites and the named routes. options: the global ones. routes: by the identity of their handler's line."""

    def __init__(self, blocks: Sequence[Node], options: Sequence[Node], routes: Mapping[int, Route]) -> None:
        ranks = rank_directives(options)
        sites = [node for node in blocks if not node.name.startswith("&(")]
        self.routes = routes
        self._sites = Sites(sites, options)
        self._blocks = {id(site): Block(site, ChainMap(), ranks) for site in sites}
        self.named = {node.name[2:-1]: Block(node, ChainMap(), ranks) for node in blocks if node.name.startswith("&(")}
        self._on_errors = {
            id(site): [(node, Block(node, self._blocks[id(site)].named, ranks)) for node in site.block or () if _proxies_errors(node)]
            for site in sites
        }

    def choose_route(self, request: Request) -> Choice:
        """Caddy responds by itself if no site or no handler takes the request."""
        path, _, query = request.target.partition("?")
        state = State(split_host(request.host)[0], path or None, query if path else None, request.method)
        sites = self._sites.find(request.host, state)
        search = _Search(self)
        for site in sites:
            search.run_site(self._blocks[id(site)], self._on_errors[id(site)], state)
        if request.host and len(sites) > 1:
            search.note(*map(_mark_site, sites))
        choice = Choice(tuple(search.routes), search.may_answer or not sites)
        return choice if choice.is_decided else choice._replace(unevaluated=tuple(search.unevaluated))

    def list_unevaluated(self) -> Iterator[Unevaluated]:
        """With repetitions."""
        for block in (*self._blocks.values(), *self.named.values()):
            yield from block.list_unevaluated()
        for node, _ in (pair for pairs in self._on_errors.values() for pair in pairs):
            yield from mark_unevaluated(node)
        if len(self._blocks) > 1:
            yield from map(_mark_site, self._sites.variable)


def _proxies_errors(node: Node) -> bool:
    return node.name == "handle_errors" and (any(list_routes(node)) or "invoke" in node.whole_text)


def _mark_site(site: Node) -> Unevaluated:
    """Its scheme, its port or a variable in its address."""
    return Unevaluated("site", *site.place)


class _Search:
    """The possibilities of one request. Each way of running a block returns the versions of the request that pass through it."""

    def __init__(self, router: Router) -> None:
        self.routes: dict[Route, None] = {}
        self.unevaluated: dict[Unevaluated, None] = {}
        self.may_answer = self._may_fail = False
        self._router = router
        self._states: set[State] = set()
        self._passed: dict[tuple[Block, State], list[State]] = {}

    def note(self, *rules: Unevaluated) -> None:
        self.unevaluated.update(dict.fromkeys(rules))

    def run_site(self, block: Block, on_errors: Sequence[tuple[Node, Block]], state: State) -> None:
        self._may_fail = False
        self._states.clear()
        if self._run_block(block, state, 0):
            self.may_answer = True
        for node, error_block in on_errors if self._may_fail else ():
            self.note(*mark_unevaluated(node))
            self._run_block(error_block, state, 0)

    def _run_block(self, block: Block, state: State, depth: int) -> list[State]:
        if (block, state) not in self._passed:
            self._passed[block, state] = []  # a named route may invoke itself
            self._passed[block, state] = list(dict.fromkeys(self._run_rules(block, state, depth)))
        return self._passed[block, state]

    def _run_rules(self, block: Block, first: State, depth: int) -> Iterator[State]:
        pending = [(0, first, frozenset[str]())]
        seen: set[tuple[int, State, frozenset[str]]] = set()
        candidates: dict[State, Sequence[int]] = {}
        while pending:
            start, state, groups = pending.pop()
            positions = candidates[state] = candidates.get(state) or block.index.find(state.host, state.clean_path)
            for index in range(bisect_left(positions, start), len(positions)):
                position, rule = positions[index], block.rules[positions[index]]
                if (position, state, groups) in seen:
                    break
                seen.add((position, state, groups))
                truth = rule.group not in groups and rule.matcher.test(state)
                if truth is not False:
                    pending += [(position + 1, after, groups | {rule.group} - {""}) for after in self._run_steps(rule, state, depth)]
                if truth:
                    break
                if truth is None:
                    self.note(*rule.matcher.unevaluated)
            else:
                yield state

    def _run_steps(self, rule: Rule, state: State, depth: int) -> list[State]:
        states = [state]
        for step in rule.steps:
            states = list(dict.fromkeys(after for before in states for after in self._run_step(step, before, depth)))
        return states

    def _run_step(self, step: Step, state: State, depth: int) -> list[State]:
        name = step.node.name
        if name == "reverse_proxy":
            self.routes[self._router.routes[id(step.node)]] = None
            return []
        if name == "php_fastcgi":
            return self._run_php(step, state)
        if name in rewrites.NAMES:
            return self._rewrite(step.node, name, step.arguments, state)
        block = self._router.named.get("".join(step.arguments)) if name == "invoke" else step.block
        if block and depth < _MAX_DEPTH:
            prefix = re.sub(r"/?\*$", "", "".join(step.node.arguments)) if name == "handle_path" else ""
            inner = self._rewrite(step.node, "uri", ["strip_prefix", prefix], state)[0] if prefix else state
            return self._run_block(block, inner, depth + 1)
        if block:
            self.routes.update(dict.fromkeys(self._router.routes.values()))
        self.may_answer = True
        self._may_fail |= name not in _NEVER_FAIL
        if name in ANSWERS and step.is_evaluated:
            return []
        self.note(*mark_unevaluated(step.node))
        return [state]

    def _rewrite(self, node: Node, name: str, arguments: Sequence[str], state: State) -> list[State]:
        results = [self._limit(result) for result in rewrites.rewrite(name, arguments, state)]
        if name == "try_files" and any(file.startswith("=") for file in arguments):
            self.may_answer = self._may_fail = True
        if len(results) > 1 or None in results[0] or (state.method and not results[0].method):
            self.note(*mark_unevaluated(node))
        return results

    def _limit(self, state: State) -> State:
        if len(self._states) < _MAX_STATES:
            self._states.add(state)
        return state if state in self._states else State(state.host, None, None, "")

    def _run_php(self, step: Step, state: State) -> list[State]:
        """A script is passed on. Any other path goes to the index script, unless it is a file or a folder."""
        options = {line.name: line.arguments for line in step.node.block or ()}
        is_script = state.clean_path is not None and state.clean_path.lower().endswith(tuple(options.get("split", [".php"])))
        has_index = options.get("index") != ["off"]
        if is_script or has_index or state.path is None:
            self.routes[self._router.routes[id(step.node)]] = None
        if is_script and "try_files" not in options:
            return []
        if not has_index:
            return [state]
        self.may_answer = self._may_fail = True
        self.note(*mark_unevaluated(step.node))
        return [state._replace(path=None)] if "try_files" in options else [state]
