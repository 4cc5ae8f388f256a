"""Sample expressions, such as `hdr(host),lower`, and their values for a request. Source: Configuration Manual, 7.3."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cache, partial
from itertools import product
from urllib.parse import unquote_plus

from simulator.importers.proxies.haproxy.patterns import Map, PatternFiles
from simulator.importers.proxies.rule_table import Texts

State = Mapping[str, Texts]
"""What rules can read and change: host, path, query, method, tls, port, sni and each variable. What it lacks is not known."""
Converter = Callable[[str], Texts]

_CALL = re.compile(r"([\w.-]++)(?:\(((?>'[^']*+'|\"[^\"]*+\"|[^)])*+)\))?(?:,|$)")
_ARGUMENT = re.compile(r"""(?:^|,)(?:'([^']*+)'|"([^"]*+)"|([^,]*+))""")
_FORMAT = re.compile(r"%\[((?>\([^()]*+\)|[^\]])*+)\]")
_FIELDS = {
    "path": ("path",),
    "pathq": ("path", "query"),
    "url": ("path", "query"),
    "base": ("host", "path"),
    "baseq": ("host", "path", "query"),
    "method": ("method",),
    "ssl_fc": ("tls",),
    "dst_port": ("port",),
    "ssl_fc_sni": ("sni",),
}
_HEADERS = ("hdr", "req.hdr", "req.fhdr")
_CONSTANTS = {"always_true": "1", "always_false": "0", "wait_end": "1"}
_HANDSHAKE = {"req.ssl_sni": "hello_sni", "req_ssl_sni": "hello_sni", "req.ssl_hello_type": "hello", "req_ssl_hello_type": "hello"}


@dataclass(frozen=True, eq=False)
class Sample:
    """Its values are those of its `fields`, joined to `constant` and converted. table, default: those of a last converter `map`."""

    fields: tuple[str, ...] = ()
    converters: tuple[Converter, ...] = ()
    constant: str = ""
    table: Map | None = None
    default: tuple[str, ...] = ()

    def read(self, state: State) -> Texts:
        """Its values for a request."""
        texts = _join([(self.constant,), *map(state.get, self.fields)])
        for convert in self.converters:
            results = [convert(text) for text in texts or ()]
            if texts is None or None in results:
                return None
            texts = tuple(text for result in results for text in result or ())
        return texts


@dataclass(frozen=True)
class Format:
    """A text with samples in it, such as `be_%[hdr(host)]`. `samples` come between the `texts`; None is not evaluated."""

    texts: tuple[str, ...]
    samples: tuple[Sample | None, ...]

    def read(self, state: State) -> Texts:
        """The text for a request. A sample without a value adds nothing."""
        text = self.texts[0]
        for sample, following in zip(self.samples, self.texts[1:], strict=True):
            values = sample.read(state) if sample else None
            if values is None:
                return None
            text += "".join(values[:1]) + following
        return (text,)


class Samples:
    """Parses expressions. Equal ones give the same object."""

    def __init__(self, files: PatternFiles) -> None:
        self.files = files
        self.parse = cache(self._parse)

    def parse_format(self, text: str) -> Format:
        """A log-format string. Its aliases, such as %H, and variables of the environment are not evaluated."""
        pieces = split_format(text)
        if not pieces:
            return Format(("", ""), (None,))
        return Format(tuple(pieces[::2]), tuple(map(self.parse, pieces[1::2])))

    def _parse(self, expression: str) -> Sample | None:
        calls = split_calls(expression)
        fetch = _parse_fetch(*calls[0]) if calls else None
        converters = [self._parse_converter(name, arguments) for name, arguments in calls[1:]]
        if fetch is None or None in converters:
            return None
        name, arguments = calls[-1]
        table = self.find_map(name, arguments)
        return Sample(fetch.fields, (*fetch.converters, *filter(None, converters)), fetch.constant, table, tuple(arguments[1:]))

    def find_map(self, name: str, arguments: list[str]) -> Map | None:
        """The table of a converter. None if it is no map, or its file is missing."""
        found = re.fullmatch("map(?:_(str|beg|end|sub|dir|dom|reg))?", name)
        return self.files.read_map(arguments[0], found[1] or "str") if found and len(arguments) in (1, 2) else None

    def _parse_converter(self, name: str, arguments: list[str]) -> Converter | None:
        if not arguments:
            return _PLAIN_CONVERTERS.get(name)
        if name in ("field", "word") and len(arguments) == 2 and re.fullmatch("-?[1-9][0-9]{0,3}", arguments[0]) and arguments[1]:
            return partial(_pick_field, int(arguments[0]), arguments[1], name == "word")
        if name in ("ltrim", "rtrim"):
            return lambda text: (text.lstrip(arguments[0]) if name == "ltrim" else text.rstrip(arguments[0]),)
        if name == "regsub" and arguments[1:] == [""] and re.fullmatch(r":(?:\[0-9\]|\\d|\.)[*+]\$?", arguments[0]):
            return _PLAIN_CONVERTERS["host_only"]
        table = self.find_map(name, arguments)
        return (lambda text: table.look_up(text) or tuple(arguments[1:])) if table else None


