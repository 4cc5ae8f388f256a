"""How many instances, cores, connections or concurrent calls does a component need?"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cache

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import edits
from simulator.studies.question.answers import NOW, Answer, Change, Deciding, Result, Tested, assumptions, tested
from simulator.studies.question.lower_bounds import OPTIONS
from simulator.studies.question.search import smallest
from simulator.studies.question.trials import Lab, Trial, get_diagram
from simulator.studies.question.wording import percent, significant
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.options.unknown_limits import NAMES, unknown_limits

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
    "threads": (N_("1 thread per instance"), N_("{count} threads per instance")),
    "pool_size": (N_("a pool of 1 connection to {target}"), N_("a pool of {count} connections to {target}")),
    "connections": (N_("a limit of 1 connection"), N_("a limit of {count} connections")),
}
HELPED = {
    "instances": ("cores", "threads", "connections", "memory", "rate_limit", "down", "connection_pool"),
    "cores": ("cores",),
    "limit": ("concurrency",),
    "at_once": ("deliveries",),
    "threads": ("threads",),
    "pool_size": ("connection_pool",),
    "connections": ("connections", "max_connections"),
}
"""The resources of a component that grow with each option."""
LABELS = {"threads": N_("{count} threads"), "pool_size": N_("Pool size {count}")}
REPLICAS_WORK = N_("Read replicas also work: {amount} in total, if reads may be stale.")
LIMIT_WORKS = N_("Without more instances, {name} meets the SLO with {amount}.")


def sized_option(part: Drawn) -> str:
    """The option that is sized. For a database it is the cores, because they help both reads and writes."""
    return {"store": "cores", "function": "limit", "queue": "at_once"}.get(part.kind, "instances")


@dataclass(frozen=True, slots=True)
class Sizer:
    """One option of one component, or of its link to `target`, and the trials with other values for it."""

    name: str
    option: str
    current: int
    low: int
    high: int
    test: Callable[[int], Tested]
    target: str = ""

    def amount(self, count: int) -> Phrase:
        """A value of the option in words."""
        return Phrase(AMOUNTS[self.option][count != 1], count=f"{count:,}", target=self.target)

    def label(self, count: int) -> Phrase:
        """The same as the title of a case."""
        if self.option in ("instances", "cores"):
            return self.amount(count)
        return Phrase(LABELS.get(self.option, N_("Limit {count}")), count=f"{count:,}")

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
        measured = self.test(count).measured
        usage, limiter = measured.usage[self.name], measured.limiter
        if self.option == "pool_size":
            return measured.pools[self.name, self.target].utilisation
        if self.option == "instances" and limiter and limiter.component == self.name and limiter.resource in OPTIONS:
            return max(usage.utilisation, limiter.utilisation)
        return usage.pool.utilisation if self.option in ("at_once", "threads", "connections") else usage.utilisation

    def _limits(self, count: int) -> bool:
        limiter = self.test(count).measured.limiter
        if not (limiter and limiter.component == self.name):
            return False
        if not limiter.saturated and limiter.resource != "max_connections":  # that leaves pools incomplete, however idle they are
            return False
        return limiter.resource in HELPED[self.option] and self.target in ("", limiter.target)


def _with_size(config: Config, name: str, option: str, count: int, target: str = "") -> Config:
    if target:
        return edits.edited_link(config, name, target, pool_size=count)
    part, options = edits.component(config, name), dict[str, object]({option: count})
    if part.kind == "function" and part.reserved:
        options = {"reserved": count, "limit": max(part.limit, count)}
    elif part.kind == "store" and option != "connections":  # as in the editor, the price of an instance is proportional to its cores
        options |= {"price": significant(part.price * count / part.cores, 6)} if option == "cores" else {"reads": "any"}
    elif option == "instances" and (scaling := getattr(part, "autoscaling", None)):
        options["autoscaling"] = scaling.model_copy(update={"min_instances": count, "max_instances": max(count, scaling.max_instances)})
    return edits.edited(config, name, **options)


def _sizer(lab: Lab, trial: Trial, name: str, option: str, target: str = "") -> Sizer:
    config, part = trial.config, edits.component(trial.config, name)
    owner = next(link for link in config.links if (link.source, link.target) == (name, target)) if target else part
    current, low, high = getattr(owner, option), 1, MAX_CORES if option == "cores" else MAX_CONCURRENCY
    if option == "instances":
        low, high = edits.fewest_instances(name, lab.document.deeds()), edits.most_instances(config, name)
        high = min(high, max(current, MAX_REPLICAS)) if part.kind == "store" else high
        high = max(low, min([high, *_room_for_pools(config, name).values()]))
    elif option == "connections":
        low = min(high, max(low, _pooled_connections(config, name)))
    elif part.kind == "function":
        current, low = min(part.limit, part.reserved or part.limit), max(1, part.provisioned)
        if part.reserved and config.functions_at_work:
            high = config.functions_at_work - sum(function.reserved or 0 for function in config.functions) + part.reserved

    @cache
    def test(count: int) -> Tested:
        sized = _with_size(config, name, option, count, target)
        if option == "instances" and getattr(part, "autoscaling", None):  # the autoscaler must not add any
            sized = edits.edited(sized, name, autoscaling=None)
        return tested(lab, trial.with_config(sized))

    return Sizer(name, option, current, low, high, test, target)


def _pooled_connections(config: Config, name: str) -> int:
    """The connections that the callers' pools keep open at their highest number of instances. A lower limit leaves a pool incomplete."""

    def most(caller: Drawn) -> int:
        scaling = getattr(caller, "autoscaling", None)
        count = len(edits.instances(caller))
        return max(count, scaling.reachable(count)[1]) if scaling else count

    links = [link for link in config.links if link.target == name and not link.pool_lazy]
    return sum(link.pool_size * most(edits.component(config, link.source)) for link in links if link.pool_size)


