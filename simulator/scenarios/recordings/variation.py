"""Varies a fitted recording within the uncertainty of its fit."""

from collections.abc import Mapping
from dataclasses import replace
from math import exp
from statistics import NormalDist

import numpy as np

from simulator.engine.chance import key, uniform
from simulator.engine.clock import MAX_NS
from simulator.engine.draws import uniforms_at
from simulator.scenarios.document import ScenarioDocument, configured
from simulator.scenarios.recordings.columns import parts
from simulator.scenarios.recordings.current import MAX_WORKERS
from simulator.scenarios.recordings.fitted import Explanation
from simulator.scenarios.recordings.recording import Recording
from simulator.systems.load_balancer.config import SLOTS_AT_MOST

MIN_EXCHANGED = 0.04
"""Even an exact fit does not determine the order in which close requests will reach the proxy."""

NEIGHBOURS, DISTANT = 7, 997
"""How far apart two requests are that exchange their work: if much is known about each request, and if nothing is."""


def replays_service_times(document: ScenarioDocument) -> bool:
    """Whether `document` is a load balancer that takes its service times from a recording."""
    return document.system == "load_balancer" and document.config["service"]["law"] == "recorded"


def fitted_recording(document: ScenarioDocument, inputs: Mapping[str, Recording]) -> tuple[str, Recording] | None:
    """The key and the recording whose estimated service times `document` replays on a load balancer, if any."""
    if not replays_service_times(document):
        return None
    name = document.config["arrivals"]["recording"]
    recording = inputs.get(name)
    if recording is None or recording.demand_ns is None or not (recording.fitted and recording.fitted.work_error):
        return None
    return name, recording


def varied(recording: Recording, factor: float, seed: int | None = None) -> Recording:
    """`recording` with its work multiplied by `factor`. With a `seed`, requests also exchange work as far as the fit is unsure of it."""
    assert recording.demand_ns is not None and recording.fitted is not None, "the work was estimated"
    demand = np.empty_like(recording.demand_ns)
    share = min(max(recording.fitted.unsure, MIN_EXCHANGED), 1.0)
    for part in parts(len(demand)):
        work = np.minimum(recording.demand_ns[part] * factor, MAX_NS).astype(np.int64)
        if seed is not None:
            stream = key(seed, "recording/exchange")
            distance = 1 + int(uniform(stream, 0) * min(DISTANT if share == 1.0 else NEIGHBOURS, len(work) // 2))
            first = np.flatnonzero(np.arange(max(len(work) - distance, 0)) // distance % 2 == 0)
            first = first[uniforms_at(stream, part.start + first + 1) < share]
            if recording.endpoint is not None:
                first = first[recording.endpoint[part][first] == recording.endpoint[part][first + distance]]
            work[first], work[first + distance] = work[first + distance], work[first]
        demand[part] = work
    return replace(recording, demand_ns=demand)


def explained(document: ScenarioDocument, recording: Recording, explanation: Explanation) -> ScenarioDocument:
    """`document` with the workers that its servers have under `explanation`, unless the user has set another number."""
    assert recording.fitted is not None, "the work was estimated"
    groups, fitted = document.config["servers"], {group.workers for group in recording.fitted.groups}
    if explanation.workers == 1.0 or any(group["slots"] not in fitted for group in groups):
        return document
    most = min(MAX_WORKERS, SLOTS_AT_MOST // sum(group["count"] for group in groups))
    servers = [group | {"slots": min(max(round(group["slots"] * explanation.workers), 1), most)} for group in groups]
    return configured(document, document.config | {"servers": servers})


def drawn(document: ScenarioDocument, inputs: Mapping[str, Recording], seed: int) -> tuple[ScenarioDocument, Mapping[str, Recording]]:
    """The scenario and inputs for one seed of an experiment: a random draw from what the fit leaves open.

    Half of the seeds use the best explanation of the log, and the others share its rivals.
    """
    found = fitted_recording(document, inputs)
    if found is None:
        return document, inputs
    (name, recording), stream = found, key(seed, "recording/fit")
    assert recording.fitted is not None, "the work was estimated"
    factor, rivals = exp(NormalDist(0.0, recording.fitted.work_error).inv_cdf(uniform(stream, 0))), recording.fitted.explanations
    if (choice := int(uniform(stream, 1) * 2 * len(rivals))) < len(rivals):
        document, factor = explained(document, recording, rivals[choice]), factor * rivals[choice].work
    return document, {**inputs, name: varied(recording, factor, seed)}
