"""Parses ACLs and the conditions of rules. Source: Configuration Manual, 7.1, 7.2 and 7.4."""

import re
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import takewhile
from typing import NamedTuple

from simulator.importers.proxies.haproxy.patterns import parse_patterns
from simulator.importers.proxies.haproxy.samples import Sample, Samples
from simulator.importers.proxies.haproxy.syntax import Line
from simulator.importers.proxies.rule_table import Condition, Group, Test
from simulator.importers.proxies.selection import Words

OPEN = Test[Sample](is_open=True)
ALWAYS = Group[Sample]("all")

_STANDARD_METHODS = ("CONNECT", "DELETE", "GET", "HEAD", "OPTIONS", "POST", "PUT", "TRACE")
_PREDEFINED = {
    **{f"METH_{name}": f"method {name}" for name in _STANDARD_METHODS},
    "METH_GET": "method GET HEAD",
    "TRUE": "always_true",
    "FALSE": "always_false",
    "WAIT_END": "wait_end",
    "HTTP": "method -m found",
    "HTTP_URL_ABS": "url_reg ^[^/:]*://",
    "HTTP_URL_SLASH": "url_beg /",
    "HTTP_URL_STAR": "url *",
}
_KEYWORD = re.compile(r"(path|url|base|hdr|urlp|ssl_fc_sni)_(beg|end|sub|dir|dom|reg|len)(?![^(,])")
_DEFAULT_METHODS = {
    "bool": re.compile("ssl_fc|always_true|always_false|wait_end"),
    "int": re.compile(r"dst_port|req[._]ssl_hello_type|.*,length"),
}
_LINES_DESCRIBED = 10
_UNSET_VARIABLE = re.compile(r"\$[{A-Za-z_]")


class Requirement(NamedTuple):
    """A line of an ACL. files: those with further values. line: 0 for an anonymous ACL."""

    expression: str
    method: str
    ignores_case: bool
    files: list[str]
    values: list[str]
    line: int


class Acls:
    """The ACLs of a section. Lines with the same name are alternatives."""

    def __init__(self, lines: Sequence[Line], samples: Samples) -> None:
        self._samples = samples
        self._lines: dict[str, list[Line]] = {}
        for line in lines:
            if line.words[0] == "acl" and line.words[2:]:
                self._lines.setdefault(line.words[1], []).append(line)
        self._describe_term = cache(self._describe)
        self._parse_term = cache(self._parse_test)

    def parse_condition(self, words: Words) -> Condition[Sample]:
        """`words` are empty, or start with `if` or `unless`."""
        if not words:
            return ALWAYS
        alternatives: list[Condition[Sample]] = []
        for terms in _split_terms(words[1:]):
            tests = [(self._parse_term(term), is_negated) for term, is_negated in terms]
            alternatives.append(Group("all", [Group("none", [test]) if is_negated else test for test, is_negated in tests]))
        return Group("any" if words[0] == "if" else "none", alternatives)

    def list_required(self, words: Words) -> list[list[Requirement]]:
        """For each alternative of a condition, the ACLs that it does not negate. Of each, only the first lines are given."""
        alternatives = _split_terms(words[1:]) if list(words[:1]) == ["if"] else ()
        return [[each for term, is_negated in terms if not is_negated for each in self._describe_term(term)] for terms in alternatives]

    def _describe(self, term: str | tuple[str, ...]) -> list[Requirement]:
        return [_split_acl(line.words, line.number) for line in self._define(term)[:_LINES_DESCRIBED]]

    def _define(self, term: str | tuple[str, ...]) -> list[Line]:
        if isinstance(term, tuple):
            return [Line(list(term), [], 0, "")] if term else []
        if term not in self._lines and term in _PREDEFINED:
            return [Line(_PREDEFINED[term].split(), [], 0, "")]
        return [line._replace(words=line.words[2:]) for line in self._lines.get(term, ())]

    def _parse_test(self, term: str | tuple[str, ...]) -> Test[Sample]:
        tests = [OPEN if line.is_conditional else self._parse_line(line.words) for line in self._define(term)] or [OPEN]
        return Test([pair for test in tests for pair in test.patterns], any(test.is_open for test in tests))

    def _parse_line(self, words: Words) -> Test[Sample]:
        expression, method, ignores_case, files, values, _ = _split_acl(words)
        listed = [self._samples.files.list_lines(path) for path in files]
        known = [value for value in values if not _UNSET_VARIABLE.search(value)]
        patterns = parse_patterns(method, [*(line for lines in listed for line in lines or ()), *known], ignores_case)
        sample = self._samples.parse(f"{expression},lower" if ignores_case else expression)
        if sample is None:
            return OPEN
        return Test([(sample, pattern) for pattern in patterns if pattern], None in listed or None in patterns or known != values)


def _split_acl(words: Words, line: int = 0) -> Requirement:
    keyword = _KEYWORD.match(words[0])
    expression = keyword[1] + words[0][keyword.end() :] if keyword else words[0]
    method = keyword[2] if keyword else next((name for name, sign in _DEFAULT_METHODS.items() if sign.fullmatch(expression)), "str")
    ignores_case, files, position = False, [], 1
    while position < len(words) and words[position].startswith("-"):
        flag, argument = words[position], "".join(words[position + 1 : position + 2])
        position += 2 if flag in ("-m", "-f", "-u") else 1
        if flag == "--":
            break
        ignores_case |= flag == "-i"
        method = argument if flag == "-m" else "unknown" if flag == "-M" else method
        files += [argument] * (flag == "-f")
    values = list(words[position:])
    if expression == "method" and "-m" not in words[:position]:  # even -i does not make `get` match
        values = [value for value in values if value.isupper() or value.upper() not in _STANDARD_METHODS]
    return Requirement(expression, method, ignores_case, files, values, line)


def _split_terms(words: Words) -> Iterator[list[tuple[str | tuple[str, ...], bool]]]:
    """The alternatives, each as its terms and whether they are negated. A term is a name, or the words of an anonymous ACL."""
    terms: list[tuple[str | tuple[str, ...], bool]] = []
    is_negated, rest = False, iter(words)
    for word in rest:
        name = word.lstrip("!")
        is_negated ^= (len(word) - len(name)) % 2 == 1
        if name.lower() in ("or", "||"):
            yield terms
            terms, is_negated = [], False
        elif name:
            terms.append((tuple(takewhile("}".__ne__, rest)) if name == "{" else name, is_negated))
            is_negated = False
    yield terms
