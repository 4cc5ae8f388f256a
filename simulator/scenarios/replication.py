"""Replications of a Scenario: the pilot that finds the warm-up, and the record of one seed, JSON values only.

RECORD: {"seed", "stable", "sent", "ok", "failed", "events", "span_s", "utilisation", "offered_per_s", "goodput_per_s",
"throughput_per_s", "server_hours", "worst_ns", "worst_in_system", "outcomes", "extras"}, of a stable one "mean_ms" and each
of PERCENTILES (null where nothing was answered), of an unstable one "template" and "values" of the judge's
sentence; "unanswered": requests that failed, or that hang at the end; where a limit was asked for, "asked": those of which one
knows whether they kept it, and "within": the share of these that did, 0 of an unstable one; "breaches": the keys of violated invariants, if any;
"failed_or_late": where the plan has `late_ms`, the share of requests that failed, took longer, or are open and older.
"""

from collections.abc import Callable, Mapping
from math import ceil

from simulator.engine.metrics import percentiles
from simulator.engine.action import ActionRefused
from simulator.engine.clock import MS
from simulator.engine.replication import Order, Replication
from simulator.judges.objective import Objective
from simulator.judges.statistics import mser5
from simulator.judges.tail import NOTHING, Tail
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.variation import drawn, fitted_recording
from simulator.scenarios.replayed import replayed

SAMPLES = 128
"""How often a replication looks at its queues, for the judge of stability: four times for each of its batches."""

PILOT_SAMPLES = 1000
LEAST_SHARE = 0.01
"""The warm-up is at least this share of a replication, so that a lucky pilot does not decide alone."""

LEAST_SHARE_OF_LOSS = 0.1
"""The same where servers are down from the beginning: those who must notice it have noticed it by then."""

RESAMPLED = "resampled"
"""The key that marks a record as measured on a resampled day."""

ESTIMATED = "estimated"
"""The key that marks a record as measured with a draw from the uncertainty of a fit."""

PERCENTILES = {f"{name}_ms": share for name, share in percentiles.PERCENTILES.items()}


def pilot(document: ScenarioDocument, seed: int, inputs: Mapping, beat: Callable[[], None] = lambda: None) -> int:
    """The warm-up in ns that MSER-5 finds in the requests in the system of a run of its own, at 1,000 even times.

    The pilot's seed is none of those that are measured, so what is left out does not depend on what is measured.
    """
    found = replicated(document, seed, 0, PILOT_SAMPLES, inputs, beat, levels_only=True)
    return ceil(document.duration_ns * mser5(found.levels) / len(found.levels))


def record(document: ScenarioDocument, seed: int, warm_ns: int, inputs: Mapping, limit_ms: float | None = None,
           beat: Callable[[], None] = lambda: None, late_ms: float | None = None) -> tuple[dict, Tail]:
    """(RECORD, latencies) of one seed; the latencies of an unstable one are left out.

    limit_ms: how soon an answer must come, instead of what the document's objective says. late_ms: that of the plan.
    """
    objective = document.objective if limit_ms is None else Objective(below_ms=float(limit_ms))
    estimated = fitted_recording(document, inputs) is not None
    document, inputs = drawn(document, inputs, seed)
    late_ns = None if late_ms is None else round(late_ms * MS)
    found = replicated(document, seed, warm_ns, SAMPLES, inputs, beat, objective, late_ns=late_ns)
    tail = Tail(found.latencies, found.shortest, found.longest)
    made = {"seed": seed, "stable": found.stable, **found.scalars, "outcomes": found.outcomes, "extras": found.extras}
    if late_ns is not None:
        counted = made["ok"] + made["failed"] + made.pop("overdue", 0)
        made["failed_or_late"] = (counted - tail.within(late_ns)) / counted if counted else None
    if any(how.get("resampled") for how in document.replays().values()):
        made[RESAMPLED] = True
    if estimated:
        made[ESTIMATED] = True
    if objective is not None:
        if "timely" not in made:  # a system that does not say it itself
            limit_ms = objective.below_ms
            made |= {"asked": made["ok"] + made["failed"], "timely": made["ok"] if limit_ms is None else tail.within(round(limit_ms * MS))}
        timely, asked = made.pop("timely"), made["asked"]
        made["within"] = timely / asked if found.stable and asked else 0.0
    if not found.stable:
        return made | {"template": found.template, "values": found.values}, Tail(NOTHING)
    return made | latencies(tail), tail


def latencies(tail: Tail) -> dict:
    """{"mean_ms", "p50_ms", ...} of a Tail, null where it is empty."""
    found = {"mean_ms": tail.mean if tail.count else None} | dict(zip(PERCENTILES, tail.quantiles(PERCENTILES.values()), strict=True))
    return {name: None if ns is None else ns / MS for name, ns in found.items()}


def least_warm_up(document: ScenarioDocument, lost: int = 0) -> int:
    """The warm-up in ns that is left out whatever a pilot says."""
    share = LEAST_SHARE_OF_LOSS if lost else LEAST_SHARE
    return max(document.warm_up_ns, ceil(document.duration_ns * share))


def replicated(document: ScenarioDocument, seed: int, warm_ns: int, samples: int, inputs: Mapping, beat: Callable[[], None] = lambda: None,
               objective: Objective | None = None, levels_only: bool = False, late_ns: int | None = None) -> Replication:
    """Run one seed for its numbers only."""
    actions = tuple(sorted(document.deeds(), key=lambda action: action.at_ns))
    order = Order(document.duration_ns, warm_ns, samples, actions, replayed(document, inputs, seed, actions), beat, objective, levels_only,
                  late_ns)
    try:
        return document.facts.experiments.replicate(document.options, seed, order)
    except ActionRefused as refused:
        raise Mistake("actions", Phrase("{field}: {said}", field="actions", said=Phrase(refused.template, **refused.values))) from None