def _room_for_pools(config: Config, name: str) -> dict[str, int]:
    """By database with a connection limit: the number of instances of a caller for whose pools it has connections."""
    room = {}
    for part in config.parts:
        opened = {
            link.source: link.pool_size for link in config.links if link.target == part.name and link.pool_size and not link.pool_lazy
        }
        if part.kind == "store" and part.connections and (own := opened.pop(name, None)):
            others = sum(size * len(edits.instances(edits.component(config, caller))) for caller, size in opened.items())
            room[part.name] = max(0, part.connections - others) // own
    return room


def size(lab: Lab, trial: Trial, name: str) -> Answer:
    """The smallest size that meets the SLO, or else what prevents any size from meeting it."""
    part = edits.component(trial.config, name)
    sizer = _sizer(lab, trial, name, sized_option(part))
    now = tested(lab, trial) if getattr(part, "autoscaling", None) else sizer.test(sizer.current)
    sizer = _connections_sizer(lab, trial, name, now) or sizer
    count = sizer.fewest()
    answer = _unsolved(sizer, now) if count is None else _solved(sizer, now, count)
    answer["assumptions"] = assumptions(lab, now, [Phrase(N_("Utilisation at most {most} %."), most=percent(MAX_UTILISATION))])
    advised = round(answer["result"]["value"])
    answer["deciding"] = Deciding(sizer.label(advised), sizer.test(advised)) if advised else Deciding(NOW, now)
    if advised and advised != sizer.current:
        answer["cases"].append(sizer.test(advised).case(sizer.label(advised)))
        config = _with_size(get_diagram(lab.document), sizer.name, sizer.option, advised, sizer.target)
        answer["change"] = Change(title=Phrase(N_("Use {amount}"), amount=sizer.amount(advised)), config=config.model_dump(mode="json"))
    if sizer.option != sized_option(part):
        answer["sizes_connections"] = True
        answer["notes"].append(Phrase(N_("The bottleneck is the connections to {name}, not its cores."), name=name))
    elif part.kind == "store" and count:
        _compare_with_bound(answer, trial.config, sizer, count)
        if count > sizer.current:
            _add_replicas(answer, _sizer(lab, trial, name, "instances"))
    elif count is None or count > sizer.current:
        _add_larger_limit(answer, lab, trial, name, now)
        for database, room in _room_for_pools(trial.config, name).items() if count is None else ():
            template = N_("The connection limit of {database} leaves room for the pools of only {amount}.")
            answer["notes"].append(Phrase(template, database=database, amount=sizer.amount(room)))
    return answer


