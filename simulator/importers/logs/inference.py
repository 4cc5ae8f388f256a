"""Infers the format of an unknown access log from the shape of each value, not only from its position.

The result is an NGINX log_format string, which the user can read, correct and reuse.
"""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from simulator.importers.logs.servers import are_addresses
from simulator.importers.logs.times import DateReader, NotATime
from simulator.importers.logs.vocabulary import UNIT_SECONDS, unit_of

_TOKEN = re.compile(
    r"(?:([A-Za-z][\w.-]*+)=)?"
    r'("(?>[^"\\]|\\.)*+"|\[[^\]]*+\]|\d{4}[-/]\d\d[-/]\d\d \d\d:\d\d:\d\d\S*+|[^\s"]\S*+(?>(?<=,) +[^\s"]\S*+)*+)'
)
_REQUEST = re.compile(r"[A-Z]{3,10} \S+( HTTP/[\d.]+)?")
_METHOD = re.compile(r"GET|HEAD|POST|PUT|DELETE|PATCH|OPTIONS|CONNECT|TRACE")
_NUMBER = re.compile(r"\d+(\.\d+)?(, \d+(\.\d+)?)*(ns|us|µs|ms|s)?")
_EXACT = re.compile(r"\d+\.\d+(, .*)?|.*s")
_SECONDS = re.compile(r"\d{1,2}\.\d+(, .*)?|\d+\.\d{3}(, .*)?|.*s")
_TOTAL_TIME = re.compile(
    r"rt|t|(req|request|resp|response|total)_time(_\w+)?|duration(_\w+)?|elapsed(_\w+)?|took(_\w+)?|latency(_\w+)?", re.I
)
_UPSTREAM_TIME = re.compile(r"ut|urt|upt|(upstream|ups|backend)(_response)?_?(rt|time)(_\w+)?", re.I)
_UPSTREAM_ADDRESS = re.compile(r"ua|to|(u|up|ups|upstream|backend|target)[_-]?(addr|address|host|server|ip)?", re.I)
_SOCKET = re.compile(r"(\d{1,3}(\.\d{1,3}){3}|\[[\da-f:]+\]):\d|unix:")
_MSEC = re.compile(r"\d{10}\.\d{3}")
_AGENT = re.compile(r"[\w.-]+/\d|\w+ \w")
_PORTS = {"80", "443", "8080", "8443"}
_CLOSING = {"[": "]", '"': '"', "": ""}


@dataclass
class Token:
    """One field of the lines: its key (before "="), opening bracket or quote, sample values and variable name."""

    key: str
    opening: str
    values: list[str]
    name: str

    def all(self, test: Callable[[str], object]) -> bool:
        """Whether at least 90 % of the non-empty values pass `test`."""
        present = [value for value in self.values if value not in ("-", "")]
        return bool(present) and sum(bool(test(value)) for value in present) >= 0.9 * len(present)

    def numbers(self) -> list[float]:
        """The values as numbers; 0 for non-numeric ones."""
        found = (re.match(r"\d+(\.\d+)?", value) for value in self.values)
        return [float(number[0]) if number else 0.0 for number in found]

    def written(self) -> str:
        """The token in log_format syntax."""
        return (f"{self.key}=" if self.key else "") + f"{self.opening}${self.name}{_CLOSING[self.opening]}"


def inferred(head: Sequence[str]) -> dict[str, object] | None:
    """Mapping fields for lines that contain a timestamp and a request; None for other lines."""
    tokens = _tokens(head)
    time = _first(tokens, lambda token: token.all(_is_date))
    request = _first(tokens, lambda token: token.opening == '"' and token.all(_REQUEST.fullmatch))
    method = _first(tokens, lambda token: token.all(_METHOD.fullmatch))
    if time is None or (request is None and method is None):
        return None
    _name_time(tokens[time])
    _name_client(tokens[:time])
    found = {"time": f"${tokens[time].name}", "time_is": "end"}
    if request is not None:
        tokens[request].name, found["path"] = "request", "$request"
    elif method is not None:
        tokens[method].name, found["method"] = "request_method", "$request_method"
        target = _first(tokens, lambda token: token.all(lambda text: re.match(r"/|https?://", text)))
        if target is not None:
            tokens[target].name, found["path"] = "request_uri", "$request_uri"
    rest = tokens[max(request or 0, method or 0) + 1 :]
    status = _first(rest, lambda token: token.all(re.compile(r"[1-5]\d\d").fullmatch))
    if status is not None:
        rest[status].name, found["status"] = "status", "$status"
        rest = rest[status + 1 :]
    _name_texts(rest)
    if rest and not rest[0].opening and not rest[0].key and rest[0].all(str.isdigit):
        rest[0].name = "body_bytes_sent"
    addresses = _addresses(tokens, rest)
    if precise := _precise_time(tokens, tokens[time]):
        precise.name, rest = "msec", [token for token in rest if token is not precise]
        found |= {"time": "$msec", "time_unit": "s"}
    return {"format": "nginx"} | found | _durations(rest) | addresses | {"pattern": " ".join(token.written() for token in tokens)}


def _precise_time(tokens: list[Token], time: Token) -> Token | None:
    """NGINX's $msec: seconds since 1970 with three decimals that are the same moments as `time`, if that has whole seconds."""
    if any(re.search(r":\d\d[.,]\d", text) for text in time.values):
        return None
    seconds = [re.findall(r"\d:\d\d:(\d\d)(?!:)", text)[-1:] for text in time.values]
    return next(
        (
            token
            for token in tokens
            if all(map(_MSEC.fullmatch, token.values)) and seconds == [[f"{int(text.partition('.')[0]) % 60:02}"] for text in token.values]
        ),
        None,
    )


