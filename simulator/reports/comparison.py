"""The report of several lanes: their worst difference, or the trade-off if no lane is best in everything."""

from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.reports import assumptions
from simulator.reports.facts import Fact
from simulator.reports.load_facts import growth
from simulator.reports.model import Column, Report, ReportFinding, Severity, worst_first
from simulator.reports.quantities import Quantity
from simulator.reports.ranking import Ranking, differ, rankings
from simulator.reports.repeated_charts import without_repeated_charts
from simulator.reports.result import Result
from simulator.reports.run import basis, facts_of, keeps_up, warnings_of
from simulator.reports.sentences import by_lanes, capitalised, clauses, joined, listed, quoted, sentence
from simulator.reports.tables import totals_table
from simulator.reports.units import interval, number, time
from simulator.scenarios.mistake import Phrase

SYMPTOMS = ("overload", "backlog", "bottleneck")
"""Clients notice these only as latency, so other problems of the same severity tell lanes apart first."""
ALIKE = 1.05
"""Lanes whose amounts are within this ratio are named together."""


class Problem(NamedTuple):
    """The facts of one subject, by lane, worst first. total: the number of all lanes."""

    facts: dict[int, Fact]
    total: int

    @property
    def lane(self) -> int:
        """The lane in which it is worst."""
        return next(iter(self.facts))

    @property
    def worst(self) -> Fact:
        """The fact of that lane."""
        return self.facts[self.lane]

    @property
    def spared(self) -> list[int]:
        """The lanes that do not have it, or clearly less than the worst."""
        return [lane for lane in range(self.total) if self.is_worse(self.lane, lane)]

    @property
    def affected(self) -> list[int]:
        """The other lanes, worst first."""
        return [lane for lane in self.facts if not self.is_worse(self.lane, lane)]

    def is_worse(self, lane: int, other: int) -> bool:
        """Whether `lane`, which has the problem, has it clearly worse. A few failures against none may be chance."""
        if other not in self.facts and self.worst.subject != "failures":
            return True
        if other in self.facts and self.facts[other].label == self.facts[lane].label:
            return False
        amount, others = self.facts[lane].amount, self.facts[other].amount if other in self.facts else 0
        return amount > others and differ(amount, others)


class Price(NamedTuple):
    """The other side of a trade-off."""

    clauses: Sequence[str]
    subject: str
    lanes: Sequence[int]


class Conclusion(NamedTuple):
    """The claim of the headline, and the same without its numbers."""

    claim: str
    outcome: str


@dataclass(frozen=True)
class Lanes:
    """The runs of a comparison, with their titles."""

    titles: Sequence[str]
    results: Sequence[Result]

    @cached_property
    def facts(self) -> list[list[Fact]]:
        """The facts of each lane."""
        return [facts_of(result) for result in self.results]

    @cached_property
    def names(self) -> list[str]:
        """The titles as they appear in a sentence. Those of strategies need no quotation marks."""
        strategies = {(result.document.config.get("strategy") or {}).get("name") for result in self.results}
        return list(self.titles) if len(strategies) == len(self.titles) else [quoted(title) for title in self.titles]

    @cached_property
    def problems(self) -> list[Problem]:
        """Worst first."""
        found = [
            (place, lane, fact) for lane, facts in enumerate(self.facts) for place, fact in enumerate(facts) if fact.severity.is_problem
        ]
        by_subject: dict[str, dict[int, Fact]] = {}
        for _place, lane, fact in sorted(found, key=lambda item: (item[2].severity.rank, item[2].kind in SYMPTOMS, item[0])):
            by_subject.setdefault(fact.subject, {}).setdefault(lane, fact)
        return [Problem(dict(sorted(facts.items(), key=lambda item: -item[1].amount)), len(self.titles)) for facts in by_subject.values()]

    @cached_property
    def rankings(self) -> list[Ranking]:
        """Most telling first."""
        return list(rankings(self.results))

    def named(self, lanes: Sequence[int]) -> str:
        """The names of some lanes, in their order."""
        return listed(self.names[lane] for lane in sorted(lanes))


