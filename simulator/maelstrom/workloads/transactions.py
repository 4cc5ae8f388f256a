"""The txn-list-append and txn-rw-register workloads: transactions of reads and writes, checked against isolation levels."""

from collections.abc import Sequence
from dataclasses import replace
from typing import ClassVar, TypeGuard

from simulator.engine.chance import Stream
from simulator.engine.words import N_
from simulator.judges.consistency.evidence import Evidence
from simulator.judges.consistency.history import History
from simulator.judges.consistency.verdict import NO, Verdict
from simulator.judges.transactions import anomaly
from simulator.judges.transactions.judging import STEPS, CheckResult
from simulator.judges.transactions.model_checks import judge_models, violations
from simulator.judges.transactions.models import FURTHER_MODELS
from simulator.maelstrom.config import Config
from simulator.maelstrom.values import MAX_TEXT, Json, excerpt
from simulator.maelstrom.workloads.base import Call, Checked, MalformedReplyError, Record, Steps, Workload
from simulator.maelstrom.workloads.consistency_models import TITLES, isolation_levels
from simulator.maelstrom.workloads.counterexamples import notation, with_note
from simulator.maelstrom.workloads.dirty_writes import write_cycle
from simulator.maelstrom.workloads.histories import extended, history_of, with_operations
from simulator.maelstrom.workloads.key_pool import KeyPool
from simulator.maelstrom.workloads.transaction_explanation import explained
from simulator.maelstrom.workloads.transaction_warnings import Reads

REPLIES = "txn_replies"
STEPS_PER_TRANSACTION = 20
SAME_OPERATIONS = N_("the request's micro-operations in the same order, unchanged except for the values of reads")
LIST_READS = N_("a transaction in which each read returns a list, or null for a missing key")


class Transactions(Workload):
    """A transaction has from one to `max_txn_length` micro-operations, of which half are reads.

    A reply that does not complete the requested transaction is a violation. Maelstrom checks whatever transaction the reply contains, so a
    program passes there if it leaves out its reads or returns them as writes.
    """

    write: ClassVar[str]

    def __init__(self, config: Config, random: Stream) -> None:
        super().__init__(config, random)
        self._pool = KeyPool(config, random)
        self._mismatches: dict[int, tuple[str, str]] = {}
        """By client, until its operation has ended: the reply's transaction, and what was expected instead."""
        self._first_mismatch: Verdict | None = None

    def call(self, client: int) -> Call:
        """See Workload."""
        txn: list[list[Json]] = [
            [self.write, *self._pool.write()] if self.random.below(2) else ["r", self._pool.key(), None]
            for _ in range(1 + self.random.below(self.config.max_txn_length))
        ]
        return Call("txn", None, [*txn], self._execute(client, txn))

    def ended(self, client: int, record: Record) -> None:
        """Remember the first reply that does not match its request."""
        mismatch = self._mismatches.pop(client, None)
        if mismatch is not None and self._first_mismatch is None:
            values = {
                "node": record.node,
                "request": excerpt(record.value),
                "reply": mismatch[0],
                "wanted": {"template": mismatch[1], "values": {}},
            }
            template = N_("{node} completed the transaction {request} as {reply}. The field txn of the reply must be {wanted}.")
            self._first_mismatch = Verdict(REPLIES, NO, template, values, conflict=(record.id,), more={"decisive": record.id})

    def check(self, history: Sequence[Record]) -> Checked:
        """See Workload."""
        levels = isolation_levels(self.config.consistency_models)
        titles = {level: TITLES[level] for level in levels}
        verdicts, anomalies = self._isolation(history, levels)
        if self._first_mismatch is not None:
            verdicts, titles[REPLIES] = [self._first_mismatch, *verdicts], N_("Replies match requests")
        return Checked(verdicts, titles, {"anomalies": [*anomalies]}, () if anomalies else self._warnings(history))

    def _warnings(self, history: Sequence[Record]) -> list[Verdict]:
        reads = Reads(history)
        return reads.warnings() + ([] if self.faults else reads.unreplicated(self.replication_lag_ns))

    def _isolation(self, history: Sequence[Record], levels: Sequence[str]) -> tuple[list[Verdict], list[str]]:
        """A verdict for each level, and the names of the anomalies that violate any of them."""
        converted = history_of(history)
        result = judge_models(converted, levels, STEPS + STEPS_PER_TRANSACTION * len(history))
        verdicts = [*map(_named, map(Evidence.of(converted.operations).applied, result.verdicts))]
        if any(map(_may_have_dirty_writes, verdicts)) and (violation := self._violation_of_all_levels(converted, result)):
            verdicts = [replace(violation, model=verdict.model) if _may_have_dirty_writes(verdict) else verdict for verdict in verdicts]
        names = [found.name for found in violations(result)]
        names += [verdict.more["anomaly"] for verdict in verdicts if "anomaly" in verdict.more]
        verdicts = [explained(with_operations(verdict, history, notation), result.anomalies, history) for verdict in verdicts]
        return verdicts, list(dict.fromkeys(names))

    def _violation_of_all_levels(self, history: History, result: CheckResult) -> Verdict | None:
        """A violation of read uncommitted that the general checker does not count as one."""
        raise NotImplementedError

    def _execute(self, client: int, txn: list[list[Json]]) -> Steps:
        reply = (yield {"type": "txn", "txn": [*txn]}).pop("txn", None)
        completed = _completed_steps(reply, txn)
        if completed is None:
            wanted = SAME_OPERATIONS
        elif self.write == "append" and not all(f != "r" or value is None or isinstance(value, list) for f, _key, value in completed):
            wanted = LIST_READS
        else:
            return [*self._normalise_reads(completed)]
        self._mismatches[client] = excerpt(reply), wanted
        raise MalformedReplyError("txn", wanted)

    def _normalise_reads(self, completed: list[list[Json]]) -> list[list[Json]]:
        """The micro-operations as the history records them."""
        return completed


