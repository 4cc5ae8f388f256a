"""Chooses between columns whose names suit the same role, by what they contain."""

import re
from collections.abc import Collection, Sequence
from decimal import Decimal

import numpy as np

from simulator.engine.clock import S
from simulator.importers.logs.servers import are_addresses
from simulator.importers.logs.times import usual_unit
from simulator.importers.logs.values import BAD, Times, lengths
from simulator.importers.logs.vocabulary import ROLES, is_application_log, plain, unit_of
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.requests import UNKNOWN

Cells = dict[str, list[str]]

RARE = 0.1
"""A column that fewer than this fraction of the lines have is used only if there is no better one."""

_NUMBERS = lengths(Decimal(1_000), ",")
_WHOLE = lengths(Decimal(1), ",")
_SETTING = re.compile(
    r"time_?out|deadline|thresh|budget|expir"
    r"|(^|_)(ttl|limit|max|interval|slo|target_latency|billed|avg|p\d\d|uptime)(_|$)"
)
"""Names of limits and statistics, which are not the duration of one request."""

_PHASE = re.compile(
    r"(^|_)(connect(ion)?|dns|tcp|tls|ssl|handshake|db|sql|query|view|render|queue|wait|client|ttfb|first_byte|headers?|gc"
    r"|cache|redis|auth|waf|init|restore|network|send|overhead)(_|$)"
)
_TOTAL = re.compile(r"(^|_)(total|overall|e2e)(_|$)")
_DELIVERY = re.compile(
    r"(^|_)(receive_time\w*|ingest\w*|observed|collect\w*|insert\w*|index\w*|deliver\w*|upload\w*|flush\w*|export\w*"
    r"|receipt\w*|event_created)(_|$)"
)
_UNLIKELY_TIME_PENALTY = 4.0
_DELIVERY_TIME_PENALTY = 2.5
"""A collector's time of receipt is worse than the request's own time, but better than a column with unlikely values."""

_BEHIND = r"(upstream|ups|backend|target|origin)"
_SERVER = (rf"(^|_){_BEHIND}_?(addr|address|host|server|ip|peer|ip_port)$", r"(^|_)(server_routed|srv_name|backend_server_name)$")
_SERVER_IF_SEVERAL = r"^(server|srv|server_id|served_by|dyno|replica)$"
_SERVER_OR_BACKEND = r"^(upstream|backend)$"
_OWN_HOST = r"^(hostname|host_name|instance(_id)?|(kubernetes_)?pod(_name)?)$"
_BACKEND = r"(^|_)((upstream|backend)_(name|cluster|pool|pool_name)|target_group(_arn)?|proxy_host)$|^(upstream|backend|pool)$"
_CLIENT = (r"(^|_)remote_(addr|address|ip)$", r"(^|_)(client|source|src)_?(ip|addr|address)$", r"^(ip|client)$")


def are_durations(texts: Sequence[str]) -> bool:
    """Whether most of the non-empty `texts` are numbers, with a unit, a decimal comma or an exponent if need be."""
    present = [value for value in _WHOLE.column(texts) if value != UNKNOWN]
    return sum(value != BAD for value in present) * 2 > len(present)


def duration_column(cells: Cells, role: str, taken: Collection[object]) -> str | None:
    """The best column for "duration" or "upstream": one that varies and covers the whole request, not a phase or a timeout."""
    candidates = [name for name in _list_candidates(cells, role) if name not in taken]
    usable = [name for name in candidates if _holds_durations(name, cells[name])]
    rivals = list(usable)
    if role == "duration" and (upstream := duration_column(cells, "upstream", ())):
        rivals.append(upstream)  # it can stand in for a duration that few lines have

    def list_flaws(name: str) -> tuple[bool, ...]:
        """The worst flaw comes first."""
        is_total = _TOTAL.search(plain(name)) is not None
        return _is_constant(cells[name]), is_phase(name), _is_sparse(cells[name]), not _suits(name, role), not is_total

    best = min(without_rare(cells, usable, rivals), key=list_flaws, default=None)
    if best and role == "upstream" and is_phase(best):
        # The time to the response's header covers the upstream's work. Other phases, such as connecting, do not.
        return best if "header" in plain(best) else None
    return best