def split_format(text: str) -> list[str]:
    """Texts and sample expressions in turn. Empty if it has an alias or a variable of the environment."""
    pieces = _FORMAT.split(text)
    return [] if any("%" in piece or "$" in piece for piece in pieces[::2]) else pieces


def split_calls(expression: str) -> list[tuple[str, list[str]]]:
    """The fetch and the converters, each with its arguments. Empty if the expression cannot be parsed."""
    calls, position = [], 0
    while position < len(expression):
        call = _CALL.match(expression, position)
        if call is None:
            return []
        calls.append((call[1], ["".join(forms) for forms in _ARGUMENT.findall(call[2])] if call[2] else []))
        position = call.end()
    return calls


def remove_port(host: str) -> str:
    """The host's name or address."""
    name, colon, port = host.rpartition(":")
    return name if colon and (port.isdecimal() or not port) else host


def _parse_fetch(name: str, arguments: list[str]) -> Sample | None:
    if name in _HEADERS and [argument.lower() for argument in arguments] in (["host"], ["host", "1"], ["host", "-1"]):
        return Sample(("host",))
    if name in ("urlp", "url_param") and len(arguments) == 1:
        return Sample(("query",), (partial(_list_parameter, arguments[0]),))
    if name == "var" and len(arguments) == 1:
        return Sample((arguments[0],))
    if name in ("str", "int") and len(arguments) == 1:
        return Sample(constant=arguments[0])
    if name == "bool" and len(arguments) == 1:
        return Sample(constant="1" if arguments[0] in ("true", "1") else "0")
    if arguments:
        return None
    if name == "query":
        return Sample(("query",), (lambda query: (query[1:],) if query else (),))
    if name in _CONSTANTS:
        return Sample(constant=_CONSTANTS[name])
    if name in _HANDSHAKE:
        return Sample((_HANDSHAKE[name],))
    return Sample(_FIELDS[name]) if name in _FIELDS else None


def _join(parts: list[Texts]) -> Texts:
    known = [part for part in parts if part is not None]
    return tuple(map("".join, product(*known))) if len(known) == len(parts) else None


def _list_parameter(name: str, query: str) -> Texts:
    pairs = (pair.partition("=") for pair in re.split("[&;]", query[1:]))
    return tuple(value for key, sign, value in pairs if key == name and sign)


def _pick_field(number: int, delimiters: str, skips_empty: bool, text: str) -> Texts:
    fields = [field for field in re.split(f"[{re.escape(delimiters)}]", text) if field or not skips_empty]
    return (fields[number - 1 if number > 0 else number],) if abs(number) <= len(fields) else ()


_PLAIN_CONVERTERS: dict[str, Converter] = {
    "lower": lambda text: (text.lower(),),
    "upper": lambda text: (text.upper(),),
    "host_only": lambda text: (remove_port(text),),
    "length": lambda text: (str(len(text.encode(errors="replace"))),),
    "url_dec": lambda text: None if re.search(r"%(?![0-7][0-9A-Fa-f])|\+", text) else (unquote_plus(text),),
}
