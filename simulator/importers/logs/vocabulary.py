"""Recognises column names for timestamps, durations, service demand, units, status codes and paths."""

import re
from collections.abc import Iterable
from statistics import median

UNIT_SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1.0}
"""Seconds per duration unit."""

_UNITS = (
    ("ns", r"ns|nanos?|nsecs?|nanoseconds?|纳秒"),
    ("us", r"us|µs|μs|micros?|usecs?|microseconds?|微秒"),
    ("ms", r"ms|millis?|msecs?|milliseconds?|毫秒"),
    ("s", r"s|secs?|seconds?|秒"),
)

_CLOCK = r"time|date|stamp|arriv|start|begin|^ts$|^t$|^at$|时间|日期"
_LENGTH = (
    r"duration|elapsed|latency|took|taken|(request|response|resp|req|processing|run|exec\w*|total|connect)_time(?!stamp)|^rt$|^cost$"
    r"|^(reqtime|resptime|ptime|process_time|dur)(_|$)|^time_spent"
    r"|耗时|时长|响应时间"
)
_AMOUNT = r"size|bytes|tokens|count|length|大小|数量"

FUNCTION = r"^(hash_?)?func(tion)?(_?(name|id|hash|key))?$|^函数"
"""Columns that identify the invoked function."""

REQUEST_ID = (r"(^|_)(req|request)_?id$", r"(^|_)(correlation|trace|transaction)_?id$")
"""Columns that identify a request, and columns that identify all requests of one operation."""

_APPLICATION = {"level", "log_level", "levelname", "lvl", "severity", "logger", "msg", "message", "event", "m", "mt", "message_template"}

ROLES: dict[str, tuple[str, ...]] = {
    "upstream": (r"(upstream|backend|origin(?!al)|target)\w*(time(?!stamp)|duration|latency)", r"^(urt|apptime)$"),
    "duration": (_LENGTH,),
    "demand": (r"service_time|cpu_time|^(work|demand)$", r"(generated|output|completion|response)_?tokens?|output_length", r"tokens"),
    "status": (r"(^|_)(http_)?status(_code)?$", r"^(response_|resp_|http_|return_)?code$", r"^sc_status$", r"状态码?"),
    "method": (r"(^|_)(method|verb)$", r"方法"),
    "path": (r"^req(uest)?$", r"(^|_)(path|uri|url|endpoint|route|resource|uri_stem)$", r"^(label|operation|name)$", r"路径|接口|地址"),
    "query": (r"(^|_)(query|query_string|args|uri_query)$",),
    "key": (r"^(cache_)?key$", r"^obj(ect)?_id$", FUNCTION),
}
"""Column name patterns for each role, most reliable first."""


def plain(name: str) -> str:
    """`name` in snake case: "Response Time (ms)" and "responseTimeMs" both become response_time_ms."""
    parted = re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", name)
    return re.sub(r"[^\w%µμ]+", "_", parted).strip("_").lower()


def normalized(name: str) -> str:
    """`name` without case and separators, so that timeStamp, TIMESTAMP and "Time Stamp" are equal."""
    return re.sub(r"[\W_]+", "", name).lower()


def is_application_log(columns: Iterable[str]) -> bool:
    """Whether the columns are those of a logging library, whose lines can be about anything."""
    return not _APPLICATION.isdisjoint(map(plain, columns))


def is_clock(name: str) -> bool:
    """Whether a column of this name could be a timestamp."""
    name = plain(name)
    return bool(re.search(_CLOCK, name)) and not is_length(name)


def is_length(name: str) -> bool:
    """Whether a column of this name is a duration or an amount, and so not a timestamp."""
    return bool(re.search(f"{_LENGTH}|{_AMOUNT}", plain(name)))


def is_end(name: str) -> bool:
    """Whether the column is an end time."""
    return bool(re.search(r"(^|_)(end|ended|finish|finished|complete|completed|done|closed|stop|stopped)(_|$)|结束", plain(name)))


def is_start(name: str) -> bool:
    """Whether the column is a start time."""
    return bool(re.search(r"(^|_)(start|started|begin|begun|arrival|arrived|received|created)(_|$)|开始", plain(name)))


def unit_of(name: str) -> str | None:
    """The unit in a column name: "ms" for "took_ms" and "Latency [ms]"."""
    words = plain(name).split("_")
    return next((unit for unit, known in _UNITS for word in reversed(words[1:]) if re.fullmatch(known, word)), None)


def likely_unit(texts: Iterable[str], apache: bool = False) -> str:
    """Guess the unit of durations from their magnitude. Callers must report it as a guess.

    With `apache`, integers are %D (microseconds) or %T (seconds).
    """
    written = [text.replace(",", ".") for text in texts if re.fullmatch(r"\d+([.,]\d+)?([eE][-+]?\d+)?", text)]
    values = [float(text) for text in written]
    middle = median([value for value in values if value] or [0.0])
    if any(not value.is_integer() for value in values) or any("." in text for text in written):
        return "s" if middle < 10 else "ms"
    if apache:
        return "s" if 0 in values and max(values) < 60 else "us"
    return next((unit for unit, limit in (("ms", 6e4), ("us", 6e7)) if middle < limit), "ns")
