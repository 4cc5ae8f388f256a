"""Checks a history against any of Elle's consistency models. Keys start empty, and no value is written to a key twice."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cache, cached_property

from simulator.engine.words import N_
from simulator.judges.consistency.history import History
from simulator.judges.consistency.verdict import NO, UNDECIDED, UNKNOWN, YES, Budget, Verdict
from simulator.judges.transactions import anomaly, descriptions, fractured_reads, sessions
from simulator.judges.transactions.anomaly import PROCESS, RT, RW, WR, WW, Anomaly
from simulator.judges.transactions.cycles import NONADJACENT, REAL_TIME, SESSION, Graph, Shape
from simulator.judges.transactions.dependencies import Dependencies, Edge
from simulator.judges.transactions.explanation import CYCLE_STEPS, Explanation
from simulator.judges.transactions.judging import CheckResult, judge, with_ids
from simulator.judges.transactions.models import CAUSALITY, FURTHER_MODELS, READ_SKEW, UPDATE_CYCLE, Model
from simulator.judges.transactions.observation import observe
from simulator.judges.transactions.ordering import committed, order
from simulator.judges.transactions.transaction import READ, transactions

FORBIDDEN_SHAPES = {anomaly.READ_UNCOMMITTED: 1, anomaly.READ_COMMITTED: 2, anomaly.SNAPSHOT_ISOLATION: 4, anomaly.SERIALIZABLE: 5}
"""How many of the shapes in REAL_TIME and SESSION each level forbids."""
CYCLES = {READ_SKEW: NONADJACENT[0], CAUSALITY: Shape(READ_SKEW, RW, {(0, WR): 0}, (0,))}
ORDERS = {RT: N_("real-time order"), PROCESS: N_("each client's order")}

SATISFIED = N_("The history satisfies the level {level}, also with {order} added to its dependencies.")
VIOLATED = N_("No order that respects {order} explains every read.")
SINGLE_OPERATIONS = N_("An order of the micro-operations explains every read and respects {order}. This model does not require atomicity.")
PARTIAL = N_("This model is checked only in part: the history is read committed, and the checker found none of these: {anomalies}.")
PARTIAL_SESSION = N_(
    "This model is checked only in part: every value read was written, and no violation was found within a single key. "
    "In a register, only a read of null can show one."
)


def judge_models(history: History, names: Sequence[str], steps: int) -> CheckResult:
    """Like `judge` as Elle, but `names` may include FURTHER_MODELS. Each of their verdicts adds its own anomaly."""
    levels = [name for name in names if name in anomaly.MODELS]
    result = judge(history, levels, steps, as_elle=True)
    checker = cache(lambda is_transactional: _Checker(history, steps, is_transactional))
    for name in (name for name in names if name not in levels):
        model = FURTHER_MODELS[name]
        found = checker(model.is_transactional).check(model)
        if isinstance(found, Anomaly):
            if found not in result.anomalies:
                result.anomalies.append(found)
            conflict = tuple(dict.fromkeys(found.concerned))
            found = Verdict(
                name, NO, found.template, found.values, conflict=conflict, smallest=found.smallest, more={"anomaly": found.name}
            )
        result.verdicts.append(replace(found, model=name))
    return result


def violations(result: CheckResult) -> list[Anomaly]:
    """The anomalies that violate a model that was checked."""
    return [
        found
        for found in result.anomalies
        if any(
            verdict.model in anomaly.VIOLATED_LEVELS.get(found.name, ()) or verdict.more.get("anomaly") == found.name
            for verdict in result.verdicts
        )
    ]


class _Checker:
    """Shares the dependency graph between models. Its verdicts have no model's name yet."""

    def __init__(self, history: History, steps: int, is_transactional: bool) -> None:
        self._whole, self._steps = history, steps
        self._history = history if is_transactional else _micro_operations(history)
        self._observed = observe(transactions(self._history)[0])
        self._dependencies = Dependencies(self._observed)
        self._level = cache(lambda level: _check_level(self._history, level, steps))

    def check(self, model: Model) -> Anomaly | Verdict:
        if model.level and model.order:
            return self._check_ordered(model.level, model.order, SATISFIED if model.is_transactional else SINGLE_OPERATIONS)
        if model.level and not _is(YES, base := self._level(model.level)):
            return base
        passed = Verdict("", YES, PARTIAL if model.level else PARTIAL_SESSION, {"anomalies": ", ".join(model.forbids)})
        return next(filter(None, map(self._find, model.forbids)), passed)

    @cached_property
    def _is_strict(self) -> bool:
        """Strict serializability implies every model, and real time makes its search the shortest."""
        return _is(YES, _check_level(self._whole, anomaly.STRICT_SERIALIZABLE, self._steps))

    def _check_ordered(self, level: str, kind: str, satisfied: str) -> Anomaly | Verdict:
        values: dict[str, object] = {"level": level, "order": {"template": ORDERS[kind], "values": {}}}
        needs_search = level in (anomaly.SERIALIZABLE, anomaly.SNAPSHOT_ISOLATION)
        if needs_search and self._is_strict:
            return Verdict("", YES, satisfied, values)
        if _is(NO, base := self._level(level)):
            return base
        more, size = self._dependencies.real_time() if kind == RT else (sessions.session_order(self._observed), self._dependencies.size)
        shapes = (REAL_TIME if kind == RT else SESSION)[: FORBIDDEN_SHAPES[level]]
        if kind == RT and self._history is not self._whole:  # the steps of a transaction share its times, but run in order
            more += sessions.session_order(self._observed)
            shapes = tuple(shape._replace(then=shape.then | other.then) for shape, other in zip(REAL_TIME, SESSION, strict=True))
        found = self._search(shapes, more, size, level == anomaly.SNAPSHOT_ISOLATION) if needs_search else self._cycle(shapes, more, size)
        if isinstance(found, Anomaly):
            return self._with_ids(found)
        if found == UNKNOWN:
            return Verdict("", UNKNOWN, UNDECIDED, {"steps": self._steps if needs_search else CYCLE_STEPS})
        return Verdict("", found, satisfied if found == YES else VIOLATED, values)

    def _search(self, shapes: Sequence[Shape], more: Sequence[Edge], size: int, snapshots: bool) -> Anomaly | str:
        """Whether some version order has none of the cycles; if not, one of them where possible."""
        dependencies = self._dependencies
        found = order(dependencies, more, size, Budget(self._steps), snapshots)
        if found.order is not None:
            return YES
        explanation = Explanation(dependencies, anti_dependencies=False)
        explanation.anomalies.clear()
        if not explanation.infer(shapes, more, size) and found.known:
            weaker = order(dependencies, (), dependencies.size, Budget(self._steps), snapshots).order
            explanation.add(shapes, found, weaker or committed(dependencies), more, size)
        if explanation.anomalies:
            return min(explanation.anomalies, key=lambda candidate: len(candidate.links))
        return NO if found.known else UNKNOWN

    def _cycle(self, shapes: Sequence[Shape], more: Sequence[Edge], size: int) -> Anomaly | str:
        """A cycle that exists under every version order, or YES if there is none."""
        answer = YES
        for shape in shapes:
            kinds = {shape.first, *(kind for _state, kind in shape.then)}  # Graph keeps one edge a pair, so others would hide these
            graph = Graph([edge for edge in (*self._dependencies.edges, *more) if edge.kind in kinds], size, self._observed.transactions)
            if cycle := graph.smallest(shape, budget := Budget(CYCLE_STEPS)):
                return descriptions.anomaly(self._observed, cycle, {})
            answer = UNKNOWN if budget.left < 0 else answer
        return answer

    def _find(self, name: str) -> Anomaly | None:
        """An anomaly that needs no guess about the version order."""
        candidates: Iterable[Anomaly | str]
        if name == UPDATE_CYCLE:
            pairs = zip(self._history.operations, self._observed.transactions, strict=True)
            updates = [operation for operation, transaction in pairs if any(step.f != READ for step in transaction.steps)]
            result = _check_level(History(tuple(updates)), anomaly.REPEATABLE_READ, self._steps)
            return result if isinstance(result, Anomaly) else None
        if name in sessions.SENTENCES:
            candidates = sessions.session_violations(self._observed, name)
        elif name in fractured_reads.TITLES:
            candidates = fractured_reads.fractured_reads(self._observed, name)
        elif name in CYCLES:
            candidates = [self._cycle([CYCLES[name]], self._overwritten_after_reads(), self._dependencies.size)]
        else:
            candidates = (found for found in Explanation(self._dependencies, anti_dependencies=False).anomalies if found.name == name)
        return next((self._with_ids(found) for found in candidates if isinstance(found, Anomaly)), None)

    def _overwritten_after_reads(self) -> list[Edge]:
        """Anti-dependencies on a transaction that read a version and wrote its key. Without G1c, it wrote a later version."""
        dependencies = self._dependencies
        return [
            edge
            for writer, reader, kind, key in dependencies.edges
            if kind == WR and all(key in dependencies.writes.get(index, ()) for index in (writer, reader))
            for edge in dependencies.before(writer, reader)
            if edge.kind != WW
        ]

    def _with_ids(self, found: Anomaly) -> Anomaly:
        return with_ids(found, [transaction.id for transaction in self._observed.transactions])


def _check_level(history: History, level: str, steps: int) -> Anomaly | Verdict:
    result = judge(history, [level], steps, as_elle=True)
    return next(iter(violations(result)), result.verdicts[0])


def _is(answer: str, found: Anomaly | Verdict) -> bool:
    return answer == (NO if isinstance(found, Anomaly) else found.verdict)


def _micro_operations(history: History) -> History:
    """Each step as a transaction, with the ID and the times of the one that it belongs to."""
    return History(
        tuple(
            replace(operation, f="txn", value=[[*step]], result=[[*step]])
            for operation, transaction in zip(history.operations, transactions(history)[0], strict=True)
            for step in transaction.steps
        )
    )