def comparison_report(results: Mapping[str, Result] | Lanes) -> Report:
    """The verdict on lanes that ran with the same seed and actions. A mapping has them by title."""
    lanes = results if isinstance(results, Lanes) else Lanes(list(results), list(results.values()))
    general, faults = _shared_assumptions(lanes.results)
    conclusion, findings = _conclusion(lanes), worst_first(_findings(lanes))
    severities = {facts[0].severity for facts in lanes.facts}
    is_mixed = findings[0].severity is Severity.FAILURE and any(severity.rank > Severity.FAILURE.rank for severity in severities)
    is_sound = [facts[0].severity.rank > Severity.FAILURE.rank for facts in lanes.facts]
    return Report(
        "comparison",
        Severity.WARNING if is_mixed else findings[0].severity,
        assumptions.headline(assumptions.main_assumptions(general, faults, findings[0]), conclusion.claim),
        basis(lanes.results, [fact for facts in lanes.facts for fact in facts]),
        tuple(assumptions.all_assumptions(general, faults)),
        without_repeated_charts(findings),
        (totals_table(lanes.results, lanes.titles, is_sound),),
        tuple(by_lanes([(title, warnings_of(result)) for title, result in zip(lanes.titles, lanes.results, strict=True)])),
        conclusion.outcome,
        tuple(lanes.titles),
        assumptions.marks(faults),
    )


def _shared_assumptions(results: Sequence[Result]) -> tuple[list[str], list[assumptions.Fault]]:
    """What differs between the lanes is the subject of the comparison. An action that took different courses is named as it was given."""
    general, faults = [assumptions.conditions(result) for result in results], [assumptions.faults_of(result) for result in results]
    if any([fault.text for fault in other] != [fault.text for fault in faults[0]] for other in faults):
        faults = [assumptions.faults_of(replace(results[0], timeline=None))]
    stopped = [text for result, texts in zip(results, general, strict=True) if result.stopped_ns is not None for text in texts[-1:]]
    return list(dict.fromkeys([*(text for text in general[0] if all(text in other for other in general)), *stopped[:1]])), faults[0]


def _conclusion(lanes: Lanes) -> Conclusion:
    """The worst problem comes first, also if all lanes have it. What tells the lanes apart follows."""
    decisive = [problem for problem in lanes.problems if problem.spared]
    difference = _difference(lanes, decisive) if decisive else _by_figures(lanes)
    if not lanes.problems:
        facts = min((facts[0] for facts in lanes.facts), key=lambda fact: fact.severity.rank)
        if facts.severity is Severity.UNDECIDED:
            return Conclusion(facts.claim, "undecided")
        passed = N_("every lane keeps up") if lanes.results[0].is_load else N_("no invariant was violated in any lane")
        return difference or Conclusion(Phrase(passed), "same")
    gravest = [problem for problem in lanes.problems if problem.worst.severity is lanes.problems[0].worst.severity]
    worst = next((problem for problem in gravest if problem.worst.outcome == "lasting outage" and not problem.spared), gravest[0])
    if difference and worst.spared:
        return difference
    common = _summary(lanes, worst)
    if difference is None:
        return Conclusion(common, f"all {worst.worst.outcome}")
    return Conclusion(
        Phrase(N_("{first}; {second}"), first=common, second=difference.claim), f"all {worst.worst.outcome}; {difference.outcome}"
    )


