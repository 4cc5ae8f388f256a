"""HAProxy's log-format (Configuration Manual 2.6, section 8.2.4): recognises it and compiles it to a line pattern.

A line is matched as text even if the format is shaped like JSON, because HAProxy does not always write valid JSON: a retry count
can be +1.
"""

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass

from simulator.engine.words import N_
from simulator.importers.logs.patterns import FURTHER, Column, Manner, Pattern, assemble
from simulator.scenarios.mistake import Mistake, Phrase

_HTTP = "%ci:%cp [%tr] %ft %b/%s %TR/%Tw/%Tc/%Tr/%Ta %ST %B %CC %CS %tsc %ac/%fc/%bc/%sc/%rc %sq/%bq %hr %hs %{+Q}r"
_HTTPS = _HTTP + " %[fc_err]/%[ssl_fc_err,hex]/%[ssl_c_err]/%[ssl_c_ca_err]/%[ssl_fc_is_resumed] %[ssl_fc_sni]/%sslv/%sslc"
_TCP = "%ci:%cp [%t] %ft %b/%s %Tw/%Tc/%Tt %B %ts %ac/%fc/%bc/%sc/%rc %sq/%bq"
CLF = '%{+Q}o %{-Q}ci - - [%trg] %r %ST %B "" "" %cp %ms %ft %b %s %TR %Tw %Tc %Tr %Ta %tsc %ac %fc %bc %sc %rc %sq %bq %CC %CS %hrl %hsl'
"""The format of `option httplog clf`."""

_PREDEFINED = {"HTTP": _HTTP, "HTTPS": _HTTPS, "TCP": _TCP, "HTTP_CLF": CLF}
_ENVIRONMENT = re.compile(r"\$\{?HAPROXY_(HTTP_CLF|HTTPS|HTTP|TCP)_LOG_FMT\b\}?")
_DIRECTIVE = re.compile(r"log-format\s+")
_OTHER_DIRECTIVE = re.compile(r"(?:log_format|LogFormat|CustomLog)\s", re.I)
_ENVOY = re.compile(r"%[A-Z][A-Z_0-9]{3,}(?:\([^)]*\))?(?::\d+)?%")
_VARIABLE = re.compile(r"%%|\$\{\w+\}|%(?:\{(?P<flags>[^}]*+)\})?(?P<name>\[(?>[^\](]|\([^)]*+\))*+\]|[A-Za-z0-9]++|[<>!(][^\s%\"]*+)")
_FLAGS = re.compile(r"[-+][QXEM](?:, ?[-+][QXEM])*")
_WORD_PART = re.compile(r"""'([^']*+)'|"((?>[^"\\]|\\.)*+)"|((?>[^\s'"\\#]|\\.)++)""", re.S)
_WORD = re.compile(rf"((?>{_WORD_PART.pattern})++)\s*+(?:#.*)?", re.S)

_DAY = r"\d\d/[A-Z][a-z][a-z]/\d{4}:\d\d:\d\d:\d\d"
_SHAPES = {
    name: shape
    for names, shape in {
        "t tr": rf"{_DAY}\.\d{{3}}",
        "T Tl trg trl": rf"{_DAY} [-+]\d{{4}}",
        "Ts": r"\d{10}",
        "ms": r"\d{3}",
        "Ta Tc Td Th Ti Tq TR Tr Tt Tu Tw ST B U ac bc fc sc rc sq bq lc rt pid": r"[-+]?+\d++",
        "cp bp fp sp": r'(?:\d++|-|"")',
        "ts": r"[A-Za-z-]{2}",
        "tsc": r"[A-Za-z-]{4}",
        "hr hs": r'(?>"?\{[^}\n]*+\}"?)?+',
    }.items()
    for name in names.split()
}
"""Regular expressions for the variables with a fixed shape. The flag +Q adds no quotes around these expressions."""

_WORDS = {
    name: character
    for names, character in {
        "ci bi fi si": r"[\da-fA-Funix.:-]",
        "b f ft s H sslc sslv HM": r"[\w.:<>~-]",
        "HP HPO": r'[^ ?"\n]',
        "HQ HU HV CC CS": r'[^ "\n]',
    }.items()
    for name in names.split()
}
"""The characters of the variables that contain no spaces."""

