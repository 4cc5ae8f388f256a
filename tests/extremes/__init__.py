"""A seeded generator of valid but extreme scenario documents, derived from each system's option schema.

Every document passes `parse`, but run creation may still reject it as too large. Distributions that need an uploaded recording are left
out.
"""

import random
from collections.abc import Iterator
from itertools import islice

from simulator.engine.clock import MAX_NS, S
from tests.extremes import diagrams
from tests.extremes.options import Json, base_config, settings
from tests.extremes.repair import applied, document_of

SYSTEMS = (
    "architecture",
    "edge",
    "federated_learning",
    "load_balancer",
    "map_reduce",
    "multi_paxos",
    "paxos",
    "raft",
    "replicated_log",
    "replicated_store",
    "sharded_files",
    "two_phase_commit",
)
DURATIONS_S = (0.001, 1, 60, 3600, 30 * 86_400, MAX_NS // S)
"""Includes both bounds and the longest run that a member may request."""


def one_at_a_time(system: str, piece: int = 0, pieces: int = 1) -> Iterator[tuple[str, Json]]:
    """Yield (label, document) for each option at each of its bounds and choices, with the other options at their defaults where possible.

    If other options rule out the bound itself, the label ends with the nearest valid value. A duration that `parse` rejects is shortened.
    With `pieces`, only one of that many interleaved parts is generated.
    """
    base = base_config(system)
    for duration_s in DURATIONS_S[piece::pieces]:
        yield f"duration_s={duration_s}", document_of(system, base, duration_s)
    for setting in settings(system)[piece::pieces]:
        found = applied(system, base, setting)
        if found is not None:
            config, value = found
            yield setting.label + ("" if value == setting.value else f" (nearest: {value})"), document_of(system, config)
    if system == "architecture":
        for label, config in islice(diagrams.extreme(), piece, None, pieces):
            yield f"diagram: {label}", document_of(system, config, 10)


def shortened(document: Json) -> Iterator[Json]:
    """`document`, then the same with a third of the duration each time, down to a second: the first to be admitted is near a budget."""
    yield document
    while document["duration_s"] > 1:
        document = document | {"duration_s": max(1, document["duration_s"] // 3)}
        yield document


def drawn(system: str, seed: int) -> Json:
    """A random document with many options at their bounds at once; deterministic for a given seed."""
    rng = random.Random(f"{system}/{seed}")
    config = base_config(system)
    for setting in rng.sample(settings(system), rng.choice((4, 12, 40))):
        found = applied(system, config, setting)
        config = config if found is None else found[0]
    if system == "architecture" and rng.random() < 0.5:
        config |= diagrams.drawn(rng) | {"threats": {}, "agreements": [], "functions_at_work": None}
    return document_of(system, config, rng.choice(DURATIONS_S)) | {"seed": seed}
