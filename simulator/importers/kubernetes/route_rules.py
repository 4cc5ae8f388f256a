"""The form that the rules of all kinds of route share, and which of them get requests."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from simulator.importers.compose.composition import NO_POLICY, Policy
from simulator.importers.diagram.common import Json
from simulator.importers.kubernetes.manifests import Manifest
from simulator.importers.kubernetes.quantities import count, quantity
from simulator.importers.report.fields import mark, mark_whole, remark, take
from simulator.importers.yaml_files.expansion import Budget

MAX_RETRIES, _MAX_WEIGHT = 99, 1e6
_MAX_PATH_LENGTH = 200
_CATCH_ALL = ("", "/")


class Match(NamedTuple):
    """condition: the path of a field that narrows the match further, such as "matches.headers".

    is_optional: ordinary requests do not meet the condition, as with a header. Otherwise they may, as with a method.
    gateways: if not empty, the match applies only there. "mesh" stands for calls between services.
    """

    path: str = ""
    is_prefix: bool = True
    condition: str = ""
    is_optional: bool = False
    gateways: tuple[str, ...] = ()


class Backend(NamedTuple):
    """A Service, by its host name. `node` is where the file names it."""

    host: str
    weight: float
    node: Json
    subset: str = ""


@dataclass(frozen=True, eq=False)
class RouteRule:
    """`node` is the rule in its manifest. is_ordered: the first matching rule applies, and not the most specific one."""

    manifest: Manifest
    node: Json
    hosts: tuple[str, ...]
    matches: Sequence[Match]
    backends: Sequence[Backend]
    policy: Policy = NO_POLICY
    is_ordered: bool = False


class Routes(NamedTuple):
    """An object's rules, the names of the gateways that they apply at, and the hosts of the Services whose callers they apply to."""

    rules: list[RouteRule]
    gateways: Sequence[str]
    services: Sequence[str] = ()


class Outcomes:
    """Reports the matches that get no requests. A rule may apply in several places, so its fields are ignored only if none uses it."""

    def __init__(self) -> None:
        self._budget = Budget()
        self._used: set[RouteRule] = set()
        self._unused: dict[RouteRule, dict[tuple[str, str], None]] = {}

    def of_gateway(self, rules: Sequence[RouteRule], gateway: str) -> list[tuple[RouteRule, str, str]]:
        """One rule for each host and path, with these. An exact path is labelled if the same one is also a prefix."""
        chosen: dict[tuple[str, str, bool], tuple[int, RouteRule, str]] = {}
        prefixes: dict[str | Manifest | None, dict[str, RouteRule]] = {}  # by host, by object and of all
        hosts = _hosts(rules)
        for position, (rule, match) in sorted(enumerate(self._applicable(rules, gateway)), key=lambda item: bool(item[1][1].condition)):
            host, path = hosts[rule.manifest], match.path[:_MAX_PATH_LENGTH] or "/"
            rivals = [chosen[host, path, match.is_prefix][1]] if (host, path, match.is_prefix) in chosen else []
            for own in (prefixes.get(scope, {}) for scope in _scopes(rule, match, host)):
                rivals += [own[path[:end]] for end in range(len(path) + 1) if path[:end] in own]
            if not rivals:
                chosen[host, path, match.is_prefix] = position, self._use(rule, match), match.path
                for scope in (host, rule.manifest, None) if match.is_prefix and not match.condition else ():
                    prefixes.setdefault(scope, {}).setdefault(path, rule)
            elif match.condition or rivals[0] is not rule:
                self._skip(rule, "conditional" if match.condition else "shadowed", match)
        return [
            (rule, host, written if is_prefix or (host, path, True) not in chosen else f"={path}")
            for (host, path, is_prefix), (_position, rule, written) in sorted(chosen.items(), key=lambda item: item[1][0])
        ]

    def of_service(self, rules: Sequence[RouteRule]) -> RouteRule | None:
        """The rule for the calls of a Service, which have no path: the default rule, or else the first."""
        pairs = sorted(self._applicable(rules, "mesh"), key=lambda pair: (bool(pair[1].condition), pair[1].path not in _CATCH_ALL))
        for rule, match in pairs[1:]:
            if rule is not pairs[0][0]:
                self._skip(rule, "conditional" if match.condition else "shadowed" if match.path in _CATCH_ALL else "mesh_path", match)
        if pairs and pairs[0][1].path not in _CATCH_ALL:
            remark(pairs[0][0].node, "assumed_match")
        return self._use(*pairs[0]) if pairs else None

    def report(self) -> None:
        """Record the outcomes in the manifests."""
        for rule, reasons in self._unused.items():
            for reason, suffix in reasons or ([] if rule in self._used else [("unused", "")]):
                (remark if rule in self._used else mark_whole)(rule.node, reason, suffix)

    def _applicable(self, rules: Sequence[RouteRule], place: str) -> Iterator[tuple[RouteRule, Match]]:
        for rule in rules:
            self._budget.take((1 + len(rule.matches)) * (1 + len(rule.backends)))  # an object may apply in many places
            self._unused.setdefault(rule, {})
            if not rule.backends:
                self._skip(rule, "not_modelled" if "delegate" in rule.node else "no_backend", Match())
            for match in (rule.matches or [Match()]) if rule.backends else ():
                if not match.gateways or place in match.gateways:
                    yield rule, match

    def _use(self, rule: RouteRule, match: Match) -> RouteRule:
        self._used.add(rule)
        if match.condition:
            remark(rule.node, "assumed_match", f".{match.condition}")
        return rule

    def _skip(self, rule: RouteRule, reason: str, match: Match) -> None:
        self._unused.setdefault(rule, {})[reason, f".{match.condition}" if match.condition else ""] = None


def _scopes(rule: RouteRule, match: Match, host: str) -> list[str | Manifest | None]:
    """Where a shorter prefix takes the requests of a match. An order holds only within an object, and no host means any."""
    if not match.condition:
        return [rule.manifest] if rule.is_ordered else []
    return ([host, ""] if host else [None]) if match.is_optional else []


def _hosts(rules: Sequence[RouteRule]) -> dict[Manifest, str]:
    """The host that stands for each object's hosts: the first that no object with other hosts has taken."""
    taken: dict[str, set[str]] = {}
    found = {}
    for manifest, written in {rule.manifest: rule.hosts for rule in rules}.items():
        hosts = [host.lower() for host in written] or [""]
        own = set(hosts)
        found[manifest] = next((host for host in hosts if taken.setdefault(host, own) == own), hosts[0])
    return found


def weight_of(backend: Json, default: float) -> float:
    """The `weight` of a backend."""
    weight = take(backend, "weight", parse=quantity, option="routes.weight")
    return default if weight is None else min(weight, _MAX_WEIGHT)


def retries_of(node: object, *path: str, includes_first: bool = False) -> int | None:
    """The number of retries at `path`, within the simulator's range."""
    number = take(node, *path, parse=count, option="links.tries")
    if number is not None and number - includes_first > MAX_RETRIES:
        mark(node, "clamped", *path, value=MAX_RETRIES + includes_first)
    return None if number is None else min(max(number - includes_first, 0), MAX_RETRIES)
