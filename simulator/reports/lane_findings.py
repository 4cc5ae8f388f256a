"""The findings that a comparison takes from its lanes: one for each subject, whichever lanes have it."""

from bisect import bisect_left
from collections.abc import Iterator
from dataclasses import replace

from simulator.engine.words import N_
from simulator.judges.ordering import MARGIN
from simulator.reports.facts import Fact
from simulator.reports.lanes import Lanes, Problem, subject_of
from simulator.reports.load_facts import growth
from simulator.reports.model import Column, ReportFinding, Severity
from simulator.reports.quantities import Quantity
from simulator.reports.result import Result
from simulator.reports.sentences import capitalised, joined, listed, sentence
from simulator.reports.units import interval, number, time
from simulator.scenarios.mistake import Phrase

PASSES = ("keeps_up", "no_violation", "unchecked")


def merge_findings(lanes: Lanes) -> Iterator[ReportFinding]:
    """The problems, the lanes without a verdict, and the passes if no lane has a problem."""
    for problem in lanes.problems:
        yield _merge(lanes, problem)
    for kind in ("undecided", *(() if lanes.problems else PASSES)):
        facts = {lane: _without_details(fact) for lane, found in enumerate(lanes.facts) for fact in found if fact.kind == kind}
        if facts:
            yield _merge(lanes, lanes.order_worst_first(facts))


def summarise(lanes: Lanes, problem: Problem) -> str:
    """A clause about the lanes that have the problem."""
    facts, is_everywhere = problem.values(), len(problem) == len(lanes.titles)
    if is_everywhere and all(fact.kind == "growing" for fact in facts):
        return Phrase(N_("no lane keeps up"))
    if is_everywhere and all(fact.kind == "crash_losses" for fact in facts) and len({fact.amount for fact in facts}) > 1:
        least, *_between, most = (number(amount) for amount in sorted(fact.amount for fact in facts))
        within_ns = max(int(fact.evidence["within_ns"] or 0) for fact in facts)
        template = N_("the crash cost {least} to {most} requests per lane, all within {time}")
        return Phrase(template, least=least, most=most, time=time(within_ns))
    if len({fact.claim for fact in facts}) == 1 or not all(fact.label for fact in facts):
        same = [lane for lane, fact in problem.items() if fact.claim == _worst(problem).claim]
        where = Phrase(N_("every lane")) if len(same) == len(lanes.titles) else lanes.named(same)
        return Phrase(N_("in {lanes}, {claim}"), lanes=where, claim=_worst(problem).claim)
    by_label: dict[str, list[int]] = {}
    for lane, fact in problem.items():
        by_label.setdefault(fact.label, []).append(lane)
    worst, *others = by_label.items()  # the chart shows the lanes between the extremes
    return listed(
        Phrase(N_("{lane} each have {what}") if group[1:] else N_("{lane} has {what}"), lane=lanes.named(group), what=label)
        for label, group in (worst, *others[-1:])
    )


def _worst(problem: Problem) -> Fact:
    return next(iter(problem.values()))


def _without_details(fact: Fact) -> Fact:
    """What a lane achieved is compared in the measures."""
    claim = Phrase(N_("no invariant was violated")) if fact.kind == "no_violation" else fact.claim
    return replace(fact, claim=claim, detail="")


def _merge(lanes: Lanes, problem: Problem) -> ReportFinding:
    """One finding for all lanes. Its evidence and moment are those of the worst."""
    lane, worst = next(iter(problem.items()))
    finding = worst.finding(lanes.results)

    def locate(fact: Fact) -> str:
        return sentence(Phrase(N_("in {lanes}, {claim}"), lanes=lanes.names[lane], claim=fact.claim))

    is_same_everywhere = len({(fact.claim, fact.detail) for fact in problem.values()}) == 1
    others = [
        fact for fact in lanes.facts[lane] if subject_of(fact) == subject_of(worst) and fact.severity.is_problem and fact is not worst
    ]
    detail = joined("" if is_same_everywhere else locate(worst), finding.detail, *map(locate, others))
    return replace(finding, title=capitalised(summarise(lanes, problem)), detail=detail, lanes=tuple(problem))


def explain_distribution(lanes: Lanes) -> Iterator[ReportFinding]:
    """Why a server's queue grows in one lane only: the requests that each lane sends to it, against those that it can serve."""
    growing = [lane for problem in lanes.problems for lane, fact in problem.items() if fact.kind == "growing"]
    if not growing:
        return
    worst = growing[0]
    overloaded = lanes.results[worst]
    found = growth(overloaded)
    if not (overloaded.timeline and found and "sent" in found.queue and found.from_ns >= overloaded.start_ns):
        return
    name, capacity = found.queue["name"], found.per_s(found.queue["ok"])

    def sent(result: Result) -> float | None:
        queue = result.queue(name)
        is_same = result.document.config.get("servers") == overloaded.document.config.get("servers") and result.end_ns == overloaded.end_ns
        return found.per_s(queue["sent"]) if queue and is_same else None

    rates = [sent(result) for result in lanes.results]
    below = [lane for lane, rate in enumerate(rates) if lane not in growing and rate is not None and rate < (1 - MARGIN) * capacity]
    if not below:
        return
    times = overloaded.timeline["t_ns"]
    title = Phrase(N_("Requests sent to {place}, {start} to {end}"), place=name, **interval(found.from_ns, found.until_ns))
    limit = capacity, Phrase(N_("{place} can serve {rate}/s"), place=name, rate=number(capacity, 2))
    claim = N_("{lanes} keep {place} below its capacity") if below[1:] else N_("{lanes} keeps {place} below its capacity")
    detail = N_("When it is busy, it serves about {capacity}/s. {worst} sends it {high}/s, and {best} {low}/s.")
    high, low = rates[worst], rates[below[0]]
    yield ReportFinding(
        "distribution",
        Severity.NOTE,
        Phrase(claim, lanes=lanes.named(below), place=name),
        Phrase(
            detail,
            capacity=number(capacity, 2),
            worst=lanes.names[worst],
            high=number(high, 2),
            best=lanes.names[below[0]],
            low=number(low, 2),
        ),
        {"place": name, "capacity_per_s": capacity, "high_per_s": high, "low_per_s": low},
        found.from_ns,
        found.until_ns,
        times[bisect_left(times, (found.from_ns + found.until_ns) // 2)],
        (worst, *below),
        chart=Quantity(Column("sent", title, "1/s"), sent, limit=limit).chart(lanes.results),
    )
