"""Log line formats (NGINX log_format, Apache LogFormat, Envoy format strings) and the meaning of their variables.

A pattern compiles to a regular expression without backtracking, so the cost of a line does not depend on its content.
"""

import json
import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

_NGINX = re.compile(r"\$(?:\{(\w+)\}|(\w+))")
_APACHE = re.compile(r"%[!\d,]*[<>]?(?:\{([^}]*)\})?([a-zA-Z])|%%")
_ENVOY = re.compile(r"%([A-Z][A-Z_0-9]+)(?:\(([^)]*)\))?(?::\d+)?%")
_APACHE_TIME = re.compile(r"%\{[^}]*\}t(?:[ .,:]?%\{[^}]*\}t)*")

FURTHER = r"(?>[ \t,][^\n]*+)?+"
"""Matches the fields that follow a pattern's last variable."""

_OWN = {
    "$quoted_texts": '"[^\\n]*"',  # up to the last quote: Traefik occasionally omits one
    "$traefik_router": r"[^ \n]*+(?> (?![^ \n]++ \d++ms)[^ \n]*+)*+",  # may contain spaces, and quotes may be missing
    "$padded_method": "[A-Z]++ *+",
}
_BLANKS = {"time_local": 1, "request": 2, "%r": 2}
_DIRECTIVES = (
    re.compile(r"log_format\s+\S+\s+(?:escape=\w+\s+)?(.*?);?", re.S),
    re.compile(r"""(?:LogFormat|CustomLog\s+(?:"[^"]*"|\S+))\s+("(?:[^"\\]|\\.)*").*""", re.S | re.I),
)
_QUOTED = re.compile(r"""'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*\"""")

MEANINGS: dict[str, list[tuple[str, dict[str, object]]]] = {
    "time": [
        (r"\$msec", {"time_unit": "s", "time_is": "end"}),
        (r"\$time_(iso8601|local)", {"time_is": "end"}),
        (r"%\{(end:|begin:)?sec\}t", {"time_unit": "s"}),
        (r"%\{(end:|begin:)?msec\}t", {"time_unit": "ms"}),
        (r"%\{(end:|begin:)?usec\}t", {"time_unit": "us"}),
        (r"%(\{.*\})?t", {}),
        (r"%START_TIME.*", {}),
    ],
    "duration": [
        (r"\$request_time", {"duration_factor": 1.0}),
        (r"%\{us\}T", {"duration_factor": 1e-6}),
        (r"%D", {}),  # microseconds, but milliseconds in Tomcat before version 10
        (r"%\{ms\}T", {"duration_factor": 1e-3}),
        (r"%(\{s\})?T", {"duration_factor": 1.0}),
        (r"%DURATION%", {"duration_factor": 1e-3}),
    ],
    "upstream": [
        (r"\$upstream_response_time", {"duration_factor": 1.0}),
        (r"%RESP(ONSE_HEADER)?\((?i:X-ENVOY-UPSTREAM-SERVICE-TIME)\)%", {"duration_factor": 1e-3}),
    ],
    "status": [(r"\$status", {}), (r"%>s", {}), (r"%<?s", {}), (r"%RESPONSE_CODE%", {})],
    "method": [(r"\$request_method", {}), (r"%m", {}), (r"%REQ(UEST_HEADER)?\((?i::METHOD)\)%", {})],
    "path": [
        (r"\$request", {}),
        (r"%r", {}),
        (r"\$request_uri", {}),
        (r"\$uri", {}),
        (r"%U", {}),
        (r"%REQ(UEST_HEADER|_WITHOUT_QUERY)?\((?i:(X-ENVOY-ORIGINAL-PATH\?)?:PATH)\)(:\d+)?%", {}),
        (r"%PATH\b.*", {}),
    ],
    "query": [(r"\$(args|query_string)", {}), (r"%q", {})],
    "server": [
        (r"\$upstream_addr", {}),
        (r"%UPSTREAM_HOST%", {}),
        (r"%UPSTREAM_REMOTE_ADDRESS%", {}),
        (r"%\{BALANCER_WORKER_(NAME|ROUTE)\}e", {}),
    ],
    "backend": [(r"\$proxy_upstream_name", {}), (r"\$proxy_host", {}), (r"%UPSTREAM_CLUSTER(_RAW)?%", {})],
    "client": [(r"\$remote_addr", {}), (r"%[ah]", {}), (r"%DOWNSTREAM_REMOTE_ADDRESS(_WITHOUT_PORT)?%", {})],
}
"""For each role, the variables that can fill it in order of preference, and the Mapping fields that each implies."""