class ListAppend(Transactions):
    """Each key holds a list, so reads show the order of its appends."""

    write = "append"

    def _violation_of_all_levels(self, history: History, result: CheckResult) -> Verdict | None:
        """Elle allows a duplicated element at no level."""
        found = next((found for found in result.anomalies if found.name == "duplicate-elements"), None)
        if found is None:
            return None
        more = {"anomaly": found.name}
        return _named(Verdict(anomaly.READ_UNCOMMITTED, NO, found.template, found.values, conflict=found.concerned, more=more))


class RwRegister(Transactions):
    """Each key holds the last value written to it.

    No client writes 0, so a read of 0 is taken as one of the initial state. Many programs return their language's zero value for null.
    """

    write = "w"
    _has_read_zero = False

    def check(self, history: Sequence[Record]) -> Checked:
        """See Workload."""
        checked = super().check(history)
        if not self._has_read_zero:
            return checked
        note = N_("{sentence} Reads of 0 were taken as null, which is what a key without a write should return.")
        verdicts, warnings = ([with_note(verdict, note) for verdict in group] for group in (checked.verdicts, checked.warnings))
        return replace(checked, verdicts=verdicts, warnings=warnings)

    def _normalise_reads(self, completed: list[list[Json]]) -> list[list[Json]]:
        is_zero = [type(value) is int and value == 0 for _f, _key, value in completed]
        self._has_read_zero |= any(is_zero)
        return [[*step[:2], None] if zero else step for step, zero in zip(completed, is_zero, strict=True)]

    def _violation_of_all_levels(self, history: History, result: CheckResult) -> Verdict | None:
        return write_cycle(history)


def _may_have_dirty_writes(verdict: Verdict) -> bool:
    """Whether the model is not yet violated, and implies read uncommitted."""
    return verdict.verdict != NO and (verdict.model in anomaly.MODELS or FURTHER_MODELS[verdict.model].is_transactional)


def _completed_steps(reply: Json, txn: list[list[Json]]) -> list[list[Json]] | None:
    """The micro-operations of `reply`, or None unless they are those of `txn`."""
    if not isinstance(reply, list) or len(reply) != len(txn):
        return None
    steps = [step for step, requested in zip(reply, txn, strict=True) if _completes(step, requested)]
    return steps if len(steps) == len(txn) else None


def _completes(step: Json, requested: list[Json]) -> TypeGuard[list[Json]]:
    """Whether a reply's micro-operation is the requested one. The types matter, because Python takes 1.0 and true for 1."""
    if not isinstance(step, list) or len(step) != 3 or type(step[1]) is not int:
        return False
    return step[:2] == requested[:2] if requested[0] == "r" else step == requested and type(step[2]) is int


def _named(verdict: Verdict) -> Verdict:
    """A violation whose sentence begins with the anomaly's name."""
    name = verdict.more.get("anomaly")
    if name is None:
        return verdict
    values = {
        field: excerpt(value) if isinstance(value, str) and len(value) > MAX_TEXT else value for field, value in verdict.values.items()
    }
    return extended(replace(verdict, values=values), N_("Anomaly {name}: {sentence}"), name=name)
