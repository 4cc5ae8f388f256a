"""Evaluates a route's `match` as far as it tests the host, the path, the query and the method. Source: Envoy's API reference."""

import re
from collections.abc import Callable
from functools import partial

from simulator.importers.proxies.matching import Truth, all_of, compile_regex, find_literal_start
from simulator.importers.proxies.routing import Request
from simulator.importers.proxies.tree import Value

TextTest = Callable[[str], bool]
Test = Callable[[Request], Truth]

PATH_FIELDS = ("prefix", "path", "path_separated_prefix", "safe_regex", "regex", "path_match_policy")
_COMPARISONS: dict[str, Callable[[str, str], bool]] = {
    "exact": str.__eq__,
    "prefix": str.startswith,
    "suffix": str.endswith,
    "contains": str.__contains__,
    "path_separated_prefix": lambda path, prefix: f"{path}/".startswith(f"{prefix}/"),
}
_HEADERS = {":method": "method", ":authority": "host", ":path": "target"}


class Match:
    """`unevaluated` has the fields that test anything else, by name. All paths that match start with `prefix`."""

    def __init__(self, match: Value) -> None:
        self.unevaluated: list[tuple[str, Value]] = []
        self._tests: list[Test] = []
        expression = match.at("safe_regex", "regex").text or match.at("regex").text
        self.prefix = find_literal_start(expression) or "".join(match.at(name).text for name in PATH_FIELDS[:3])
        for name, value in match.fields.items():
            if name in PATH_FIELDS:
                self._add(name, value, _read_path(name, value, match.at("case_sensitive").text.lower() == "false"))
            elif name in ("headers", "query_parameters"):
                for entry in value.listed():
                    self._add(name, entry, read_header(entry) if name == "headers" else _read_parameter(entry))
            elif name == "connect_matcher":
                self._tests.append(lambda request: request.method == "CONNECT" if request.method else None)
            elif name != "case_sensitive":
                self._add(name, value, None)

    def test(self, request: Request) -> Truth:
        """Whether the request matches."""
        return all_of(test(request) for test in self._tests)

    def _add(self, name: str, value: Value, test: Test | None) -> None:
        self._tests.append(test or (lambda _: None))
        if test is None:
            self.unevaluated.append((name, value))


def is_on(value: Value) -> bool:
    """Whether a Boolean field is true."""
    return value.text.lower() == "true"


def read_header(header: Value) -> Test | None:
    """None unless it is a pseudo-header that requests are known by."""
    part = _HEADERS.get(header.at("name").text.lower())
    old_style = {name.removesuffix("_match"): value for name, value in header.fields.items()}
    matches = _read_text(header.fields.get("string_match") or Value(fields=old_style))
    if old_style.keys() <= {"name", "present", "invert", "treat_missing_header_as_empty"}:
        matches = lambda _: header.at("present_match").text.lower() != "false"  # noqa: E731
    if part is None or matches is None:
        return None
    return partial(_test_header, part, matches, is_on(header.at("invert_match")))


def _test_header(part: str, matches: TextTest, is_inverted: bool, request: Request) -> Truth:
    text = getattr(request, part)
    return matches(text) != is_inverted if text else None


def _read_parameter(parameter: Value) -> Test | None:
    """Only the first value counts, and it is not decoded."""
    matches = _read_text(parameter.at("string_match")) if "string_match" in parameter.fields else lambda _: True
    if matches is None or parameter.fields.keys() & {"value", "regex"} or parameter.at("present_match").text.lower() == "false":
        return None
    name = parameter.at("name").text

    def test(request: Request) -> Truth:
        pairs = (pair.partition("=") for pair in request.target.partition("?")[2].split("&"))
        return next((matches(value) for key, _, value in pairs if key == name), False) if request.target else None

    return test


def _read_path(name: str, value: Value, ignores_case: bool) -> Test | None:
    if name == "path_match_policy":
        matches = _read_template(value.at("typed_config", "path_template").text)
    else:
        matches = _read_text(Value(fields={"exact" if name == "path" else name: value, "ignore_case": Value(text=str(ignores_case))}))
    if matches is None:
        return None
    return lambda request: matches(request.target.partition("?")[0]) if request.target else None


def _read_template(template: str) -> TextTest | None:
    """A URI template such as `/videos/{id}/**`."""
    plain = re.sub(r"\{\w+(?:=([^{}]*))?\}", lambda found: found[1] or "*", template)
    pattern = "".join({"**": ".*", "*": "[^/]+"}.get(part, re.escape(part)) for part in re.split(r"(\*\*?)", plain))
    return compile_regex(f"^{pattern}$") if template else None


def _read_text(matcher: Value) -> TextTest | None:
    """A StringMatcher. A regular expression must match the whole text, and `ignore_case` does not apply to it."""
    if expression := matcher.at("safe_regex", "regex").text or matcher.at("regex").text:
        return compile_regex(f"^(?:{expression})$")
    kind = next((name for name in _COMPARISONS if name in matcher.fields), None)
    if kind is None:
        return None
    compare, wanted = _COMPARISONS[kind], matcher.at(kind).text
    if is_on(matcher.at("ignore_case")):
        return lambda text: compare(text.lower(), wanted.lower())
    return lambda text: compare(text, wanted)
