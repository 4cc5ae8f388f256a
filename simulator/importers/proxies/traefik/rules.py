"""Parses the rule of a router, in the syntax of Traefik v2 or v3. Source: pkg/muxer/http, pkg/muxer/tcp and gorilla/mux."""

import re
from collections.abc import Iterator
from functools import cache
from typing import Literal, NamedTuple

from simulator.importers.proxies.matching import compile_regex
from simulator.importers.proxies.rule_table import Condition, Group, Pattern, Test, parse_regex

Syntax = Literal["v2", "v3", ""]
OPEN = Test[str](is_open=True)
"""The subjects are "host", "path", "method", "?KEY" for all values of a query parameter, and "=KEY" for its first."""

_STRING = r"""`[^`]*+`|"(?>[^"\\]|\\.)*+\""""
_TOKEN = re.compile(rf"\s*+(?:(&&|\|\||[!()])|(\w++)\s*+\(((?>\s|,|{_STRING})*+)\)|\S)")
_VARIABLE = re.compile(r"(?<!\\[pPx])\{\s*+[A-Za-z_][\w-]*+\s*+(?::((?>[^{}]|\{[^{}]*+\})*+))?\}")
_ONLY_V2, _ONLY_V3 = ("hostheader", "headers", "headersregexp"), ("header", "headerregexp", "pathregexp", "queryregexp")
_MAX_NESTING = 40


class Matcher(NamedTuple):
    """Such as Host(`example.com`). name: in lower case."""

    name: str
    arguments: tuple[str, ...]


class Rule(NamedTuple):
    """required: the matchers that are not negated."""

    condition: Condition[str]
    required: list[Matcher]


def detect_syntax(rules: list[str]) -> Syntax:
    """The version that the matchers of a file show, unless they show both or neither."""
    matchers = [token for rule in rules for token in _split_tokens(rule) if isinstance(token, Matcher)]
    is_v2 = any(name in _ONLY_V2 or (name != "query" and name.startswith(("host", "path")) and rest[1:]) for name, rest in matchers)
    is_v3 = any(name in _ONLY_V3 for name, _ in matchers)
    return "" if is_v2 == is_v3 else "v2" if is_v2 else "v3"


class Rules:
    """Equal matchers share one test."""

    def __init__(self) -> None:
        self._translate = cache(_translate)

    def parse(self, text: str, syntax: Syntax) -> Rule:
        """A rule that cannot be read, as with a template in it, is left open."""
        tokens, required = _split_tokens(text)[::-1], list[Matcher]()
        try:
            condition = self._parse_chain("||", tokens, syntax, required, 0)
        except (ValueError, IndexError):
            return Rule(OPEN, [])
        return Rule(OPEN, []) if tokens else Rule(condition, required)

    def _parse_chain(self, sign: str, tokens: list[Matcher | str], syntax: Syntax, required: list[Matcher], depth: int) -> Condition[str]:
        parts = []
        while True:
            if sign == "||":
                parts.append(self._parse_chain("&&", tokens, syntax, required, depth))
            else:
                parts.append(self._parse_operand(tokens, syntax, required, depth))
            if tokens[-1:] != [sign]:
                return Group("any" if sign == "||" else "all", parts) if parts[1:] else parts[0]
            tokens.pop()

    def _parse_operand(self, tokens: list[Matcher | str], syntax: Syntax, required: list[Matcher], depth: int) -> Condition[str]:
        token = tokens.pop()
        if isinstance(token, Matcher):
            required.append(token)
            return self._translate(token, syntax)
        if depth > _MAX_NESTING or token not in ("!", "("):
            raise ValueError(token)
        if token == "!":
            return Group("none", [self._parse_operand(tokens, syntax, [], depth + 1)])
        inner = self._parse_chain("||", tokens, syntax, required, depth + 1)
        if tokens.pop() != ")":
            raise ValueError(token)
        return inner


def _split_tokens(text: str) -> list[Matcher | str]:
    return [
        Matcher(found[2].lower(), tuple(map(_unquote, re.findall(_STRING, found[3])))) if found[2] else found[1] or ""
        for found in _TOKEN.finditer(text.strip())
    ]


def _unquote(text: str) -> str:
    return text[1:-1] if text[0] == "`" else re.sub(r"\\(.)", r"\1", text[1:-1])


def _translate(matcher: Matcher, syntax: Syntax) -> Condition[str]:
    name, arguments = matcher
    if not arguments or any("$$" in argument or "${" in argument for argument in arguments):
        return OPEN
    if name in ("query", "queryregexp"):
        return _translate_query(matcher, syntax)
    return Group("any", [each for argument in arguments for each in _translate_argument(name, argument, syntax)])


def _translate_argument(name: str, argument: str, syntax: Syntax) -> Iterator[Condition[str]]:
    is_template = syntax != "v3" and bool(_VARIABLE.search(argument))
    if name == "hostsni" and argument == "*":
        yield Group("all")
    elif name in ("host", "hostheader", "hostsni") and argument.startswith("*."):
        yield _test("host", parse_regex(f"^[^.]+{re.escape(argument[1:].lower())}$"))
    elif name in ("host", "hostheader", "hostsni"):
        host = argument.lower().removesuffix(".")
        yield Test([("host", Pattern("whole", host)), ("host", Pattern("whole", f"{host}."))])
    elif name in ("hostregexp", "hostsniregexp") and (is_template or syntax == "v2"):
        yield _test("host", parse_regex(f"(?i)^{_expand(argument, '[^.]+')}$"))
    elif name in ("hostregexp", "hostsniregexp") and not syntax and re.fullmatch(r"[\w.-]+", argument):
        yield from (_test("host", Pattern("whole", argument.lower())), Group("all", [_test("host", parse_regex(argument)), OPEN]))
    elif name in ("hostregexp", "hostsniregexp", "pathregexp"):
        yield _test(name[:4], parse_regex(argument))
    elif name in ("path", "pathprefix") and is_template:
        yield _test("path", parse_regex(f"^{_expand(argument, '[^/]+')}{'$' * (name == 'path')}"))
    elif name in ("path", "pathprefix"):
        yield _test("path", Pattern("whole" if name == "path" else "start", argument))
    else:
        yield _test("method", Pattern("whole", argument.upper())) if name == "method" else OPEN


def _translate_query(matcher: Matcher, syntax: Syntax) -> Condition[str]:
    key, value = matcher.arguments[0], "".join(matcher.arguments[1:])
    if matcher.name == "queryregexp":
        return _test(f"?{key}", parse_regex(value))
    if syntax == "v3" or "=" not in key:
        return _test(f"?{key}", Pattern("whole", value))
    pairs = (argument.partition("=") for argument in matcher.arguments)
    searches = [(name, compile_regex(f"^{_expand(wanted, '.*') or '.*'}$")) for name, _, wanted in pairs]
    return Group("all", [_test(f"={name}", search and Pattern(check=search)) for name, search in searches])


def _expand(template: str, default: str) -> str:
    """The regular expression for a template of v2, such as `/users/{id:[0-9]+}`."""
    pieces = _VARIABLE.split(template)
    return "".join(f"(?:{piece or default})" if index % 2 else re.escape(piece) for index, piece in enumerate(pieces))


def _test(subject: str, pattern: Pattern | None) -> Test[str]:
    return Test([(subject, pattern)]) if pattern else OPEN
