"""Numbers the requests of a pool by route and method, with no more kinds than a scenario can have request classes."""

from collections import Counter
from collections.abc import Callable, Hashable

import numpy as np

from simulator.scenarios.recordings.columns import Column, numbered, slices
from simulator.scenarios.recordings.kinds import RequestKind
from simulator.scenarios.recordings.methods import METHODS
from simulator.scenarios.recordings.requests import UNKNOWN
from simulator.systems.load_balancer.config.workload import CLASSES_AT_MOST

_METHODS = ("", *METHODS)

FindSettings = Callable[[int | None], Hashable]


def number_kinds(positions: Column, methods: Column | None, find_settings: FindSettings) -> tuple[Column, tuple[RequestKind, ...]]:
    """The column `kind` and the kinds, most requests first.

    positions: each row's route. methods: indices into METHODS. Both may be UNKNOWN.
    """
    codes = (positions - UNKNOWN) * len(_METHODS) + (0 if methods is None else methods - UNKNOWN)
    totals: Counter[int] = Counter()
    for chunk in slices(codes):
        values, counts = np.unique(chunk, return_counts=True)
        totals.update(dict(zip(values.tolist(), counts.tolist(), strict=True)))
    found = Counter({_decode(code): totals[code] for code in sorted(totals)})
    merged = _merge_rarest([kind for kind, _ in found.most_common()], find_settings)
    numbers = {kind: number for number, kind in enumerate(dict.fromkeys(merged.values()))}
    return np.array([numbers[merged[kind]] for kind in found], np.int16)[numbered(codes)], tuple(numbers)


def _decode(code: int) -> RequestKind:
    place, method = divmod(code, len(_METHODS))
    return RequestKind(place + UNKNOWN if place else None, _METHODS[method])


def _merge_rarest(kinds: list[RequestKind], find_settings: FindSettings) -> dict[RequestKind, RequestKind]:
    """What each kind counts as. Rare kinds with the same settings become one, which has no method and the busiest of their routes.

    If even the settings are too many, the rarest of them lose their route.
    """
    if len(kinds) <= CLASSES_AT_MOST:
        return {kind: kind for kind in kinds}
    for kept in range(CLASSES_AT_MOST - 1, -1, -1):
        merged: dict[Hashable, RequestKind] = {}
        for kind in kinds[kept:]:
            merged.setdefault(find_settings(kind.position), RequestKind(kind.position, ""))
        if kept + len(merged) <= CLASSES_AT_MOST:
            break
    else:
        merged = dict(list(merged.items())[: CLASSES_AT_MOST - 1])
    rare = {kind: merged.get(find_settings(kind.position), RequestKind(None, "")) for kind in kinds[kept:]}
    return {kind: rare.get(kind, kind) for kind in kinds}