def _list_candidates(cells: Cells, role: str) -> list[str]:
    """The columns whose name or unit suits the role, in the order of the role's words."""
    named = [name for word in ROLES[role] for name in cells if re.search(word, plain(name))]
    if role == "upstream":
        return named
    named = [name for name in named if not _suits(name, "upstream")]
    # A name in another language suits no role, but a unit still shows that it is a duration.
    unnamed = [name for name in cells if name not in named and not _suits(name, "upstream") and not _suits(name, "demand")]
    return named + [name for name in unnamed if unit_of(name) or _have_units(cells[name])]


def _suits(name: str, role: str) -> bool:
    return any(re.search(word, plain(name)) for word in ROLES[role])


def _holds_durations(name: str, texts: Sequence[str]) -> bool:
    return not is_setting(name) and are_durations(texts) and not _are_epochs(texts)


def without_rare(cells: Cells, names: Sequence[str], rivals: Sequence[str] = ()) -> list[str]:
    """Those of `names` that are not rare beside the fullest of them and of `rivals`."""
    filled = {name: sum(bool(text.strip("- ")) for text in cells[name]) for name in (*names, *rivals)}
    return [name for name in names if filled[name] >= RARE * max(filled.values())]


def without_rare_roles(found: dict[str, str], cells: Cells) -> dict[str, str]:
    """`found` without the columns that few lines have and that would displace a fuller one. A proxy's "-" is a value."""

    def filled(role: str) -> int:
        return sum(bool(text.strip()) for text in cells.get(found.get(role, ""), ()))

    displaces = {"upstream": ("duration",), "demand": ("duration", "upstream"), "key": ("path",)}
    return {role: name for role, name in found.items() if not any(filled(role) < RARE * filled(other) for other in displaces.get(role, ()))}


def is_phase(name: str) -> bool:
    """Whether a duration column of this name covers only a part of a request."""
    return _PHASE.search(plain(name)) is not None


def is_setting(name: str) -> bool:
    """Whether a column of this name holds a limit or a statistic."""
    return _SETTING.search(plain(name)) is not None


def time_penalties(cells: Cells, names: Sequence[str]) -> dict[str, float]:
    """For each candidate timestamp column, how much speaks against it: it is constant, sparse, batched or unrelated to the log's order."""
    parsed = {name: parsed_times(cells[name]) for name in names}
    times = {name: values[values != BAD] for name, values in parsed.items()}
    distinct = {name: np.unique(values) for name, values in times.items()}
    fullest = max(map(len, times.values()), default=0)
    penalties = {}
    for name in times:
        is_sparse = len(times[name]) * 2 < fullest
        is_scattered = len(names) > 1 and _is_scattered(times[name])
        is_unlikely = _is_too_coarse(name, distinct) or is_scattered or is_sparse
        penalties[name] = _UNLIKELY_TIME_PENALTY if is_unlikely else 0.0
        if _DELIVERY.search(plain(name)):
            penalties[name] += _DELIVERY_TIME_PENALTY
    return penalties


def _is_too_coarse(name: str, distinct: dict[str, Column]) -> bool:
    """Whether a column changes far less often than the finest one, and not merely because it counts whole seconds."""
    values = distinct[name]
    most = max(map(len, distinct.values()))
    if not len(values) or len(values) * 3 > most:
        return False
    if len(values) > 1:
        usual_step_ns = float(np.median(np.diff(values)))
        return usual_step_ns > 1.5 * S  # the time of a batch
    # A single value is plausible only if the whole sample lies within about that second.
    finest = [other for other in distinct.values() if len(other) == most]
    return min(map(_span_ns, finest)) > 2 * S or _is_far(name, distinct)


