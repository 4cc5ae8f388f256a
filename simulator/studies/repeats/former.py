"""Reads the repeats that were stored before comparisons had measures.

Their records have values without columns, and outcomes in the words of the former rules.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from simulator.engine.measure import OF_SYSTEM
from simulator.engine.words import N_
from simulator.reports.columns import LATENCIES, P99, THROUGHPUT
from simulator.reports.facts import Fact
from simulator.reports.lanes import Lanes
from simulator.reports.model import Report
from simulator.reports.quantities import Quantity
from simulator.reports.result import Result
from simulator.reports.system_facts import metric_column
from simulator.reports.tables import is_chance, latency_of, throughput
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase
from simulator.studies.repeats.verdict import Repeat, repeats_report, select_figures, verdict

SYMPTOMS = ("overload", "backlog", "bottleneck")
CLEAR_RATIO, CLEAR_SHARE = 1.2, 0.02
"""The former rule for choosing the figures. It must not change, or stored values appear under the wrong titles."""


def report_former_repeats(original: Lanes, repeats: Sequence[Repeat]) -> Report:
    """Where today's outcome is worded differently, the records show only how many seeds agree with each other."""
    columns = [figure.column for figure in _list_figures(original)]
    outcomes = Counter(repeat.outcome for repeat in repeats)
    if verdict(original).outcome in outcomes:
        return repeats_report(original, repeats, columns)
    [(outcome, count)] = outcomes.most_common(1)
    agreement = Phrase(N_("The same verdict came up in {count} of {all} seeds."), count=number(count), all=number(len(repeats)))
    return replace(repeats_report(original, repeats, columns, outcome), headline=agreement)


def _list_figures(original: Lanes) -> list[Quantity]:
    results, rankable = original.results, [*_list_rankable(original.results)]
    wanted = [fact.measured(results) for fact in _list_problems(original)]
    wanted += [Quantity(THROUGHPUT, throughput)] if results[0].is_load else []
    wanted += [figure for figure in rankable if _differs(figure, results)]
    return select_figures([*wanted, *rankable, Quantity(THROUGHPUT, throughput)], results)


def _list_problems(original: Lanes) -> list[Fact]:
    """The worst fact of each subject."""
    found = [(place, fact) for facts in original.facts for place, fact in enumerate(facts) if fact.severity.is_problem]
    found.sort(key=lambda item: (item[1].severity.rank, item[1].kind in SYMPTOMS, item[0]))
    by_subject: dict[str, list[Fact]] = {}
    for _place, fact in found:
        by_subject.setdefault(fact.subject, []).append(fact)
    return [max(facts, key=lambda fact: fact.amount) for facts in by_subject.values()]


def _list_rankable(results: Sequence[Result]) -> Iterator[Quantity]:
    system = results[0].document.facts
    if not system.experiments.experiment_metrics:
        yield from (Quantity(of, partial(latency_of, of=of)) for of in (P99, LATENCIES["mean"]))
    declared = [measure.at.removeprefix(OF_SYSTEM) for measure in system.reporting.measures if measure.at.startswith(OF_SYSTEM)]
    problems = [count.metric for count in system.reporting.findings.counts]
    for key in system.experiments.experiment_metrics or (["cost_per_h"] if results[0].is_load else declared):
        owner = next((result for result in results if result.metric(key) is not None), None)
        if owner and key not in problems and (of := metric_column(owner, key)).better:
            yield Quantity(of, partial(Result.metric, key=key))


def _differs(figure: Quantity, results: Sequence[Result]) -> bool:
    values = [abs(value) for result in results if (value := figure.value(result)) is not None]
    low, high = min(values, default=0), max(values, default=0)
    if figure.column.unit == "share":
        return high - low >= CLEAR_SHARE
    return high > low and high >= CLEAR_RATIO * low and not (figure.column.unit == "" and is_chance(low, high))
