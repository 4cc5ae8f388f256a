"""The lin-kv workload: reads, writes and compare-and-sets on independent registers, checked for linearizability."""

from collections import Counter
from collections.abc import Sequence

from simulator.engine.chance import Stream
from simulator.judges.consistency import by_key
from simulator.judges.consistency.evidence import Evidence
from simulator.judges.consistency.history import History, completion
from simulator.judges.consistency.judging import STEPS
from simulator.judges.consistency.verdict import NO, TITLES
from simulator.maelstrom.config import Config
from simulator.maelstrom.workloads.adaptive_registers import AdaptiveRegisters
from simulator.maelstrom.workloads.base import Call, Checked, Record, Workload
from simulator.maelstrom.workloads.histories import call_notation, history_of, with_operations
from simulator.maelstrom.workloads.lin_kv_errors import KEY_DOES_NOT_EXIST, wrong_errors
from simulator.maelstrom.workloads.lin_kv_explanation import explained
from simulator.maelstrom.workloads.replies import acknowledged, fetched

VALUES = 5
MAX_OPERATIONS, MAX_INDETERMINATE = 1000, 10
"""A key is retired after this many successful operations or indeterminate updates. The search is exponential in the latter."""
STEPS_PER_OPERATION = 50


class LinKv(Workload):
    """Each group of 2n clients shares a key, and the first n of them only read. Clients of an incomplete group both read and update.

    As in Maelstrom, the search takes an operation that fails with error 20 or 22 to have had no effect and observed nothing.
    lin_kv_errors.py checks whether those errors are true.
    """

    def __init__(self, config: Config, random: Stream) -> None:
        super().__init__(config, random)
        self._group_size = 2 * len(config.nodes)
        self._keys = list(range(-(-config.clients // self._group_size)))
        self._outcomes: Counter[tuple[int, str | None]] = Counter()
        self._adaptive = AdaptiveRegisters(config, random, MAX_INDETERMINATE) if config.adaptive else None

    def call(self, client: int) -> Call:
        """See Workload."""
        if self._adaptive:
            return self._adaptive.call(client, self.faults)
        group, member = divmod(client, self._group_size)
        key, draw = self._keys[group], self.random.below
        is_complete = (group + 1) * self._group_size <= self.config.clients
        if member < len(self.config.nodes) if is_complete else draw(2):
            return Call("read", str(key), None, fetched({"type": "read", "key": key}, "value"), read_only=True)
        value = draw(VALUES)
        if not draw(3):
            return Call("write", str(key), value, acknowledged({"type": "write", "key": key, "value": value}))
        expected = draw(VALUES)
        return Call("cas", str(key), [expected, value], acknowledged({"type": "cas", "key": key, "from": expected, "to": value}))

    def ended(self, client: int, record: Record) -> None:
        """Retire the group's key once it has had enough operations."""
        if self._adaptive:
            self._adaptive.ended(record)
            return
        group = client // self._group_size
        key = self._keys[group]
        if record.key == str(key):
            self._outcomes[key, record.outcome] += 1
            if self._outcomes[key, "ok"] >= MAX_OPERATIONS or self._outcomes[key, "info"] >= MAX_INDETERMINATE:
                self._keys[group] = max(self._keys) + 1

    def check(self, history: Sequence[Record]) -> Checked:
        """See Workload."""
        converted = history_of(history)
        verdict = with_operations(by_key.judge(converted, STEPS + STEPS_PER_OPERATION * len(history)), history, call_notation)
        denied = _denied_keys(converted, history)
        verdict = Evidence.of(converted.operations).applied(verdict)
        return Checked(
            [explained(verdict, history)],
            {by_key.MODEL: TITLES[by_key.MODEL]},
            {"keys": len({record.key for record in history}), "written_keys_reported_missing": len(denied)},
            () if verdict.verdict == NO else wrong_errors(converted, history),
        )


def _denied_keys(converted: History, history: Sequence[Record]) -> list[Record]:
    """The operations that failed with error 20 although a write to their key had completed before they began."""
    written: dict[str | None, int] = {}
    for operation in converted.operations:
        if operation.f == "write" and operation.outcome == "ok":
            written[operation.key] = min(completion(operation), written.get(operation.key, completion(operation)))
    return [
        record
        for record, operation in zip(history, converted.operations, strict=True)
        if record.error == KEY_DOES_NOT_EXIST and written.get(record.key, operation.begins) < operation.begins
    ]
