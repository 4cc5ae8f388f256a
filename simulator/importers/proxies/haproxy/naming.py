"""Names a route by its condition, in the user's words, and tells how much traffic it usually carries."""

import re
from collections.abc import Sequence

from simulator.importers.proxies.haproxy.conditions import Requirement
from simulator.importers.proxies.route_signs import are_side_paths, mentions_upgrade
from simulator.importers.proxies.routing import Kind

_HOST = re.compile(r"(?:req\.f?)?hdr\(host\b|ssl_fc_sni|req[._]ssl_sni", re.I)
_PATH = re.compile(r"(?:path|pathq|url|base|baseq)(?:,|$)")
_WITH_QUERY = re.compile(r"pathq|url|baseq")
_FROM_START = ("beg", "str", "dir")
_FETCH = re.compile(r"[\w.]*(?:hdr|cook|param|urlp)\w*\([\w-]+\)|[\w.]*")
_NAMED_AT_MOST = 3


def name_route(alternatives: Sequence[Sequence[Requirement]], written: Sequence[str]) -> str:
    """Such as `api.example.com/v1`. A condition that needs no host or path is given as written, without its patterns."""
    names = list(dict.fromkeys(map(_name_alternative, alternatives)))
    return _join(names) if names and all(names) else _drop_patterns(written[written[:1] == ["if"] :]) or "/"


def classify(alternatives: Sequence[Sequence[Requirement]]) -> Kind:
    """A route that takes all paths of a host is that site's catch-all."""
    return min(map(_classify_alternative, alternatives), default=Kind.CATCH_ALL)


def _drop_patterns(written: Sequence[str]) -> str:
    """Of an ACL in braces only its fetch stays, because the value of a header, cookie or parameter may be a credential."""
    kept: list[str] = []
    is_inside = False
    for word in written:
        if kept and kept[-1] in ("{", "!{"):
            kept += [_FETCH.findall(word)[0], "…"]
            is_inside = True
        elif word == "}" or not is_inside:
            kept.append(word)
            is_inside = False
    return " ".join(kept)


def _name_alternative(required: Sequence[Requirement]) -> str:
    """A pattern that can match anywhere in a query may be a credential."""
    required = [each for each in required if each.method in _FROM_START or not _WITH_QUERY.match(each.expression)]
    host, path, method = (
        _join([value for each in required if is_wanted(each.expression) for value in _list_named(each)])
        for is_wanted in (_HOST.match, _PATH.match, "method".__eq__)
    )
    place = host + path if path.startswith("/") and "," not in host + path else f"{host} {path}".strip()
    return place and f"{method} {place}".strip()


def _list_named(required: Requirement) -> list[str]:
    """Many files repeat -i before each value."""
    return [value for value in required.values[: 2 * _NAMED_AT_MOST + 1] if value != "-i"]


def _join(names: Sequence[str]) -> str:
    return ", ".join([*names[:_NAMED_AT_MOST], *["…"] * (len(names) > _NAMED_AT_MOST)])


def _classify_alternative(required: Sequence[Requirement]) -> Kind:
    paths = [each for each in required if _PATH.match(each.expression)]
    values = [value for each in paths for value in each.values[: _NAMED_AT_MOST + 1]]
    others = [each.expression for each in required if not _PATH.match(each.expression) and not _HOST.match(each.expression)]
    is_challenge = bool(values) and all(value.startswith("/.well-known/acme") for value in values)
    if is_challenge or are_side_paths(values) or mentions_upgrade(others):
        return Kind.SIDE
    if set(others) - {"ssl_fc", "dst_port", "always_true"} or any(each.method not in ("beg", "dir") for each in paths):
        return Kind.SPECIFIC
    return Kind.PREFIX if paths and "/" not in values else Kind.CATCH_ALL