def _addresses(tokens: list[Token], rest: list[Token]) -> dict[str, str]:
    """Find the client and the upstream server. Without a key that names it, the server is an address with a port after the status."""
    found = {"client": "$remote_addr"} if any(token.name == "remote_addr" for token in tokens) else {}
    named = [token for token in tokens if _UPSTREAM_ADDRESS.fullmatch(token.key) and are_addresses(token.values)]
    unnamed = [
        token for token in rest if token.name.startswith("value_") and are_addresses(token.values) and any(map(_SOCKET.match, token.values))
    ]
    server = max(named or unnamed, key=lambda token: len(set(token.values)), default=None)
    if server:
        server.name, found["server"] = "upstream_addr", "$upstream_addr"
    return found


def _tokens(head: Sequence[str]) -> list[Token]:
    """The fields of the most common line shape."""
    lines = [_split_fields(line) for line in head if line.strip()]
    if not lines:
        return []
    shapes = [_shape_of(fields) for fields in lines]
    [(common, _count)] = Counter(shapes).most_common(1)
    matching = [fields for fields, shape in zip(lines, shapes, strict=True) if shape == common]
    tokens = []
    for at, (key, opening) in enumerate(common):
        values = [fields[at][1] for fields in matching]
        if opening:
            values = [value[1:-1] for value in values]
        name = re.sub(r"\W", "_", key) or f"value_{at + 1}"
        tokens.append(Token(key, opening, values, name))
    return tokens


def _split_fields(line: str) -> list[tuple[str, str]]:
    """The key, which may be empty, and the text of each field."""
    return [(found[1] or "", found[2]) for found in _TOKEN.finditer(line)]


def _shape_of(fields: list[tuple[str, str]]) -> tuple[tuple[str, str], ...]:
    """What all lines of one format share: the key of each field, and its opening bracket or quote."""
    return tuple((key, text[0] if text[0] in '["' else "") for key, text in fields)


def _first(tokens: list[Token], test: Callable[[Token], bool]) -> int | None:
    return next((at for at, token in enumerate(tokens) if test(token)), None)


def _name_time(token: Token) -> None:
    iso = token.all(lambda text: re.match(r"\d{4}-\d\d-\d\dT", text))
    token.name = "time_iso8601" if iso else "time_local"


def _name_client(before: list[Token]) -> None:
    """Name the address, identity and user fields of the common formats. A virtual host may precede them."""
    for token, name in zip(reversed(before[-3:]), ("remote_user", "identity", "remote_addr"), strict=False):
        if len(before) in (3, 4) and not token.opening:
            token.name = name


def _name_texts(rest: list[Token]) -> None:
    """Name the referer, user agent and X-Forwarded-For fields of the common formats."""
    agent = _first(rest, lambda token: token.opening == '"' and not token.key and token.all(_AGENT.match))
    for at, name in ((0, "http_user_agent"), (-1, "http_referer"), (1, "http_x_forwarded_for")):
        if agent is not None and 0 <= agent + at < len(rest) and rest[agent + at].opening == '"' and not rest[agent + at].key:
            rest[agent + at].name = name


def _durations(rest: list[Token]) -> dict[str, object]:
    """Find the durations: by key; else as fractional seconds or values with a unit; else as integers."""
    numbers = [token for token in rest if token.all(_NUMBER.fullmatch)]
    total = [token for token in numbers if _TOTAL_TIME.fullmatch(token.key)]
    upstream = [token for token in numbers if _UPSTREAM_TIME.fullmatch(token.key)]
    if not total and not upstream:
        exact = [token for token in numbers if not token.key and token.all(_EXACT.fullmatch)]
        complete = [token for token in exact if "-" not in token.values]  # the total request time is never missing
        total = sorted(complete, key=lambda token: -sum(token.numbers()))[:1]
        upstream = [token for token in exact if token not in total][:1]
    if not total and not upstream:
        return _integer_durations([token for token in numbers if not token.key and not token.opening])
    found: dict[str, object] = {}
    for token, name, role in [
        *((token, "upstream_response_time", "upstream") for token in upstream[:1]),
        *((token, "request_time", "duration") for token in total[:1]),
    ]:
        token.name, found[role] = name, f"${name}"
    first = (total or upstream)[0]
    following = rest[rest.index(first) + 1 :][:1]
    unit = next((unit for unit in UNIT_SECONDS if following and following[0].all(unit.__eq__)), unit_of(f"x_{first.key}"))
    if not unit and first.all(_SECONDS.fullmatch):
        unit = "s"
    return {"duration": found.get("upstream")} | found | ({"duration_factor": UNIT_SECONDS[unit]} if unit else {})


def _integer_durations(numbers: list[Token]) -> dict[str, object]:
    """Find Apache's %D (µs) and %T (s) after the body size. More or other integers may be the byte counts %I and %O."""
    body, rest = numbers[:1], [token for token in numbers[1:] if not set(token.values) <= _PORTS]
    if not body or not 1 <= len(rest) <= 2:
        return {}
    seconds, exact = sorted(rest, key=lambda token: sum(token.numbers())) if len(rest) == 2 else (None, rest[0])
    if seconds and any(second != number // 1_000_000 for second, number in zip(seconds.numbers(), exact.numbers(), strict=True)):
        return {}
    exact.name = "duration"
    return {"format": "apache", "time_is": "start", "duration": "$duration"} | ({"duration_factor": 1e-6} if seconds else {})


def _is_date(text: str) -> bool:
    try:
        DateReader("mdy")(text)
    except NotATime:
        return False
    return True
