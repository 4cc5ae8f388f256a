"""The txn-list-append and txn-rw-register workloads: transactions of reads and writes, checked against isolation levels."""

from collections.abc import Sequence
from dataclasses import replace
from typing import ClassVar, cast

from simulator.engine.chance import Stream
from simulator.engine.words import N_
from simulator.judges.consistency.history import History
from simulator.judges.consistency.verdict import NO, UNKNOWN, Verdict
from simulator.judges.transactions import anomaly
from simulator.judges.transactions.judging import STEPS, CheckResult, judge
from simulator.maelstrom.config import Config
from simulator.maelstrom.values import Json, excerpt
from simulator.maelstrom.workloads import INVARIANTS
from simulator.maelstrom.workloads.base import Call, Checked, MalformedReplyError, Record, Steps, Workload
from simulator.maelstrom.workloads.consistency_models import TITLES, isolation_levels
from simulator.maelstrom.workloads.dirty_writes import write_cycle
from simulator.maelstrom.workloads.histories import extended, history_of, with_operations
from simulator.maelstrom.workloads.key_pool import KeyPool
from simulator.maelstrom.workloads.replies import items

STEPS_PER_TRANSACTION = 20
SAME_OPERATIONS = N_("the request's micro-operations in the same order, unchanged except for the values of reads")
LIST_READS = N_("a transaction in which each read returns a list, or null for a missing key")


class Transactions(Workload):
    """A transaction has from one to `max_txn_length` micro-operations, of which half are reads."""

    write: ClassVar[str]

    def __init__(self, config: Config, random: Stream) -> None:
        super().__init__(config, random)
        self._pool = KeyPool(config, random)

    def call(self, client: int) -> Call:
        """See Workload."""
        txn: list[list[Json]] = [[self.write, *self._pool.write()] if self.random.below(2) else ["r", self._pool.key(), None]
                                 for _ in range(1 + self.random.below(self.config.max_txn_length))]
        return Call("txn", None, cast(Json, txn), self._execute(txn))

    def check(self, history: Sequence[Record]) -> Checked:
        """See Workload."""
        levels = isolation_levels(self.config.consistency_models)
        titles = {level: TITLES[level] for level in levels}
        if not any(record.outcome == "ok" for record in history):
            return Checked([Verdict(level, UNKNOWN, N_("Undecided: no request succeeded.")) for level in levels], titles, {"anomalies": []})
        converted = history_of(history)
        result = judge(converted, levels, STEPS + STEPS_PER_TRANSACTION * len(history), as_elle=True)
        verdicts = [_named(verdict) for verdict in result.verdicts]
        if any(verdict.verdict != NO for verdict in verdicts) and (violation := self._violation_of_all_levels(converted, result)):
            verdicts = [verdict if verdict.verdict == NO else replace(violation, model=verdict.model) for verdict in verdicts]
        names = [found.name for found in result.anomalies if any(level in anomaly.VIOLATED_LEVELS[found.name] for level in levels)]
        names += [verdict.more["anomaly"] for verdict in verdicts if "anomaly" in verdict.more]
        return Checked([with_operations(verdict, history, _notation) for verdict in verdicts], titles,
                       {"anomalies": [*dict.fromkeys(names)]})

    def _violation_of_all_levels(self, history: History, result: CheckResult) -> Verdict | None:
        """A violation of read uncommitted that the general checker does not count as one."""
        raise NotImplementedError

    def _execute(self, txn: list[list[Json]]) -> Steps:
        completed = items((yield {"type": "txn", "txn": cast(Json, txn)}), "txn", SAME_OPERATIONS)
        if len(completed) != len(txn):
            raise MalformedReplyError("txn", SAME_OPERATIONS)
        for (f, key, value), step in zip(txn, completed, strict=True):
            if not isinstance(step, list) or len(step) != 3 or step[0] != f or not _is_integer(step[1], key):
                raise MalformedReplyError("txn", SAME_OPERATIONS)
            if f != "r" and not _is_integer(step[2], value):
                raise MalformedReplyError("txn", SAME_OPERATIONS)
            if f == "r" and self.write == "append" and step[2] is not None and not isinstance(step[2], list):
                raise MalformedReplyError("txn", LIST_READS)
        return completed


class ListAppend(Transactions):
    """Each key holds a list, so reads show the order of its appends."""

    invariant = INVARIANTS["txn-list-append"]
    write = "append"

    def _violation_of_all_levels(self, history: History, result: CheckResult) -> Verdict | None:
        """Elle allows a duplicated element at no level."""
        return next((_named(Verdict(anomaly.READ_UNCOMMITTED, NO, found.template, found.values, conflict=found.concerned,
                                    more={"anomaly": found.name}))
                     for found in result.anomalies if found.name == "duplicate-elements"), None)


class RwRegister(Transactions):
    """Each key holds the last value written to it."""

    invariant = INVARIANTS["txn-rw-register"]
    write = "w"

    def _violation_of_all_levels(self, history: History, result: CheckResult) -> Verdict | None:
        return write_cycle(history)


def _is_integer(value: Json, expected: Json) -> bool:
    return type(value) is int and value == expected


def _named(verdict: Verdict) -> Verdict:
    """A violation whose sentence begins with the anomaly's name."""
    name = verdict.more.get("anomaly")
    if name is None:
        return verdict
    values = {field: excerpt(value) if isinstance(value, str) and len(value) > 200 else value for field, value in verdict.values.items()}
    named = extended(replace(verdict, values=values), N_("Anomaly {name}: {sentence}"), name=name)
    if name == "thin-air-read" and values["value"] == "0":
        return extended(named, N_("{sentence} A key that was never written must read as null, not 0."))
    return named


def _notation(record: Record) -> str:
    if record.outcome == "ok":
        return f"T{record.id}@{record.node} {excerpt(record.result)}"
    return f"T{record.id}@{record.node} {excerpt(record.value)} ({record.outcome or 'info'})"
