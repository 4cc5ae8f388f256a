"""Turns the host and path rules of Traefik, an Ingress or an HTTPRoute into routes."""

from collections.abc import Sequence
from typing import NamedTuple

from simulator.importers.compose.composition import NO_POLICY, Policy, Route

MAX_PATH_LENGTH = 80


class Rule(NamedTuple):
    """Requests for `host` and `path` go to `target`. Rules that match the same requests share them by weight."""

    host: str
    path: str
    target: str
    weight: float = 1.0
    policy: Policy = NO_POLICY

    @property
    def location(self) -> tuple[str, str]:
        """The host and path, spelled alike for rules that match the same requests."""
        return self.host.lower(), self.path or "/"


def routes_of(rules: Sequence[Rule]) -> tuple[Route, ...]:
    """The distinct routes. A path starts with its host only if the host decides between targets, weights or policies."""
    targets: dict[str, dict[str, set[tuple[str, float, Policy]]]] = {}  # by path and host
    for rule in rules:
        targets.setdefault(rule.path or "/", {}).setdefault(rule.host.lower(), set()).add((rule.target, rule.weight, rule.policy))
    by_host = any(len({frozenset(names) for names in hosts.values()}) > 1 for hosts in targets.values())
    routes: dict[tuple[str, str], Route] = {}
    for rule in rules:
        path = f"{rule.host.lower() if by_host else ''}{rule.path or '/'}" if by_host or targets.keys() != {"/"} else ""
        path = "".join(filter(str.isprintable, path[-MAX_PATH_LENGTH:])).strip()
        routes.setdefault((path, rule.target), Route(rule.target, path, rule.weight, rule.policy))
    return tuple(routes.values())
