"""Turns a block of a Caddyfile into the rules that Caddy runs. Source: buildSubroute in caddyconfig/httpcaddyfile/httptype.go."""

from collections import ChainMap
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from simulator.importers.proxies.caddy import rewrites, vocabulary
from simulator.importers.proxies.caddy.matchers import Matcher, State, mark_unevaluated, read_definition, read_token
from simulator.importers.proxies.caddy.ordering import is_more_specific, sort_like_go
from simulator.importers.proxies.caddy.routes import find_matcher
from simulator.importers.proxies.caddy.syntax import Node
from simulator.importers.proxies.matching import RuleIndex
from simulator.importers.proxies.routing import Unevaluated

ANSWERS = ("redir", "respond", "abort", "error", "metrics", "file_server")
_NO_ROUTES = ("tls", "bind", "log", "handle_errors")
_WITHOUT_EFFECT = {name for name, reason in vocabulary.IN_SITE.items() if reason == "minor"} | {"map", "request_body", "intercept"}
_EVALUATED = (*ANSWERS, *vocabulary.CONTAINERS, *rewrites.NAMES, "invoke", "reverse_proxy")
_EXCLUSIVE = ("handle", "rewrite", "root")


class Step(NamedTuple):
    """A directive, with its arguments after the matcher. block: that of a `handle`, `handle_path` or `route`."""

    node: Node
    arguments: Sequence[str]
    block: "Block | None" = None

    @property
    def is_evaluated(self) -> bool:
        """Whether host, URI and method determine what it does."""
        name = self.node.name
        if name in rewrites.NAMES:
            results = rewrites.rewrite(name, self.arguments, State("", "/", "", "GET"))
            return name != "try_files" and all(None not in result and result.method for result in results)
        return name in _EVALUATED and not any(line.name == "pass_thru" for line in self.node.block or ())


class Rule(NamedTuple):
    """Of the rules of a block with the same group, only the first that matches runs."""

    matcher: Matcher
    group: str
    steps: list[Step]


class Block:
    """The rules of a block in the order in which they are tried. named: the matchers around it."""

    def __init__(self, node: Node, named: ChainMap[str, Matcher], ranks: Mapping[str, int]) -> None:
        lines = node.block or []
        self.named = named.new_child({line.name: read_definition(line) for line in lines if line.name.startswith("@")})
        rules = [self._read_rule(line, ranks) for line in lines if not line.name.startswith("@") and line.name not in _NO_ROUTES]
        if node.name != "route":
            rules = sort_like_go(rules, lambda first, second: _precedes(first, second, ranks))
        self.rules = [rule for rule in _consolidate(rules) if rule.steps]
        self.index = RuleIndex((rule.matcher.hosts, rule.matcher.prefixes) for rule in self.rules)

    def list_unevaluated(self) -> Iterator[Unevaluated]:
        """At any depth."""
        for rule in self.rules:
            yield from rule.matcher.unevaluated
            for step in rule.steps:
                yield from () if step.is_evaluated else mark_unevaluated(step.node)
                yield from step.block.list_unevaluated() if step.block else ()

    def _read_rule(self, node: Node, ranks: Mapping[str, int]) -> Rule:
        has_none = node.name in ("try_files", "import") or (node.name in ("rewrite", "root") and len(node.arguments) == 1)
        token = "" if has_none else find_matcher(node)
        block = Block(node, self.named, ranks) if node.name in vocabulary.CONTAINERS else None
        directive = "handle" if node.name == "handle_path" else node.name
        return Rule(read_token(token, node, self.named), directive, [Step(node, node.arguments[bool(token) :], block)])


def _precedes(first: Rule, second: Rule, ranks: Mapping[str, int]) -> bool:
    """Until they are consolidated, a rule's group is its directive. A plugin's directive without an `order` is taken to come first."""
    if first.group != second.group:
        return ranks.get(first.group, -1) < ranks.get(second.group, -1)
    is_subroute = first.group == "php_fastcgi" and not second.matcher.key  # which Caddy does not compare
    return not is_subroute and is_more_specific(first.matcher, second.matcher)


def _consolidate(rules: list[Rule]) -> list[Rule]:
    """Neighbours with the same matcher become one rule, so the second one runs even if the first has changed the request."""
    groups = {name for name in _EXCLUSIVE if sum(rule.group == name for rule in rules) > 1} | {"rewrite"}
    merged: list[Rule] = []
    for matcher, directive, steps in rules:
        group = directive if directive in groups else ""
        if not merged or (merged[-1].matcher.key, merged[-1].group) != (matcher.key, group):
            merged.append(Rule(matcher, group, []))
        merged[-1].steps.extend(() if directive in _WITHOUT_EFFECT else steps)
    return merged
