"""Variable interpolation for the strings of a Compose file."""

import re
from collections.abc import Callable, Mapping

from simulator.importers.yaml_files.expansion import MAX_DEPTH, Budget, too_deep

_VARIABLE = re.compile(r"\$(?:(?P<dollar>\$)|(?P<bare>[A-Za-z_]\w*)|\{(?P<name>[A-Za-z_]\w*)(?P<how>:?[-?+])?)", re.A)
_LITERAL = re.compile(r".[^$}]*", re.S)


def interpolated(text: str, variables: Mapping[str, str], unset: Callable[[str], str], budget: Budget) -> str:
    """Substitute variable values or defaults into `text`. `unset` supplies the text for a variable that has neither."""
    return _interpolated(text, 0, variables, unset, budget, depth=0)[0] if "$" in text else text


def _interpolated(
    text: str, at: int, variables: Mapping[str, str], unset: Callable[[str], str], budget: Budget, depth: int
) -> tuple[str, int]:
    """Interpolate from `at` to the end of the text or, inside a variable, to its closing brace. Returns the result and the end position."""
    if depth > MAX_DEPTH:
        raise too_deep()
    pieces: list[str] = []
    while found := _VARIABLE.match(text, at) or _LITERAL.match(text, at):
        if depth and text[at] == "}":
            return "".join(pieces), at + 1
        at = found.end()
        budget.take(1)
        if found.re is _LITERAL or found["dollar"]:
            pieces.append(found[0] if found.re is _LITERAL else "$")
            continue
        alternative = ""
        if found["name"]:
            alternative, at = _interpolated(text, at, variables, unset, budget, depth + 1)
        pieces.append(_value(found["bare"] or found["name"], found["how"] or "", alternative, variables, unset))
        budget.take(0, len(pieces[-1]))
    return "".join(pieces), at


def _value(name: str, modifier: str, alternative: str, variables: Mapping[str, str], unset: Callable[[str], str]) -> str:
    value = variables.get(name)
    is_set = bool(value) if modifier.startswith(":") else value is not None
    if modifier.endswith("+"):
        return alternative if is_set else ""
    if modifier.endswith("-"):
        return value if is_set and value is not None else alternative
    return value if value is not None else unset(name)
