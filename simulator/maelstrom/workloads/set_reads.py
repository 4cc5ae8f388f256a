"""Quotes reads of a set around the element in question, and finds elements that should not be there yet, or at all."""

from collections.abc import Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation
from simulator.judges.consistency.verdict import Verdict
from simulator.maelstrom.values import Json, excerpt, identity
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.counterexamples import abridged, completed_at, counterexample, precedes, sentence
from simulator.maelstrom.workloads.set_full import Analysis

EARLY = N_("A read on {node} returned {element} at {time}, before any client had added it.")
REJECTED = N_("A read on {node} returned {element} at {time}, although {source} rejected its add with error {code}.")


def about_element(element: Json, decisive: Operation, *others: Operation) -> dict[str, object]:
    """The `more` of a verdict: see counterexamples.py."""
    excerpts = {str(read.id): _around(element, read.result) for read in (decisive, *others) if read.f == "read"}
    return {"decisive": decisive.id, "excerpts": excerpts}


def unadded_elements(analysis: Analysis, history: Sequence[Record]) -> list[Verdict]:
    """One warning of each kind at most. Elements are added in ascending order, and a read's integers are sorted."""
    timelines = analysis.timelines
    newest = ((timelines[integers[-1]].add, read) for read, integers in analysis.reads if integers and integers[-1] in timelines)
    early = ((add, read) for add, read in newest if precedes(history[read.id], history[add.id]))
    rejected = ((timeline.add, timeline.known) for timeline in timelines.values() if timeline.add.outcome == "fail" and timeline.known)
    kinds = (("early_element", EARLY, next(early, None)), ("rejected_element", REJECTED, next(rejected, None)))
    return [_warning(model, template, *found, history) for model, template, found in kinds if found]


def _warning(model: str, template: str, add: Operation, read: Operation, history: Sequence[Record]) -> Verdict:
    adder, reader = history[add.id], history[read.id]
    fact = sentence(template, node=reader.node, element=add.value, time=completed_at(reader), source=adder.node, code=adder.error)
    return replace(counterexample(model, fact, reader, [adder]), more=about_element(add.value, read))


def _around(element: Json, elements: list[Json]) -> str:
    """If the element is missing, this shows the gap."""
    if type(element) is int:
        not_below = [(other, place) for place, other in enumerate(elements) if type(other) is int and other >= element]
        place = min(not_below)[1] if not_below else len(elements) - 1
    else:
        place = [*map(identity, elements)].index(identity(element))
    return abridged(elements, [place], lambda item: excerpt(item, 40), context=2)
