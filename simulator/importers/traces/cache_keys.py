"""Fits the keys and the TTL of a cache to its traced lookups. They decide how quickly it refills after a flush."""

from collections import Counter
from collections.abc import Callable, Sequence
from math import exp, log
from typing import NamedTuple

import numpy as np

from simulator.importers.traces.arrays import Times
from simulator.importers.traces.cache_aside import Lookup

MAX_KEYS, MIN_TTL_S, MAX_TTL_S = 100_000, 0.001, 86_400.0
_MIN_REPEATS = 40


class Keys(NamedTuple):
    """A Zipf distribution. is_guessed: the traces do not identify the keys."""

    size: int = 1000
    skew: float = 0.8
    is_guessed: bool = True


def fitted_keys(lookups: Sequence[Lookup]) -> Keys:
    """The distribution with as many distinct keys, and as many pairs of equal ones, as the statements or else the URLs show."""
    ordered = sorted(lookups)
    for keys in ([lookup.statement for lookup in ordered], [lookup.url for lookup in ordered]):
        if _are_keys(keys, ordered):
            counts = np.array(list(Counter(keys).values()), float)
            pairs = float(counts @ (counts - 1)) / len(keys) / (len(keys) - 1)
            fits = [Keys(_key_count(skew / 10, len(keys), len(counts)), skew / 10, False) for skew in range(21)]
            return min(fits, key=lambda fit: _mismatch(fit, len(keys), len(counts), pairs))
    return Keys()


def _are_keys(keys: list[int], lookups: Sequence[Lookup]) -> bool:
    """Whether a value that was looked up a moment ago misses far less often than others. Statements are often masked."""
    last: dict[int, int] = {}
    repeats = []
    for key, lookup in zip(keys, lookups, strict=True):
        repeats += [(lookup.at_ns - last[key], lookup.is_miss)] if key in last else []
        last[key] = lookup.at_ns
    if len(repeats) < _MIN_REPEATS or len(last) < 5:
        return False
    soon = sorted(repeats)[: len(repeats) // 2]
    return sum(is_miss for _time, is_miss in soon) / len(soon) < 0.6 * sum(lookup.is_miss for lookup in lookups) / len(lookups)


def _shares(count: int, skew: float) -> Times:
    weights = np.arange(1.0, count + 1) ** -skew
    shares: Times = weights / weights.sum()
    return shares


def _distinct(count: int, skew: float, lookups: int) -> float:
    return float(-np.expm1(-lookups * _shares(count, skew)).sum())


def _key_count(skew: float, lookups: int, distinct: int) -> int:
    return round(_solve(lambda count: _distinct(round(count), skew, lookups) >= distinct, min(distinct, MAX_KEYS), MAX_KEYS))


def _mismatch(fit: Keys, lookups: int, distinct: int, pairs: float) -> float:
    shares = _shares(fit.size, fit.skew)
    return abs(log(float(shares @ shares) / pairs)) + 5 * abs(log(_distinct(fit.size, fit.skew, lookups) / distinct))


def fitted_ttl_s(keys: Keys, lookups_per_s: float, miss_share: float) -> float:
    """The TTL at which this share of the lookups miss: a key that is looked up at the rate r misses once in 1 + r * TTL."""
    shares = _shares(keys.size, keys.skew)
    return _solve(lambda ttl_s: float((shares / (1 + lookups_per_s * shares * ttl_s)).sum()) <= miss_share, MIN_TTL_S, MAX_TTL_S)


def _solve(is_enough: Callable[[float], bool], low: float, high: float) -> float:
    """The lowest value between the bounds that is enough, or else the upper bound."""
    for _halving in range(16):
        middle = exp((log(low) + log(high)) / 2)
        low, high = (low, middle) if is_enough(middle) else (middle, high)
    return high
