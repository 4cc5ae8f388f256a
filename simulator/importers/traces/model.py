"""What a diagram is built from: the traced requests without their queueing, the limits that caused it, and the caches."""

from typing import NamedTuple

from simulator.importers.traces.cache_aside import CacheAsides, cache_asides
from simulator.importers.traces.graph import CallGraph, with_visits
from simulator.importers.traces.queueing.inference import Inference
from simulator.importers.traces.queueing.limits import Given, Limits
from simulator.importers.traces.traffic import Traffic


class Model(NamedTuple):
    """graph: with the service times."""

    graph: CallGraph
    limits: Limits
    cache_asides: CacheAsides


def model_of(graph: CallGraph, traffic: Traffic, given: Given, by_slowdown: bool) -> Model:
    """The model of a traced graph. See Inference for `by_slowdown`."""
    inference = Inference(graph, traffic, given, by_slowdown)
    asides = cache_asides(graph, inference.retiming)
    return Model(with_visits(graph, inference.retiming.applied()), inference.limits, asides)
