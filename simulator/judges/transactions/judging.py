"""Checks a transaction history against every isolation level and names the anomalies.

A total order that respects real time satisfies all levels at once. Failing that, the checker looks for any total order, and then for an
order of snapshot and commit points. A violation of a weaker level also violates the stronger ones.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from simulator.engine.words import N_
from simulator.judges.consistency.history import History
from simulator.judges.consistency.verdict import NO, UNDECIDED, UNKNOWN, YES, Budget, Verdict
from simulator.judges.transactions.anomaly import (
    MODELS,
    READ_COMMITTED,
    READ_UNCOMMITTED,
    REPEATABLE_READ,
    SERIALIZABLE,
    SNAPSHOT_ISOLATION,
    STRICT_SERIALIZABLE,
    VIOLATED_LEVELS,
    Anomaly,
)
from simulator.judges.transactions.cycles import ADJACENT, NONADJACENT, REAL_TIME, SKEWED
from simulator.judges.transactions.dependencies import Dependencies, Edge
from simulator.judges.transactions.explanation import Explanation
from simulator.judges.transactions.observation import observe
from simulator.judges.transactions.observed import Observed
from simulator.judges.transactions.ordering import Ordered, committed, order
from simulator.judges.transactions.replay import replay
from simulator.judges.transactions.transaction import transactions

STEPS = 200_000
"""The search budget before the verdict is "unknown": a few seconds."""

EXPLAINED = {
    STRICT_SERIALIZABLE: N_("A serial order of the transactions explains every read and respects real time."),
    SERIALIZABLE: N_("A serial order of the transactions explains every read."),
    SNAPSHOT_ISOLATION: N_(
        "Each transaction could have read from one snapshot and committed atomically, and no concurrent transactions wrote the same key."
    ),
    REPEATABLE_READ: N_("A serial order of the transactions explains every read."),
    READ_COMMITTED: N_("No transaction read another's aborted or intermediate write, and there is no circular information flow."),
    READ_UNCOMMITTED: N_("The final writes of the transactions can be ordered without a cycle (no G0)."),
}


@dataclass(frozen=True)
class CheckResult:
    """The verdicts (strongest level first), the anomalies (weakest violated level first) and occurrence counts for some of them."""

    verdicts: list[Verdict]
    anomalies: list[Anomaly]
    counts: dict[str, int]


def judge(history: History, models: Sequence[str] = MODELS, steps: int = STEPS, as_elle: bool = False) -> CheckResult:
    """A Verdict for each of `models`, and the anomalies. IDs are those of the history's operations.

    as_elle: below snapshot isolation a transaction need not see its own writes, anomalies that `models` allow may be left out, and Elle's
    inference takes over from a search that runs out of steps.
    """
    listed, unsupported = transactions(history)
    if unsupported:
        return _unchecked(models, N_("These operation types cannot be checked: {kinds}."), {"kinds": ", ".join(unsupported[:5])})
    observed = observe(listed, history.initial)
    if observed.mixed:
        return _unchecked(models, N_("{key} cannot be checked, because it has both writes and appends."), {"key": observed.mixed[0]})
    if as_elle:
        observed.unseen.clear()
    weak = as_elle and observed.repeated is None and all(model in (READ_COMMITTED, READ_UNCOMMITTED) for model in models)
    return _Checker(observed, steps, history.initial, weak).check(models, as_elle)


def _unchecked(models: Sequence[str], template: str, values: dict[str, object]) -> CheckResult:
    return CheckResult([Verdict(model, UNKNOWN, template, values) for model in MODELS if model in models], [], {})


class _Checker:
    """The state of one check.

    weak: only read committed and read uncommitted are decided, which needs no search.
    answers: yes, no or unknown for each model.
    orders: for each model, transaction indices in an order that satisfies it.
    replayed: the orders found by replaying all transactions, which does not require unique values.
    """

    def __init__(self, observed: Observed, steps: int, initial: object, weak: bool = False):
        self.observed = observed
        self.weak = weak
        self.steps = steps
        self.initial = initial
        self.taken = 0
        self.dependencies = Dependencies(observed)
        self.explanation = Explanation(self.dependencies, anti_dependencies=not weak)
        self.answers: dict[str, str] = {}
        self.orders: dict[str, tuple[int, ...]] = {}
        self.replayed: dict[str, tuple[int, ...]] = {}

    def check(self, models: Sequence[str], infer: bool = False) -> CheckResult:
        """See judge."""
        self._reject_violated()
        if self.weak:
            self.answers = {READ_COMMITTED: YES, READ_UNCOMMITTED: YES} | self.answers
        else:
            self._search()
        if infer and any(self.answers[model] == UNKNOWN for model in models):
            if not self.explanation.infer(SKEWED):
                self.explanation.infer(REAL_TIME, *self.dependencies.real_time())
            self._reject_violated()
        if self.observed.repeated is not None:
            self._replay()
        ranks = {name: rank for rank, name in enumerate(VIOLATED_LEVELS)}
        self.explanation.anomalies.sort(key=lambda candidate: (ranks[candidate.name], len(candidate.links)))
        ids = [transaction.id for transaction in self.observed.transactions]
        anomalies = [with_ids(found, ids) for found in self.explanation.anomalies]
        return CheckResult(
            [self._verdict(model, anomalies, ids) for model in MODELS if model in models], anomalies, dict(self.observed.counts)
        )

    def _reject_violated(self) -> None:
        for anomaly in self.explanation.anomalies:
            self.answers |= dict.fromkeys(VIOLATED_LEVELS[anomaly.name], NO)

    def _search(self) -> None:
        """Search for orders, strictest model first. An order that is found also satisfies the weaker models."""
        real_time, size = self.dependencies.real_time()
        strict = self._try(STRICT_SERIALIZABLE, MODELS, real_time, size)
        serial = self._try(SERIALIZABLE, MODELS[1:])
        if self.answers[SERIALIZABLE] == UNKNOWN:
            self.answers.setdefault(REPEATABLE_READ, UNKNOWN)
        serial = serial or self._try(REPEATABLE_READ, (REPEATABLE_READ,))
        snapshot = self._try(SNAPSHOT_ISOLATION, (SNAPSHOT_ISOLATION, READ_COMMITTED, READ_UNCOMMITTED))
        if serial is not None or snapshot is not None:
            self.answers[REPEATABLE_READ] = NO
        for model in (READ_COMMITTED, READ_UNCOMMITTED):
            self.answers.setdefault(model, YES)
        if snapshot is not None:
            self.explanation.add(NONADJACENT, snapshot, committed(self.dependencies))
        elif serial is not None:
            skewed = self.orders.get(SNAPSHOT_ISOLATION)
            self.explanation.add(ADJACENT if skewed else SKEWED, Ordered(None), skewed or committed(self.dependencies))
        elif strict is not None and SERIALIZABLE in self.orders:
            self.explanation.add(REAL_TIME, strict, self.orders[SERIALIZABLE], real_time, size)
        if NO in (self.answers[SNAPSHOT_ISOLATION], self.answers[REPEATABLE_READ]):
            self.answers[SERIALIZABLE] = NO
        if self.answers[SERIALIZABLE] == NO:
            self.answers[STRICT_SERIALIZABLE] = NO

    def _replay(self) -> None:
        """With repeated values the graph can only prove violations, so confirm the remaining models by replay."""
        for model, weaker in ((STRICT_SERIALIZABLE, MODELS), (SERIALIZABLE, MODELS[1:])):
            if self.answers[model] == YES:
                budget = Budget(self.steps // 4)
                found = replay(self.observed, self.initial, model == STRICT_SERIALIZABLE, budget)
                self.taken += budget.taken
                if found.order is not None:
                    self.replayed |= dict.fromkeys(weaker, tuple(found.order))
                    self.orders |= self.replayed
                    return
                if found.known:
                    self.answers[model] = NO

    def _try(self, model: str, explained: Sequence[str], more: Sequence[Edge] = (), size: int = 0) -> Ordered | None:
        """Search for an order for `model`, unless its verdict is known. Returns the search result only if no order exists."""
        if model in self.answers:
            return None
        budget = Budget(self.steps)
        found = order(self.dependencies, more, size or self.dependencies.size, budget, snapshots=model == SNAPSHOT_ISOLATION)
        self.taken += budget.taken
        if found.order is None:
            self.answers[model] = NO if found.known else UNKNOWN
            return found if found.known else None
        for implied in explained:
            if self.answers.setdefault(implied, YES) in (YES, UNKNOWN):
                self.answers[implied] = YES
                self.orders.setdefault(implied, tuple(found.order))
        return None

    def _verdict(self, model: str, anomalies: Sequence[Anomaly], ids: Sequence[int]) -> Verdict:
        answer = self.answers[model]
        if answer == YES:
            indices = self.orders.get(model)
            witness = None if indices is None else tuple(ids[index] for index in indices)
            return self._undecidable(model) or Verdict(model, YES, EXPLAINED[model], witness=witness, steps=self.taken)
        if answer == UNKNOWN:
            return Verdict(model, UNKNOWN, UNDECIDED, {"steps": self.taken}, steps=self.taken)
        broken = next((anomaly for anomaly in anomalies if model in VIOLATED_LEVELS[anomaly.name]), None)
        if broken is None:
            template = (
                N_("No serial order of the transactions explains every read and respects real time.")
                if model == STRICT_SERIALIZABLE
                else N_("No serial order of the transactions explains every read.")
            )
            return Verdict(model, NO, template, steps=self.taken)
        return Verdict(
            model,
            NO,
            broken.template,
            broken.values,
            conflict=broken.concerned,
            steps=self.taken,
            smallest=broken.smallest,
            more={"anomaly": broken.name},
        )

    def _undecidable(self, model: str) -> Verdict | None:
        """An "unknown" verdict if a read matches several writes, or if definitions of the model disagree about this history."""
        if self.observed.repeated is not None and model not in self.replayed:
            key, value = self.observed.repeated
            template = N_("Undecided: {value} was written to {key} more than once, so a read of it cannot be matched to a write.")
            return Verdict(model, UNKNOWN, template, {"key": key, "value": str(value)}, steps=self.taken)
        if self.observed.unseen and model in (READ_COMMITTED, REPEATABLE_READ):
            index, key = self.observed.unseen[0]
            template = N_(
                "{who} did not see its own write to {key}. Definitions of this isolation level disagree on whether that is allowed."
            )
            return Verdict(model, UNKNOWN, template, {"who": self.observed.name_of(index), "key": key}, steps=self.taken)
        return None


def with_ids(anomaly: Anomaly, ids: Sequence[int]) -> Anomaly:
    """Replace transaction indices with IDs."""
    links = tuple(replace(link, source=ids[link.source], target=ids[link.target]) for link in anomaly.links)
    return replace(anomaly, concerned=tuple(ids[index] for index in anomaly.concerned), links=links)
