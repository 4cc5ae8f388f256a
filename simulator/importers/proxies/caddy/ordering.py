"""The order in which Caddy tries directives. Source: sortRoutes in caddyconfig/httpcaddyfile/directives.go of Caddy 2.11."""

from bisect import bisect_left
from collections.abc import Callable, Iterable, Sequence
from typing import TypeVar

from simulator.importers.proxies.caddy.matchers import Matcher
from simulator.importers.proxies.caddy.syntax import Node

T = TypeVar("T")
_DEFAULT_ORDER = (
    "tracing map vars fs root log_append skip_log log_skip log_name header copy_response_headers request_body redir method rewrite uri "
    "try_files basicauth basic_auth forward_auth request_header encode push intercept templates invoke handle handle_path route abort "
    "error copy_response respond metrics reverse_proxy php_fastcgi file_server acme_server"
)
_RUN = 20
_MAX_ORDERS = 1000
"""More than there are directives, with all plugins."""


def rank_directives(options: Iterable[Node]) -> dict[str, int]:
    """The position of each directive, after the global options `order`."""
    order = _DEFAULT_ORDER.split()
    for name, *place in [node.arguments for node in options if node.name == "order" and node.arguments][:_MAX_ORDERS]:
        if name in order:
            order.remove(name)
        if place[1:] and place[1] in order:
            order.insert(order.index(place[1]) + (place[0] == "after"), name)
        else:
            order.insert(len(order) if place == ["last"] else 0, name)
    return {name: position for position, name in enumerate(order)}


def is_more_specific(first: Matcher, second: Matcher) -> bool:
    """Whether a directive goes before another of the same name. Only single paths are compared, the longer first."""
    if len(first.paths) != 1 or len(second.paths) != 1:
        return bool(first.key) and not second.key
    stem, other_stem = first.paths[0].removesuffix("*"), second.paths[0].removesuffix("*")
    return (-len(stem), stem, len(first.paths[0])) < (-len(other_stem), other_stem, len(second.paths[0]))


def sort_like_go(items: Sequence[T], is_less: Callable[[T, T], bool]) -> list[T]:
    """Go's sort.SliceStable. Caddy's comparisons are not transitive, so another stable sort gives another order."""
    result = list(items)
    for inserted in range(len(result)):
        position = inserted
        while position % _RUN and is_less(result[position], result[position - 1]):
            result[position - 1], result[position] = result[position], result[position - 1]
            position -= 1
    size = _RUN
    while size < len(result):
        for start in range(0, len(result), 2 * size):
            result[start : start + 2 * size] = _merge(result[start : start + size], result[start + size : start + 2 * size], is_less)
        size *= 2
    return result


def _merge(left: list[T], right: list[T], is_less: Callable[[T, T], bool]) -> list[T]:
    """Go's symMerge."""
    if not left or not right:
        return left + right
    if len(left) == 1:
        cut = bisect_left(right, True, key=lambda item: not is_less(item, left[0]))
        return right[:cut] + left + right[cut:]
    if len(right) == 1:
        cut = bisect_left(left, True, key=lambda item: is_less(right[0], item))
        return left[:cut] + right + left[cut:]
    half = (len(left) + len(right)) // 2
    low, high = (half - len(right), half) if len(left) > half else (0, len(left))
    cut = bisect_left(range(high), True, low, key=lambda index: is_less(right[half - 1 - index], left[index]))
    return _merge(left[:cut], right[: half - cut], is_less) + _merge(left[cut:], right[half - cut :], is_less)
