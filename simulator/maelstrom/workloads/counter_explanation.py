"""Explains a wrong final value of a counter. Adds are not distinguishable, so it can only name those that would account for it."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import cast

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import Verdict
from simulator.maelstrom.values import excerpt
from simulator.maelstrom.workloads.base import Record
from simulator.maelstrom.workloads.counterexamples import Sentence, completed_at, counterexample, joined, restated, sentence
from simulator.maelstrom.workloads.histories import MAX_LISTED

MAX_SUSPECTS = 2
"""With more candidates than this, the counterexample includes none of them."""
TOO_HIGH = N_("The final read on {node} is {difference} too high: it returned {value}, but the acknowledged adds sum to {sum}.")
TOO_LOW = N_("The final read on {node} is {difference} too low: it returned {value}, but the acknowledged adds sum to {sum}.")
OFF = N_(
    "The final read on {node} is off by at least {difference}: it returned {value}, but the acknowledged adds sum to {sum}, and with the "
    "indeterminate adds only these values are possible: {sums}."
)
OTHER_NODES = N_("Final reads on other nodes: {reads}.")
ONLY_OWN = N_("The value equals the sum of the adds that {node} itself acknowledged.")
REPEATED = N_("Counting one of these adds twice would account for the difference: {adds}.")
MISSED = N_("Missing one of these adds would account for the difference: {adds}.")
APPLIED = N_("Applying one of these failed adds would account for the difference: {adds}.")
SEVERAL = N_("No single acknowledged add, missed or counted twice, accounts for the difference. Acknowledged adds by node: {adds}.")


def explained(verdict: Verdict, read: Record, history: Sequence[Record], possible: Sequence[tuple[int, int]]) -> Verdict:
    """The violation by the final `read`, restated. possible: the values that it could have returned, as closed intervals."""
    value = total_of(read)
    difference = min((value - end for interval in possible for end in interval), key=abs)
    template = OFF if possible[0][0] < possible[-1][1] else TOO_HIGH if difference > 0 else TOO_LOW
    facts = [sentence(template, **verdict.values, difference=excerpt(abs(difference)))]
    finals = {record.node: record for record in history if record.final and record.outcome == "ok" and record.node != read.node}
    others = sorted(finals.values(), key=lambda record: (record.result == value, record.id))
    if others:
        facts.append(sentence(OTHER_NODES, reads=_listed([f"{record.node} → {excerpt(record.result, 24)}" for record in others])))
    adds = [record for record in history if record.f == "add" and record.value]
    causes = [*_causes(read, adds, lambda error: any(low <= value - error <= high for low, high in possible))]
    suspects = [add for _fact, candidates in causes for add in candidates]
    shown = [*others[:1], *(suspects if len(suspects) <= MAX_SUSPECTS else ())]
    found = counterexample(verdict.model, joined([*facts, *(fact for fact, _candidates in causes)]), read, shown)
    return replace(restated(verdict, found), smallest=not shown)


def delta_of(add: Record) -> int:
    """What an add adds."""
    return cast(int, add.value)


def total_of(read: Record) -> int:
    """What a successful read returned. Any reply but an integer would have failed the read."""
    return cast(int, read.result)


def _causes(read: Record, adds: Sequence[Record], fits: Callable[[int], bool]) -> Iterator[tuple[Sentence, list[Record]]]:
    """fits: whether the read would be right without an error of this size."""
    by_node: dict[str, list[int]] = {}
    for add in adds:
        if add.outcome == "ok":
            by_node.setdefault(add.node, []).append(delta_of(add))
    if read.node in by_node and sum(by_node[read.node]) == read.result:
        yield sentence(ONLY_OWN, node=read.node), []
    is_explained = False
    for template, outcomes, factor in ((REPEATED, ("ok", "info", None), 1), (MISSED, ("ok",), -1), (APPLIED, ("fail",), 1)):
        if found := [add for add in adds if add.outcome in outcomes and fits(factor * delta_of(add))]:
            is_explained = True
            yield sentence(template, adds=_listed([f"{add.value:+} ({add.node}, {completed_at(add)})" for add in found])), found
    if by_node and not is_explained:
        yield sentence(SEVERAL, adds=_listed([f"{node}: {_sum(deltas)}" for node, deltas in sorted(by_node.items())])), []


def _sum(deltas: Sequence[int]) -> str:
    terms = " ".join(f"{delta:+}" for delta in deltas[:MAX_LISTED])
    return terms if len(deltas) == 1 else f"{terms}{' …' * (len(deltas) > MAX_LISTED)} = {sum(deltas)}"


def _listed(items: Sequence[str]) -> str:
    return "; ".join(items[:MAX_LISTED]) + "; …" * (len(items) > MAX_LISTED)