def _difference(lanes: Lanes, decisive: Sequence[Problem]) -> Conclusion:
    """The worst problem that some lanes are spared, with the price that they pay for it."""
    problem = decisive[0]
    free = [lane for lane in problem.spared if lane not in problem.facts]
    affected = _have(lanes, problem, [*problem.facts] if free else problem.affected)
    outcome = f"{problem.worst.outcome} in {sorted(problem.affected)}"
    spared = free or problem.spared
    if problem.worst.severity is not Severity.VIOLATION and (prices := [*_prices(lanes, problem, spared, decisive[1:])]):
        costs = listed(clause for price in prices for clause in price.clauses)
        sides = Phrase(N_("{first}, but {second}"), first=affected, second=costs)
        if others := [lane for lane in spared if not any(lane in price.lanes for price in prices)]:
            subjects = {problem.worst.subject, *(price.subject for price in prices)}
            others = _clearly_without(lanes, [other for other in decisive if other.worst.subject in subjects], others)
            template = N_("{sides}; {lanes} have none of these") if others[1:] else N_("{sides}; {lanes} has none of these")
            claim: str = Phrase(template, sides=sides, lanes=lanes.named(others)) if free and others else sides
        else:
            claim = Phrase(N_("there is a trade-off: {sides}"), sides=sides)
        return Conclusion(claim, f"{outcome}; {prices[0].subject} in others")
    keeping = [lane for lane in problem.spared if keeps_up(lanes.facts[lane])]
    if problem.worst.kind == "growing" and keeping:
        template = N_("{lanes} keep up, and {others}") if keeping[1:] else N_("{lanes} keeps up and {others}")
        return Conclusion(Phrase(template, lanes=lanes.named(keeping), others=_do_not(lanes, problem.affected)), outcome)
    if problem.worst.kind == "growing":  # a long queue at the end may also be growing
        free = [lane for lane in free if not any(fact.kind == "backlog" for fact in lanes.facts[lane])]
    free = _clearly_without(lanes, [problem], free)
    return Conclusion(clauses(affected, _do_not(lanes, free)) if free else _have(lanes, problem, [*problem.facts]), outcome)


def _clearly_without(lanes: Lanes, problems: Sequence[Problem], which: Sequence[int]) -> list[int]:
    """A pause just below the threshold is no finding. But beside an outage of at most twice its length, it is not denied either."""
    outages = [fact.amount for problem in problems for fact in problem.facts.values() if fact.kind == "outage"]

    def has_paused(result: Result) -> bool:
        stalls = result.timeline["stalls"] if result.timeline else []
        return any(2 * stall["pending_ns"] >= length_ns for stall in stalls for length_ns in outages)

    return [lane for lane in which if not has_paused(lanes.results[lane])]


def _prices(lanes: Lanes, problem: Problem, spared: Sequence[int], others: Sequence[Problem]) -> Iterator[Price]:
    """For each spared lane, the worst problem that it has more of than the affected ones. Else a figure in which they all are worse."""
    left, rivals = list(spared), [lane for lane in problem.facts if lane not in spared]
    for other in others:
        is_milder_form = problem.worst.kind == "growing" and other.worst.kind in (*SYMPTOMS, "hanging")
        paying = [lane for lane in other.facts if lane in left and all(other.is_worse(lane, rival) for rival in rivals)]
        if paying and not is_milder_form:
            left = [lane for lane in left if lane not in paying]
            yield Price(_each_has(lanes, other, paying), other.worst.subject, paying)
    ranking = next(iter(lanes.rankings), None)
    if not (ranking and left == list(spared) and problem.lane in ranking.best):
        return
    if all(lane not in ranking.best and ranking.values[lane] is not None for lane in spared):
        claim = Phrase(N_("{lane} has {what}"), lane=lanes.names[spared[0]], what=ranking.drawback(spared[0], problem.lane))
        yield Price([claim], ranking.quantity.column.key, spared)


