"""How many instances, cores or concurrent calls does a component need?"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cache
from typing import cast

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.questions import edits
from simulator.scenarios.questions.answers import NOW, Answer, Change, Result, Tested, assumptions, tested
from simulator.scenarios.questions.search import smallest
from simulator.scenarios.questions.trials import Lab, Trial
from simulator.scenarios.questions.wording import percent, significant
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.diagram import Drawn

MAX_UTILISATION = 0.85
"""The headroom that a recommendation leaves. A loose SLO alone would accept a component that is almost always saturated."""
IDLE = 0.25
"""Below this utilisation, more of a component cannot help unless one of its own limits is the bottleneck."""
MAX_REPLICAS, MAX_CORES, MAX_CONCURRENCY = 16, 1000, 100_000

AMOUNTS = {
    "instances": (N_("1 instance"), N_("{count} instances")),
    "cores": (N_("1 core"), N_("{count} cores")),
    "limit": (N_("a concurrency limit of 1"), N_("a concurrency limit of {count}")),
    "at_once": (N_("1 concurrent delivery"), N_("{count} concurrent deliveries")),
}
HELPED = {
    "instances": ("cores", "threads", "connections", "memory", "rate_limit", "down"),
    "cores": ("cores",),
    "limit": ("concurrency",),
    "at_once": ("deliveries",),
}
"""The resources of a component that grow with each option."""


def sized_option(part: Drawn) -> str:
    """The option that is sized. For a database it is the cores, because they help both reads and writes."""
    return {"store": "cores", "function": "limit", "queue": "at_once"}.get(part.kind, "instances")


@dataclass(frozen=True, slots=True)
class Sizer:
    """One option of one component, and the trials with other values for it."""

    name: str
    option: str
    current: int
    low: int
    high: int
    test: Callable[[int], Tested]

    def amount(self, count: int) -> Phrase:
        """A value of the option in words."""
        return Phrase(AMOUNTS[self.option][count != 1], count=f"{count:,}")

    def has_headroom(self, count: int) -> bool:
        """Whether the component is neither too busy nor the bottleneck."""
        return self._utilisation(count) <= MAX_UTILISATION and not self._limits(count)

    def fewest(self) -> int | None:
        """The smallest value that meets the SLO with headroom."""
        return smallest(
            lambda count: self.test(count).measured.meets_slo and self.has_headroom(count),
            self._start(),
            self.low,
            self.high,
            lambda count: self._utilisation(count) < IDLE and not self._limits(count),
        )

    def _start(self) -> int:
        """A limit of 1,000 of which 5 are in use needs no bisection from 1,000."""
        in_use = self.current * self._utilisation(self.current)
        return self.current if self._limits(self.current) else min(self.current, 1 + int(2 * in_use))

    def _utilisation(self, count: int) -> float:
        usage = self.test(count).measured.usage[self.name]
        return usage.pool.utilisation if self.option == "at_once" else usage.utilisation

    def _limits(self, count: int) -> bool:
        limiter = self.test(count).measured.limiter
        return bool(limiter and limiter.saturated and limiter.component == self.name and limiter.resource in HELPED[self.option])


def _with_size(config: Config, name: str, option: str, count: int) -> Config:
    part, options = edits.component(config, name), dict[str, object]({option: count})
    if part.kind == "function" and part.reserved:
        options = {"reserved": count, "limit": max(part.limit, count)}
    elif part.kind == "store":  # as in the editor, the price of an instance is proportional to its cores
        options |= {"price": significant(part.price * count / part.cores, 6)} if option == "cores" else {"reads": "any"}
    elif scaling := getattr(part, "autoscaling", None):
        options["autoscaling"] = scaling.model_copy(update={"min_instances": count, "max_instances": max(count, scaling.max_instances)})
    return edits.edited(config, name, **options)


def _sizer(lab: Lab, trial: Trial, name: str, option: str) -> Sizer:
    config, part = trial.config, edits.component(trial.config, name)
    current, low, high = getattr(part, option), 1, MAX_CORES if option == "cores" else MAX_CONCURRENCY
    if option == "instances":
        low, high = edits.fewest_instances(name, lab.document.deeds()), edits.most_instances(config, name)
        high = min(high, max(current, MAX_REPLICAS)) if part.kind == "store" else high
    elif part.kind == "function":
        current, low = min(part.limit, part.reserved or part.limit), max(1, part.provisioned)
        if part.reserved and config.functions_at_work:
            high = config.functions_at_work - sum(function.reserved or 0 for function in config.functions) + part.reserved

    @cache
    def test(count: int) -> Tested:
        sized = _with_size(config, name, option, count)
        if getattr(part, "autoscaling", None):  # the answer is a number of instances, so the autoscaler must not add any
            sized = edits.edited(sized, name, autoscaling=None)
        return tested(lab, trial.with_config(sized))

    return Sizer(name, option, current, low, high, test)


def size(lab: Lab, trial: Trial, name: str) -> Answer:
    """The smallest size that meets the SLO, or else what prevents any size from meeting it."""
    part = edits.component(trial.config, name)
    sizer = _sizer(lab, trial, name, sized_option(part))
    now = tested(lab, trial) if getattr(part, "autoscaling", None) else sizer.test(sizer.current)
    count = sizer.fewest()
    answer = _unsolved(sizer, now) if count is None else _solved(sizer, now, count)
    answer["assumptions"] = assumptions(lab, now, [Phrase(N_("Utilisation at most {most} %."), most=percent(MAX_UTILISATION))])
    advised = round(answer["result"]["value"])
    if advised and advised != sizer.current:
        label = sizer.amount(advised) if sizer.option in ("instances", "cores") else Phrase(N_("Limit {count}"), count=f"{advised:,}")
        answer["cases"].append(sizer.test(advised).case(label))
        config = _with_size(cast(Config, lab.document.options), name, sizer.option, advised)
        answer["change"] = Change(title=Phrase(N_("Use {amount}"), amount=sizer.amount(advised)), config=config.model_dump(mode="json"))
    if part.kind == "store" and count and count > sizer.current:
        _add_replicas(answer, _sizer(lab, trial, name, "instances"))
    return answer


def _solved(sizer: Sizer, now: Tested, count: int) -> Answer:
    if count > sizer.current:
        sentence = N_("{name} needs {amount}; it has {current}.")
    elif count < sizer.current:
        sentence = N_("{name} needs only {amount}; it has {current}.")
    else:
        sentence = N_("{name} needs {amount}, as it has now.")
    return Answer(
        sentence=Phrase(sentence, name=sizer.name, amount=sizer.amount(count), current=f"{sizer.current:,}"),
        tone="warning" if count > sizer.current else "good",
        result=Result(text=sizer.amount(count), kind="count", value=count),
        cases=[now.case(NOW)],
        notes=[],
        assumptions=[],
        change=None,
    )


def _unsolved(sizer: Sizer, now: Tested) -> Answer:
    """No size meets the SLO. If the component is too small all the same, the answer is the size at which something else limits."""
    count = smallest(sizer.has_headroom, sizer.current, sizer.current, sizer.high) or sizer.current
    best = sizer.test(count)
    limiter = best.measured.limiter
    other = limiter.component if limiter and limiter.component != sizer.name and (limiter.saturated or limiter.utilisation > IDLE) else ""
    if count > sizer.current:
        sentence = N_("{name} needs {amount}, but that alone does not meet the SLO.")
    else:
        sentence = N_("Scaling {name} will not help: the bottleneck is {other}.") if other else N_("No size of {name} meets the SLO.")
    result = Result(text=Phrase(N_("no size is enough")), kind="none", value=count if count > sizer.current else 0)
    return Answer(
        sentence=Phrase(sentence, name=sizer.name, amount=sizer.amount(count), other=other),
        tone="bad",
        result=result,
        cases=[now.case(NOW)],
        notes=best.diagnosis(),
        assumptions=[],
        change=None,
    )


def _add_replicas(answer: Answer, replicas: Sizer) -> None:
    """Whether read replicas would do instead of more cores."""
    most = replicas.test(replicas.high).measured
    count = replicas.fewest() if most.meets_slo and replicas.has_headroom(replicas.high) else None
    if count is None:
        sentence = N_("Read replicas would not be enough, even with {count} instances. They do not take writes.")
        answer["notes"].append(Phrase(sentence, count=replicas.high))
        return
    answer["cases"].append(replicas.test(count).case(replicas.amount(count)))
    answer["notes"].append(Phrase(N_("Read replicas also work: {amount} in total, if reads may be stale."), amount=replicas.amount(count)))
