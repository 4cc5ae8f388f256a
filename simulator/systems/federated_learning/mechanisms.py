"""Notes on what shaped a training: attackers, recovery, deadlines, the aggregator, non-IID data and slow uploads."""

from collections.abc import Iterator
from functools import partial
from itertools import pairwise
from math import fsum

from simulator.engine.clock import S
from simulator.engine.findings import Duration, FinishedRun, Observation, Text, plural
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.parts.occurrences import make_gauges, observe_occurrences, read_final
from simulator.systems.federated_learning.client import Client
from simulator.systems.federated_learning.comparison import SMALLEST_ACCURACY
from simulator.systems.federated_learning.config import Config
from simulator.systems.federated_learning.measures import server_of

COUNTED = {
    "poisoning": (N_("{count} client poisoned its updates"), N_("{count} clients poisoned their updates")),
    "checkpoint": (
        N_("the server restarted {count} interrupted round from its checkpoint"),
        N_("the server restarted {count} interrupted rounds from its checkpoint"),
    ),
    "unmasking": (
        N_("secret shares removed the masks of {count} dropped client"),
        N_("secret shares removed the masks of {count} dropped clients"),
    ),
}
"""By kind of finding."""
MISSED = (N_("{count} client missed the deadline"), N_("clients missed the deadline {count} times"))
ABOUT_ACCURACY = ("no_violation", "learning", "weak_digit")
"""The findings that the data and the aggregator can explain."""


def observe_mechanisms(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Those that a fault set off come before those that the options imply."""
    note, options = partial(Observation, severity="note", gauge="accuracy", extends_headline=True), run.options
    for kind, forms in COUNTED.items():
        yield from observe_occurrences(run, kind, "note", forms, "accuracy")
    if missed := run.metric("missed"):
        yield note("deadline", claim=plural(missed, MISSED), evidence={"count": missed})
    is_attacked = options.attack.attackers or any(action.kind == "attack" for action in run.actions)
    if options.aggregator != "mean" and run.metric("rounds") and not is_attacked:
        claim = Text(N_("robust aggregation was used although every client was honest"))
        yield note("aggregator", claim=claim, extends_headline=ABOUT_ACCURACY)
    if options.data.split != "equal" and (falls := read_final(run, "falls")) > 1:
        claim = Text(N_("accuracy oscillated on non-IID data, falling {count} times"), count=falls)
        detail = Text(N_("Falls of under {points} percentage points are not counted."), points=100 * SMALLEST_ACCURACY)
        yield note("oscillation", claim=claim, details=[detail], evidence={"count": falls}, extends_headline=ABOUT_ACCURACY)
    upload_s, round_s = read_final(run, "upload_ms") / 1000, run.metric("round_s")
    if round_s and upload_s > round_s - upload_s:
        claim = Text(N_("uploads averaged {upload} in rounds of {round}"), upload=Duration(upload_s * S), round=Duration(round_s * S))
        yield note("uploads", claim=claim, evidence={"upload_s": upload_s, "round_s": round_s}, extends_headline=("no_violation", "rounds"))


def count_falls(world: World[Config]) -> int:
    """The rounds that lost enough accuracy to matter."""
    return sum(before.accuracy - after.accuracy >= SMALLEST_ACCURACY for before, after in pairwise(server_of(world).curve))


def average_upload_ms(world: World[Config]) -> float | None:
    """The mean time that uploading an update took."""
    meters = [client.meter for client in world.of(Client)]
    updates = sum(meter.updates for meter in meters)
    return 1000 * fsum(meter.upload_s for meter in meters) / updates if updates else None


GAUGES = {**make_gauges(*COUNTED), "falls": count_falls, "upload_ms": average_upload_ms}