def _is_scattered(times: Column) -> bool:
    """Whether the times jump back and forth over more than an hour, as a user's date of registration does."""
    steps = np.diff(times)
    against_the_trend = min(np.count_nonzero(steps > 0), np.count_nonzero(steps < 0))
    is_unordered = len(steps) > 4 and against_the_trend * 4 > len(steps)
    return bool(is_unordered) and _span_ns(times) > 3600 * S


def _span_ns(times: Column) -> int:
    return int(times.max()) - int(times.min())


def parsed_times(texts: Sequence[str]) -> Column:
    """The timestamps in ns; BAD where there is none."""
    unit = usual_unit(list(texts))
    return Times(unit).column(texts) if unit else np.full(len(texts), BAD)


def balancing_columns(cells: Cells, taken: Collection[object], proxied: bool) -> dict[str, str]:
    """The columns with the upstream server, its backend and the client. `proxied`: the log has upstream times, so a proxy wrote it."""
    free = {name: [text for text in texts if text.strip("- ")] for name, texts in cells.items() if name not in taken}
    server = _find_server_column(cells, free, proxied)
    if server:
        del free[server]
    found = {
        "server": server,
        "backend": _find_label_column(cells, free, [_BACKEND]),
        "client": _find_label_column(cells, free, _CLIENT),
    }
    return {role: name for role, name in found.items() if name}


def _find_server_column(cells: Cells, free: Cells, proxied: bool) -> str | None:
    if named := _find_label_column(cells, free, _SERVER):
        return named
    for name, texts in free.items():
        if re.fullmatch(_BEHIND, plain(name)) and are_addresses(texts):
            return name
    # The remaining names may also mean the proxy or the site, which would have only one value.
    patterns = [_SERVER_IF_SEVERAL]
    if is_application_log(cells) and not proxied:
        patterns.append(_OWN_HOST)
    if _find_label_column(cells, free, [r"^backend(_name)?$"]):
        patterns.append(r"^server_name$")  # beside a backend, this is HAProxy's server and not NGINX's virtual host
    patterns.append(_SERVER_OR_BACKEND)
    return _find_label_column(cells, free, patterns, min_distinct=2)


def _find_label_column(cells: Cells, free: Cells, patterns: Sequence[str], min_distinct: int = 1) -> str | None:
    """The free column of names or addresses that matches the earliest pattern."""
    matching = [name for pattern in patterns for name in free if re.search(pattern, plain(name))]
    labels = [name for name in matching if len(set(free[name])) >= min_distinct and not _are_measurements(free[name])]
    return next(iter(without_rare(cells, labels)), None)


def _is_far(name: str, distinct: dict[str, Column]) -> bool:
    """Whether a column's first time is more than a minute from that of every column that varies."""
    return all(abs(int(values[0]) - int(distinct[name][0])) > 60 * S for values in distinct.values() if len(values) > 1)


def _are_measurements(texts: Sequence[str]) -> bool:
    return any(re.fullmatch(r"\d+\.\d+|\d+ ?m?s", text) for text in texts)


def _have_units(texts: Sequence[str]) -> bool:
    present = [text for text in texts if text.strip("- ")]
    return bool(present) and all(re.fullmatch(r"[\d.]+ ?[nuµμm]?s", text) for text in present)


def _are_epochs(texts: Sequence[str]) -> bool:
    """Whether the numbers are timestamps: large, and all within one percent."""
    values = [float(text) for text in texts if re.fullmatch(r"[0-9]{10,20}(\.[0-9]+)?", text)]
    return len(values) * 2 > len(texts) > 1 and max(values) < 1.01 * min(values) and re.match(r"1[3-9]|2", f"{values[0]:.0f}") is not None


def _is_constant(texts: Sequence[str]) -> bool:
    return len({value for value in _NUMBERS.column(texts).tolist() if value >= 0}) < 2


def _is_sparse(texts: Sequence[str]) -> bool:
    return sum(bool(text.strip()) for text in texts) * 2 < len(texts)
