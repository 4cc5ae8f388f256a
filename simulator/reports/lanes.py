"""The runs of a comparison: their facts, their names, and the contest between them."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from simulator.reports.conclusion import Contest, Setup, Trouble
from simulator.reports.facts import Fact
from simulator.reports.measures import common_period, have_equal_periods, measure_runs
from simulator.reports.model import Severity
from simulator.reports.result import Result
from simulator.reports.run import facts_of
from simulator.reports.sentences import invariant_name, listed, quoted

Problem = dict[int, Fact]
"""The facts of one subject, by lane, the worst first."""


def subject_of(fact: Fact) -> str:
    """A queue that keeps growing is the worst form of a backlog. Shown apart, the lanes with a small backlog would seem the only ones."""
    return "queue" if fact.kind == "growing" else fact.subject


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
        """Worst first. A lane with several facts of one subject is represented by its first."""
        found = [(fact, place, lane) for lane, facts in enumerate(self.facts) for place, fact in enumerate(facts)]
        found.sort(key=lambda item: (item[0].severity.rank, item[1], item[0].subject))
        by_subject: dict[str, Problem] = {}
        for fact, _place, lane in found:
            if fact.severity.is_problem:
                by_subject.setdefault(subject_of(fact), {}).setdefault(lane, fact)
        return [self.order_worst_first(problem) for problem in by_subject.values()]

    @cached_property
    def period(self) -> tuple[int, int] | None:
        """The time over which the lanes are compared."""
        return common_period(self.results)

    @property
    def has_equal_periods(self) -> bool:
        """Whether all lanes measured the same time."""
        return have_equal_periods(self.results)

    @cached_property
    def contest(self) -> Contest:
        """The lanes with their values in the system's measures."""
        return Contest([self._describe(lane) for lane in range(len(self.results))], measure_runs(self.results))

    def named(self, lanes: Sequence[int]) -> str:
        """The names of some lanes, in their order."""
        return listed(self.names[lane] for lane in sorted(lanes))

    def order_worst_first(self, facts: Problem) -> Problem:
        """Equal amounts are ordered by title, so that the order of the lanes does not matter."""
        return dict(sorted(facts.items(), key=lambda item: (item[1].kind != "growing", -item[1].amount, str(self.titles[item[0]]))))

    def _describe(self, lane: int) -> Setup:
        document, until_ns = self.results[lane].document, self.period[1] if self.period else 0
        is_baseline = bool(document.facts.reporting.is_baseline and document.facts.reporting.is_baseline(document.options))
        statements = {check.key: check.sentence for check in document.facts.actors.properties}
        violations = sorted(self.results[lane].summary.get("breaches", ()), key=lambda row: row["at_ns"])
        violated = [statements.get(row["property"], row["property"]) for row in violations if row["at_ns"] <= until_ns]
        return Setup(self.names[lane], self._find_trouble(lane), is_baseline, invariant_name(violated[0]) if violated else "")

    def _find_trouble(self, lane: int) -> Trouble:
        """How runs of different lengths ended says nothing about which is better."""
        failures = [fact for fact in self.facts[lane] if fact.severity is Severity.FAILURE and self.has_equal_periods]
        if any(fact.outcome == "lasting outage" for fact in failures):
            return "outage"
        if any(fact.kind == "growing" for fact in failures):
            return "growing"
        return "backlog" if any(fact.kind == "backlog" for fact in failures) else ""