_TEXTS = ("r", "ID", "hrl", "hsl")
_OPTIONAL = ("hr", "hs", "hrl", "hsl")  # without captures, these and the space after them are left out
_HEXADECIMAL = ("ci", "cp", "bi", "bp", "fi", "fp", "si", "sp", "Ts", "ms", "rt", "lc", "pid")
_ALSO_APACHE = ("B", "H", "T", "U", "b", "f", "r", "s", "t", "Ts")  # Apache's %Ts is %T and a literal s
_WORD_LOOKAHEAD = 2  # columns: enough to tell the last colon of an IPv6 address from the one before its port
_MAX_SEPARATORS = 48
"""How often a value may contain the character that follows it. This bounds the cost of a line."""

PREFIXES = (r"(?:<\d+>)?[A-Z][a-z][a-z] [ \d]\d [\d:]+ [^ \n\[]++\[\d+\]: ", r"<\d+>(?:\d{4}-[\d:.T+-]++ )?")
"""Prefixes of HAProxy's own log formats: local, and short, priority or timed."""


@dataclass(frozen=True)
class HaproxyPattern(Pattern):
    """A log-format. Each value is matched by its shape, so a line in another format is rejected and not misread."""

    def expression(self, wanted: Collection[int], manner: Manner) -> str:
        """As for any Pattern."""
        parts, following = [], [r" *+\n"]
        for at in reversed(range(len(self.columns))):
            literal = self._literal(at + 1)
            ahead = following[:_WORD_LOOKAHEAD] if self.columns[at].name[1:] in _WORDS else following
            value, is_fixed = self._value(at, literal + "".join(ahead))
            parts += [literal, f"({value})" if at in wanted else value]
            following = [value + literal, *following] if is_fixed else []
        prefix = f"(?>{manner.before})?+" if manner.before else ""
        return prefix + self._literal(0) + "".join(reversed(parts)) + FURTHER

    def _literal(self, at: int) -> str:
        """A regular expression for the text before column `at`. HAProxy merges consecutive spaces."""
        beside_optional = any(column.name[1:] in _OPTIONAL for column in self.columns[max(at - 1, 0) : at + 1])
        return re.sub(r"(?:\\ )+", " *+" if beside_optional else " ++", re.escape(self.texts[at]))

    def _value(self, at: int, following: str) -> tuple[str, bool]:
        """A regular expression for a column, and whether it is independent of `following`, the expression for what comes next."""
        name, after = self.columns[at].name[1:], self.texts[at + 1][:1]
        if name in _SHAPES:
            return _SHAPES[name], True
        if name in _WORDS and not re.match(_WORDS[name], after):
            return f"{_WORDS[name]}*+", True
        if not after and (at + 1 < len(self.columns) or name in _WORDS):
            return r"[^ \n]*+", True
        if not after:
            return r"[^\n]*+", False
        stop = re.escape(after)
        run = f"(?>(?!{stop}){_WORDS[name]})*+" if name in _WORDS else rf"[^{stop}\n]*+"
        value = f"{run}(?>(?!{following}){stop}{run}){{0,{_MAX_SEPARATORS}}}+"
        if name == "r":  # two spaces, or none in <BADREQ>
            return (r'[^"\n]*+' if after == '"' else rf"(?><BADREQ>|[^ \n]++ [^ \n]++ HTTP/\d\.\d|{value})"), after == '"'
        return f"(?>(?={following})|{value})" if name in _OPTIONAL else value, False


def is_haproxy(text: str) -> bool:
    """Whether a format string is HAProxy's. Raises Mistake if it has both HAProxy's variables and others."""
    text = text.strip()
    if _DIRECTIVE.match(text) or _ENVIRONMENT.search(text):
        return True
    if _OTHER_DIRECTIVE.match(text) or _ENVOY.search(text):
        return False
    variables = [found for found in _VARIABLE.finditer(text) if found["name"]]
    own = next((found[0] for found in variables if _is_only_haproxy(found)), None)
    foreign = next((found[0] for found in variables if not _is_valid(found)), None)
    if own and foreign:
        sentence = N_(
            "mapping.pattern contains HAProxy's {own}, but also {foreign}, which HAProxy 2.6 does not have. Correct it, or "
            "start an Apache format with LogFormat."
        )
        raise Mistake("mapping.pattern", Phrase(sentence, own=own[:60], foreign=foreign[:60]))
    return own is not None