def has_limited_connections(config: Config, name: str) -> bool:
    """Whether a sizing of the component may turn out to be about the connections to it."""
    part = edits.component(config, name)
    return bool(part.kind == "store" and part.connections) or any(link.pool_size for link in config.links if link.target == name)


def sizes_connections(lab: Lab, trial: Trial, name: str) -> bool:
    """Whether it does."""
    return has_limited_connections(trial.config, name) and _connections_sizer(lab, trial, name, tested(lab, trial)) is not None


def _connections_sizer(lab: Lab, trial: Trial, name: str, now: Tested) -> Sizer | None:
    """For a component whose cores do not matter, because a caller's pool or its own connection limit is too small."""
    limiter = now.measured.limiter
    if limiter is None or (now.measured.meets_slo and limiter.utilisation <= MAX_UTILISATION):
        return None
    if limiter.target == name:
        sizer = _sizer(lab, trial, limiter.component, "pool_size", name)
    elif limiter.component == name and limiter.resource in HELPED["connections"] and edits.component(trial.config, name).kind == "store":
        sizer = _sizer(lab, trial, name, "connections")
    else:
        return None
    return sizer if (sizer.fewest() or 0) > sizer.current or (limiter.saturated and limiter.target) else None


def _compare_with_bound(answer: Answer, config: Config, sizer: Sizer, count: int) -> None:
    """If the cores are unknown, the number in the diagram says nothing about whether there are enough."""
    for limit in unknown_limits(config):
        if (limit.option, limit.name) == (sizer.option, sizer.name):
            template = N_("{name} needs {amount}; the traces show that it has at least {bound}.")
            answer["sentence"] = Phrase(template, name=sizer.name, amount=sizer.amount(count), bound=f"{limit.value:,}")
            answer["tone"] = "good" if count <= limit.value else "warning"


def _add_larger_limit(answer: Answer, lab: Lab, trial: Trial, name: str, now: Tested) -> None:
    """Whether more threads or a larger connection pool would do instead of more instances."""
    limiter = now.measured.limiter
    if not limiter or limiter.component != name or limiter.resource not in ("threads", "connection_pool"):
        return
    if not limiter.target and not getattr(edits.component(trial.config, name), "threads", None):
        return
    sizer = _sizer(lab, trial, name, OPTIONS[limiter.resource], limiter.target or "")
    if (count := sizer.fewest()) and count > sizer.current:
        answer["cases"].append(sizer.test(count).case(sizer.label(count)))
        answer["notes"].append(Phrase(LIMIT_WORKS, name=name, amount=sizer.amount(count)))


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
        result=Result(
            text=sizer.amount(count), kind=sizer.option if sizer.option in ("pool_size", "connections") else "count", value=count
        ),
        cases=[now.case(NOW)],
        notes=[],
        assumptions=[],
        change=None,
    )


def _unsolved(sizer: Sizer, now: Tested) -> Answer:
    """No size meets the SLO. If the component is too small all the same, the answer is the size at which something else limits."""
    least = max(sizer.current, sizer.low)
    count = smallest(sizer.has_headroom, least, least, sizer.high) or sizer.current
    best = sizer.test(count)
    limiter = best.measured.limiter
    other = limiter.component if limiter and limiter.component != sizer.name and (limiter.saturated or limiter.utilisation > IDLE) else ""
    if other and limiter and limiter.target:
        other = Phrase(NAMES["pool_size"], name=other, target=limiter.target)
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
    answer["notes"].append(Phrase(REPLICAS_WORK, amount=replicas.amount(count)))