def _by_figures(lanes: Lanes) -> Conclusion | None:
    """The first figure on which the lanes differ clearly, and another if a different lane wins it."""
    clear = [ranking for ranking in lanes.rankings if ranking.is_clear]
    if not clear:
        return Conclusion(lanes.rankings[0].claim(lanes.names), "same") if lanes.rankings else None
    first, outcome = clear[0], f"{clear[0].quantity.column.key} worst in {clear[0].worst}"
    if other := next((ranking for ranking in clear if not set(ranking.best) & set(first.best)), None):
        sides = clauses(first.claim(lanes.names), other.claim(lanes.names))
        return Conclusion(Phrase(N_("there is a trade-off: {sides}"), sides=sides), f"{outcome}; {other.quantity.column.key} in the others")
    return Conclusion(first.claim(lanes.names), outcome)


def _have(lanes: Lanes, problem: Problem, which: Sequence[int]) -> str:
    return listed(_each_has(lanes, problem, which))


def _each_has(lanes: Lanes, problem: Problem, which: Sequence[int]) -> list[str]:
    """What each of these lanes has. Lanes that have about the same are named together."""

    def is_alike(worse: Fact, fact: Fact) -> bool:
        return worse.label == fact.label or worse.amount < ALIKE * fact.amount

    groups: list[list[int]] = []
    for lane in which:
        if groups and is_alike(problem.facts[groups[-1][0]], problem.facts[lane]):
            groups[-1].append(lane)
        else:
            groups.append([lane])

    def clause(first: int, *others: int) -> Phrase:
        label = problem.facts[first].label
        if any(problem.facts[lane].label != label for lane in others):
            return Phrase(N_("{lane} has {what} (much like {others})"), lane=lanes.names[first], what=label, others=lanes.named(others))
        return Phrase(N_("{lane} each have {what}") if others else N_("{lane} has {what}"), lane=lanes.named([first, *others]), what=label)

    return [clause(*group) for group in groups]


def _do_not(lanes: Lanes, which: Sequence[int]) -> Phrase:
    return Phrase(N_("{lanes} do not") if which[1:] else N_("{lanes} does not"), lanes=lanes.named(which))


def _summary(lanes: Lanes, problem: Problem) -> str:
    """A clause about all lanes that have the problem."""
    facts, is_everywhere = problem.facts, len(problem.facts) == len(lanes.titles)
    if is_everywhere and problem.worst.kind == "growing":
        return Phrase(N_("no lane keeps up"))
    if is_everywhere and all(fact.kind == "crash_losses" for fact in facts.values()) and len({fact.amount for fact in facts.values()}) > 1:
        counts = listed(number(facts[lane].amount) for lane in sorted(facts))
        within_ns = max(int(fact.evidence["within_ns"] or 0) for fact in facts.values())
        return Phrase(N_("the crash cost {counts} requests, all within {time}"), counts=counts, time=time(within_ns))
    if len({fact.claim for fact in facts.values()}) == 1:
        where = Phrase(N_("every lane")) if is_everywhere else lanes.named([*facts])
        return Phrase(N_("in {lanes}, {claim}"), lanes=where, claim=problem.worst.claim)
    return _have(lanes, problem, [*facts])


def _findings(lanes: Lanes) -> Iterator[ReportFinding]:
    for problem in lanes.problems:
        yield _merged(lanes, problem)
    for kind in ("undecided", "keeps_up", "no_violation", "unchecked"):
        facts = {lane: fact for lane, found in enumerate(lanes.facts) for fact in found if fact.kind == kind}
        if facts and (kind == "undecided" or not lanes.problems):
            plain = {lane: replace(fact, detail="") for lane, fact in facts.items()}
            if kind == "no_violation":
                plain = {lane: replace(fact, claim=Phrase(N_("no invariant was violated"))) for lane, fact in plain.items()}
            yield _merged(lanes, Problem(plain, len(lanes.titles)))
    yield from _distribution(lanes)
    clear = [ranking for ranking in lanes.rankings if ranking.is_clear]
    for ranking in [ranking for ranking in clear if ranking is clear[0] or ranking.best[0] != clear[0].best[0]][:2] or lanes.rankings[:1]:
        first, column = lanes.results[0], ranking.quantity.column
        best = ranking.best[0]
        caveat = next((problem for problem in lanes.problems if problem.spared and best in problem.affected), None)
        yield ReportFinding(
            "ranking",
            Severity.NOTE,
            capitalised(ranking.claim(lanes.names)),
            Phrase(N_("However, {claim}."), claim=_have(lanes, caveat, [best])) if caveat else "",
            {"figure": column.key, "best": ranking.values[best], "worst": ranking.values[ranking.worst]},
            first.start_ns,
            first.end_ns,
            first.end_ns,
            (best, ranking.worst),
            chart=ranking.quantity.chart(lanes.results),
        )


