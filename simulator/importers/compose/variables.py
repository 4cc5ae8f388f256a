"""Variable interpolation for the strings of a Compose file."""

import re
from collections.abc import Callable, Mapping

from simulator.importers.compose.expansion import MAX_DEPTH, Budget, too_deep

_VARIABLE = re.compile(r"\$(?:(?P<dollar>\$)|(?P<bare>[A-Za-z_]\w*)|\{(?P<name>[A-Za-z_]\w*)(?P<how>:?[-?+])?)", re.A)
_LITERAL = re.compile(r".[^$}]*", re.S)


def filled(text: str, variables: Mapping[str, str], unset: Callable[[str], str], budget: Budget) -> str:
    """Substitute variable values or defaults into `text`. `unset` supplies the text for a variable that has neither."""
    return _filled(text, 0, variables, unset, budget, depth=0)[0] if "$" in text else text


def _filled(text: str, at: int, variables: Mapping[str, str], unset: Callable[[str], str], budget: Budget, depth: int) -> tuple[str, int]:
    """Interpolate from `at` to the end of the text or, inside a variable, to its closing brace. Returns the result and the end position."""
    if depth > MAX_DEPTH:
        raise too_deep()
    parts: list[str] = []
    while found := _VARIABLE.match(text, at) or _LITERAL.match(text, at):
        if depth and text[at] == "}":
            return "".join(parts), at + 1
        at = found.end()
        budget.take(1)
        if found.re is _LITERAL or found["dollar"]:
            parts.append(found[0] if found.re is _LITERAL else "$")
            continue
        other = ""
        if found["name"]:
            other, at = _filled(text, at, variables, unset, budget, depth + 1)
        parts.append(_value(found["bare"] or found["name"], found["how"] or "", other, variables, unset))
        budget.take(0, len(parts[-1]))
    return "".join(parts), at


def _value(name: str, how: str, other: str, variables: Mapping[str, str], unset: Callable[[str], str]) -> str:
    value = variables.get(name)
    there = bool(value) if how.startswith(":") else value is not None
    if how.endswith("+"):
        return other if there else ""
    if how.endswith("-"):
        return value if there and value is not None else other
    return value if value is not None else unset(name)
