"""The canary Ingresses of ingress-nginx, which take a fraction of the requests for a host and path of another Ingress."""

from collections.abc import Mapping

from simulator.importers.compose.rules import Rule
from simulator.importers.kubernetes.manifests import Manifest, mapping, marked
from simulator.importers.report.fields import mark

PREFIX = "nginx.ingress.kubernetes.io/"
_DEFAULT_TOTAL = 100
"""ingress-nginx also uses it in place of a lower canary-weight-total."""


def is_canary(ingress: Manifest) -> bool:
    """Whether the Ingress is annotated as a canary."""
    return _annotation(ingress, "canary").lower() in ("true", "t", "1")


def selects_requests(ingress: Manifest) -> bool:
    """Whether the Ingress is a canary for requests with a certain header or cookie."""
    return is_canary(ingress) and any([_annotation(ingress, f"canary-by-{what}", "conditional") for what in ("header", "cookie")])


def split(written: Mapping[Manifest, list[Rule]]) -> tuple[dict[Manifest, list[Rule]], list[tuple[Manifest, Rule]]]:
    """Merge the canaries into the other Ingresses as weighted rules. Only the first canary of a host and path takes effect.

    Returns the rules of each Ingress that is not a canary, and the canaries' rules that match no other rule.
    """
    canaries = [(ingress, rule) for ingress, rules in written.items() if is_canary(ingress) for rule in rules]
    first = {rule.location: (ingress, rule) for ingress, rule in reversed(canaries)}
    merged: dict[Manifest, list[Rule]] = {ingress: [] for ingress in written if not is_canary(ingress)}
    matched = set()
    for ingress, rules in merged.items():
        for rule in written[ingress]:
            if canary := first.get(rule.location):
                total = max(_number(canary[0], "canary-weight-total"), _DEFAULT_TOTAL)
                percent = 100 * min(_number(canary[0], "canary-weight"), total) / total
                rules += [rule._replace(weight=round(100 - percent, 9)), rule._replace(target=canary[1].target, weight=percent)]
                matched.add(canary)
            else:
                rules.append(rule)
    return merged, [canary for canary in canaries if canary not in matched]


def _annotation(ingress: Manifest, name: str, reason: str = "route") -> str:
    return marked(ingress.body, reason, "metadata", "annotations", f"{PREFIX}{name}").strip()


def _number(ingress: Manifest, name: str) -> int:
    text = _annotation(ingress, name)
    if text.isdecimal() and len(text) < 10:
        return int(text)
    mark(mapping(ingress.body, "metadata", "annotations"), "unreadable", f"{PREFIX}{name}")
    return 0