def _merged(lanes: Lanes, problem: Problem) -> ReportFinding:
    """One finding for all lanes. Its evidence and moment are those of the first of its lanes."""
    finding, facts = problem.worst.finding(lanes.results), problem.facts
    detail = finding.detail
    if len({(fact.claim, fact.detail) for fact in facts.values()}) > 1:
        where = lanes.names[problem.lane]
        detail = joined(sentence(Phrase(N_("in {lanes}, {claim}"), lanes=where, claim=problem.worst.claim)), detail)
    for fact in lanes.facts[problem.lane]:
        if fact.subject == problem.worst.subject and fact.severity.is_problem and fact is not problem.worst:
            detail = joined(detail, sentence(Phrase(N_("in {lanes}, {claim}"), lanes=lanes.names[problem.lane], claim=fact.claim)))
    return replace(finding, title=capitalised(_summary(lanes, problem)), detail=detail, lanes=tuple(facts))


def _distribution(lanes: Lanes) -> Iterator[ReportFinding]:
    """Why a server's queue grows in one lane only: the requests that each lane sends to it, against those that it can serve."""
    problem = next((problem for problem in lanes.problems if problem.worst.kind == "growing"), None)
    overloaded = problem and lanes.results[problem.lane]
    found = overloaded and growth(overloaded)
    if not (problem and overloaded and overloaded.timeline and found and "sent" in found.queue and found.from_ns >= overloaded.start_ns):
        return
    name, capacity = found.queue["name"], found.per_s(found.queue["ok"])

    def sent(result: Result) -> float | None:
        queue = result.queue(name)
        is_same = result.document.config.get("servers") == overloaded.document.config.get("servers") and result.end_ns == overloaded.end_ns
        return found.per_s(queue["sent"]) if queue and is_same else None

    rates = [sent(result) for result in lanes.results]
    below = [lane for lane in problem.spared if (rate := rates[lane]) is not None and rate < 0.95 * capacity]
    if not below:
        return
    times = overloaded.timeline["t_ns"]
    title = Phrase(N_("Requests sent to {place}, {start} to {end}"), place=name, **interval(found.from_ns, found.until_ns))
    limit = capacity, Phrase(N_("{place} can serve {rate}/s"), place=name, rate=number(capacity, 2))
    claim = N_("{lanes} keep {place} below its capacity") if below[1:] else N_("{lanes} keeps {place} below its capacity")
    detail = N_("When it is busy, it serves about {capacity}/s. {worst} sends it {high}/s, and {best} {low}/s.")
    high, low = rates[problem.lane], rates[below[0]]
    yield ReportFinding(
        "distribution",
        Severity.NOTE,
        Phrase(claim, lanes=lanes.named(below), place=name),
        Phrase(
            detail,
            capacity=number(capacity, 2),
            worst=lanes.names[problem.lane],
            high=number(high, 2),
            best=lanes.names[below[0]],
            low=number(low, 2),
        ),
        {"place": name, "capacity_per_s": capacity, "high_per_s": high, "low_per_s": low},
        found.from_ns,
        found.until_ns,
        times[bisect_left(times, (found.from_ns + found.until_ns) // 2)],
        (problem.lane, *below),
        chart=Quantity(Column("sent", title, "1/s"), sent, limit=limit).chart(lanes.results),
    )