@dataclass(frozen=True)
class Column:
    """A field of a line. blanks: how many spaces it has, as in dates. several: a comma-separated list, as NGINX writes after a retry."""

    name: str
    blanks: int = 0
    several: bool = False


@dataclass(frozen=True)
class Manner:
    """Options for matching a pattern.

    loose: a space matches a run of spaces.
    before: a regular expression for an optional prefix.
    within: a match never crosses a line end. Matching is twice as fast without this, but the caller must count the matched lines.
    """

    loose: bool = False
    before: str = ""
    within: bool = True


@dataclass(frozen=True)
class Pattern:
    """A line format: literal texts[0], columns[0], texts[1], ..., texts[n]. A line may have further fields after it."""

    texts: tuple[str, ...]
    columns: tuple[Column, ...]

    def expression(self, wanted: Collection[int], manner: Manner) -> str:
        """A regular expression with a group for each wanted column, in line order."""
        parts = [f"(?>{manner.before})?+" if manner.before else "", _fixed(self.texts[0], manner)]
        for at, column in enumerate(self.columns):
            value = _OWN.get(column.name) or _value(column, self.texts[at + 1], manner, last=at + 1 == len(self.columns))
            parts += [f"({value})" if at in wanted else value, _fixed(self.texts[at + 1], manner)]
        return "".join(parts) + FURTHER


def _fixed(text: str, manner: Manner) -> str:
    """A regular expression for literal `text`."""
    return re.sub(r"(?:\\ )+", " ++", re.escape(text)) if manner.loose else re.escape(text)


def _value(column: Column, after: str, manner: Manner, last: bool) -> str:
    """A regular expression for everything up to the first occurrence of `after`."""
    stop, rest = re.escape(after[:1] or " "), _fixed(after[1:], manner)
    run = rf"[^{stop}\n]*+" if manner.within or not after else f"[^{stop}]*+"
    if stop == '"':  # skip escaped and stray quotes inside the value
        stray = f'|"(?!{rest})' if rest else r'|"(?![ \n])' if last else ""
        return rf'{run}(?>(?:(?<=[^\\]\\)"{stray}){run})*+'
    if column.several:
        return f"{run}(?>(?:(?<=,){stop}|{stop}:{stop}){run})*+"
    dated = f"(?:{stop}{run}){{{column.blanks}}}" if column.blanks and after[:1] in ("", " ") else ""
    return run + dated + (f"(?>{stop}(?!{rest}){run})*+" if rest else "")


def parsed(text: str) -> Pattern:
    """Parse an NGINX, Apache or Envoy format string, with or without its enclosing directive."""
    return assemble(_pieces(_bare(text)))


def assemble(pieces: Iterable[tuple[str, Column | None]]) -> Pattern:
    """The pattern of literal texts, each with the column that follows it, if any."""
    texts, columns = [""], []
    for fixed, column in pieces:
        texts[-1] += fixed
        if column:
            columns.append(column)
            texts.append("")
    if not columns:
        raise Mistake("mapping.pattern", N_("mapping.pattern must contain variables, such as $time_local, %t or %START_TIME%."))
    if len(columns) > 200:
        raise Mistake("mapping.pattern", N_("mapping.pattern must contain at most 200 variables."))
    return Pattern(tuple(texts), tuple(columns))