def is_ambiguous(text: str) -> bool:
    """Whether a format string without a directive has only variables that both Apache and HAProxy have."""
    variables = [found for found in _VARIABLE.finditer(text) if found["name"]]
    return (
        bool(variables)
        and "$" not in text
        and not _OTHER_DIRECTIVE.match(text.strip())
        and not is_haproxy(text)
        and all(map(_is_valid, variables))
    )


def haproxy_pattern(text: str) -> HaproxyPattern:
    """Parse a log-format, with or without its directive and the quoting of the configuration file."""
    pattern = assemble(_pieces(_ENVIRONMENT.sub(lambda found: _PREDEFINED[found[1]], _unquoted(text))))
    texts = list(pattern.texts)
    texts[0], texts[-1] = texts[0].lstrip(" "), texts[-1].rstrip(" ")
    return HaproxyPattern(tuple(texts), pattern.columns)


def _is_valid(variable: re.Match[str]) -> bool:
    name, flags = variable["name"], variable["flags"]
    known = name[0] == "[" or name in _SHAPES or name in _WORDS or name in _TEXTS or (name == "o" and flags is not None)
    return known and (flags is None or _FLAGS.fullmatch(flags) is not None)


def _is_only_haproxy(variable: re.Match[str]) -> bool:
    return _is_valid(variable) and (variable["flags"] is not None or variable["name"] not in _ALSO_APACHE)


def _pieces(text: str) -> Iterator[tuple[str, Column | None]]:
    """The literal text before each variable, and the variable as a Column."""
    at = 0
    defaults: set[str] = set()
    for found in _VARIABLE.finditer(text):
        literal, at, name = text[at : found.start()], found.end(), found["name"]
        if name and not _is_valid(found):
            sentence = N_("mapping.pattern contains {variable}, which is not a log-format variable of HAProxy 2.6.")
            raise Mistake("mapping.pattern", Phrase(sentence, variable=found[0][:60]))
        changes = re.findall(r"([-+])(\w)", found["flags"] or "")
        flags = (defaults | {flag for sign, flag in changes if sign == "+"}) - {flag for sign, flag in changes if sign == "-"}
        if not name:  # a percent sign, or an environment variable whose value is unknown
            yield (literal + "%", None) if found[0] == "%%" else (literal, Column(found[0]))
        elif name == "o":
            defaults = flags
            yield literal, None
        else:
            quote = '"' if "Q" in flags and name not in _SHAPES and name not in _OPTIONAL else ""
            yield literal + quote, Column(f"%{{+X}}{name}" if "X" in flags and name in _HEXADECIMAL else f"%{name}")
            yield quote, None
    yield text[at:], None


def _unquoted(text: str) -> str:
    """The format that HAProxy's configuration parser makes of `text`. A format that is not written as one argument keeps its quotes."""
    text = text.strip()
    directive = _DIRECTIVE.match(text)
    text = text[directive.end() :] if directive else text
    word = _WORD.fullmatch(text)
    parts = _WORD_PART.findall(word[1]) if word else []
    if parts and (directive or len(parts) == 1 or "\\ " in text):
        text = "".join(strong + _unescaped(weak + bare) for strong, weak, bare in parts)
    else:
        text = _unescaped(text)
    return text.rstrip("\n").replace("\n", " ")


def _unescaped(text: str) -> str:
    def character(found: re.Match[str]) -> str:
        return chr(int(found[1][1:], 16)) if found[1][0] == "x" else {"t": "\t", "n": "\n"}.get(found[1], found[1])

    return re.sub(r"""\\([ #\\'"$tn]|x[0-9a-fA-F]{2})""", character, text)
