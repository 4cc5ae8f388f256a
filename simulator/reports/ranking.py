"""Which lane is better on a figure, and whether the difference is large enough to be named."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import NamedTuple

from simulator.engine.measure import OF_SYSTEM
from simulator.engine.words import N_
from simulator.reports.columns import LATENCIES, P99
from simulator.reports.model import Column
from simulator.reports.quantities import Quantity
from simulator.reports.result import Result
from simulator.reports.sentences import listed, quoted
from simulator.reports.system_facts import metric_column
from simulator.reports.tables import is_chance, latency_of
from simulator.reports.units import quantity
from simulator.scenarios.mistake import Phrase

CLEAR_RATIO = 1.2
CLEAR_SHARE = 0.02
"""Two values differ clearly from this ratio on, and two fractions from this difference on."""


class Ranking(NamedTuple):
    """The value of each lane. best: the lanes that are not clearly worse than the best one, which comes first."""

    quantity: Quantity
    values: list[float | None]
    best: list[int]
    worst: int

    @property
    def is_clear(self) -> bool:
        """Whether some lane is clearly worse than the best."""
        return self.worst not in self.best

    def text(self, lane: int) -> str:
        """The value of a lane."""
        return quantity(self.values[lane], self.quantity.column.unit)

    def claim(self, names: Sequence[str]) -> Phrase:
        """The best lane against the worst, or the range of values if none is clearly better."""
        column, best = self.quantity.column, self.best[0]
        is_latency = column in LATENCIES.values()
        values = {"figure": _figure(column), "value": self.text(best), "other": self.text(self.worst)}
        if not self.is_clear:
            known = [lane for lane, value in enumerate(self.values) if value is not None]
            where = listed(names[lane] for lane in known) if None in self.values else Phrase(N_("every lane"))
            same = (
                N_("{figure} is {value} in {lanes}")
                if values["value"] == values["other"]
                else N_("{figure} is similar in {lanes}, {value} to {other}")
            )
            return Phrase(
                same, **values | {"figure": Phrase(N_("the {figure}"), **values) if is_latency else values["figure"]}, lanes=where
            )
        template = (
            N_("{best} has the lowest {figure}, {value} against {other} in {worst}")
            if is_latency
            else N_("{best} does best on {figure}, with {value} against {other} in {worst}")
        )
        if is_latency and None in self.values:  # a lane without a percentile may be faster
            template = N_("{best} has a lower {figure} than {worst}, {value} against {other}")
        return Phrase(template, **values, best=names[best], worst=names[self.worst])

    def drawback(self, lane: int, other: int) -> Phrase:
        """What `lane` has, in which it is worse than `other`."""
        column = self.quantity.column
        template = (
            N_("a higher {figure} ({value} against {other})")
            if column in LATENCIES.values()
            else N_("a worse {figure} ({value} against {other})")
        )
        return Phrase(template, figure=_figure(column), value=self.text(lane), other=self.text(other))


def rankings(results: Sequence[Result]) -> Iterator[Ranking]:
    """The figures that at least two lanes have, most telling first."""
    for figure in figures(results):
        values = [figure.value(result) for result in results]
        known = sorted((-figure.column.better * value, lane) for lane, value in enumerate(values) if value is not None)
        if len(known) > 1:
            best = [lane for score, lane in known if not differ(abs(score), abs(known[0][0]), figure.column.unit)]
            if len(best) < len(known) or not differ(abs(known[-1][0]), abs(known[0][0]), figure.column.unit or "each"):
                yield Ranking(figure, values, best, known[-1][1])  # counts that differ by chance are neither similar nor different


def differ(first: float, second: float, unit: str = "") -> bool:
    """Whether two values are clearly different. Whole numbers without a unit are counts, which vary by chance."""
    low, high = sorted((first, second))
    if unit == "share":
        return high - low >= CLEAR_SHARE
    return high > low and high >= CLEAR_RATIO * low and not (unit == "" and is_chance(low, high))


def _figure(column: Column) -> str:
    return Phrase(N_("mean latency")) if column == LATENCIES["mean"] else column.title if column == P99 else quoted(column.title)


def figures(results: Sequence[Result]) -> Iterator[Quantity]:
    """What lanes can be ranked by, most telling first."""
    facts = results[0].document.facts
    declared = [measure.at.removeprefix(OF_SYSTEM) for measure in facts.measures if measure.at.startswith(OF_SYSTEM)]
    if not facts.experiment_metrics:
        yield from (Quantity(of, partial(latency_of, of=of)) for of in (P99, LATENCIES["mean"]))
    problems = [count.metric for count in facts.findings.counts]
    for key in facts.experiment_metrics or (["cost_per_h"] if results[0].is_load else declared):
        owner = next((result for result in results if result.metric(key) is not None), None)
        if owner and key not in problems and (of := metric_column(owner, key)).better:
            yield Quantity(of, partial(Result.metric, key=key))