def roles(text: str, timed: bool = False) -> dict[str, object]:
    """The Mapping fields that a pattern's variables imply: {"time": "$time_local", "time_is": "end", ...}.

    If `timed`, the timestamp column is already known and the pattern need not contain one.
    """
    names = json_names(text) or {column.name: column.name for column in parsed(text).columns}
    found: dict[str, object] = {}
    for role, meanings in MEANINGS.items():
        for meaning, implied in meanings:
            name = next((name for name, variable in names.items() if re.fullmatch(meaning, variable)), None)
            if name:
                found |= {role: name} | implied | {key: value for key, value in found.items() if key in implied}
                break
    if "time" not in found and not timed:
        raise Mistake("mapping.pattern", N_("mapping.pattern has no timestamp. Add $time_local, $time_iso8601, $msec, %t or %START_TIME%."))
    if names.get(str(found.get("time")), "").startswith("%{end:"):
        found["time_is"] = "end"
    if "upstream" in found:
        found.setdefault("duration", found["upstream"])
    return found


def json_names(text: str) -> dict[str, str]:
    """{name: variable} for a JSON pattern; empty for a plain-text pattern."""
    bare = _bare(text)
    if not bare.startswith("{"):
        return {}
    variable = rf"{_NGINX.pattern}|{_ENVOY.pattern}|{_APACHE.pattern}"
    quoted = re.sub(rf"(?<=[:\s])({variable})(?=\s*[,}}])", lambda found: json.dumps(found[0]), bare)
    try:
        tree = json.loads(quoted)
    except ValueError as error:
        sentence = N_("mapping.pattern looks like JSON but cannot be parsed: {reason}.")
        raise Mistake("mapping.pattern", Phrase(sentence, reason=str(error))) from None
    return dict(_leaves(tree))


def _leaves(tree: dict[str, object], before: str = "") -> Iterator[tuple[str, str]]:
    for name, value in tree.items():
        if isinstance(value, dict):
            yield from _leaves(value, f"{before}{name}.")
        else:
            yield f"{before}{name}", str(value)


def _bare(text: str) -> str:
    """The format string without its directive, name, quotes and line ends."""
    text = text.strip()
    directive = next(filter(None, (directive.fullmatch(text) for directive in _DIRECTIVES)), None)
    text = directive[1].strip() if directive else text
    quoted = list(_QUOTED.finditer(text))
    if not _QUOTED.sub("", text).strip() and (directive or len(quoted) == 1 or text.startswith("'")):
        text = "".join(part[0][1:-1] for part in quoted)
    text = re.sub(r"\\(.)", lambda found: {"t": "\t", "n": "\n"}.get(found[1], found[1]), text, flags=re.S)
    return text.rstrip("\n").replace("\n", " ")


def _pieces(text: str) -> Iterator[tuple[str, Column | None]]:
    """The literal text before each variable, and the variable as a Column."""
    if _NGINX.search(text):
        variable, column = _NGINX, _nginx_column
    elif _ENVOY.search(text):
        variable, column = _ENVOY, _envoy_column
    else:
        text = re.sub(r"(%[<>]?t)\b", r"[\1]", text)
        variable, column = re.compile(f"{_APACHE_TIME.pattern}|{_APACHE.pattern}"), _apache_column
    at = 0
    for found in variable.finditer(text):
        yield text[at : found.start()] + ("%" if found[0] == "%%" else ""), None if found[0] == "%%" else column(found)
        at = found.end()
    yield text[at:], None


def _nginx_column(found: re.Match[str]) -> Column:
    name = found[1] or found[2]
    return Column(f"${name}", _BLANKS.get(name, 0), several=name.startswith("upstream_"))


def _envoy_column(found: re.Match[str]) -> Column:
    return Column(found[0], blanks=(found[2] or "").count(" ") if found[1].startswith("START_TIME") else 0)


def _apache_column(found: re.Match[str]) -> Column:
    return Column(found[0], found[0].count(" ") if _APACHE_TIME.fullmatch(found[0]) else _BLANKS.get(found[0], 0))
