"""Requests for lin-kv that leave a stale or lost value fewer ways to hide than Maelstrom's five values on one key do."""

from collections import Counter
from collections.abc import Sequence
from typing import cast

from simulator.engine.action import Action
from simulator.engine.chance import Stream
from simulator.maelstrom.config import Config
from simulator.maelstrom.workloads.base import Call, Record
from simulator.maelstrom.workloads.replies import acknowledged, fetched

READ_SHARES = (0.3, 0.5, 0.7)
SPLITS = (None, (1.0, 0.4), (0.1, 0.9), (0.1, 0.9))
"""The share of reads on isolated nodes and on the others. Reads there can be stale; writes there conflict, unless they are overwritten."""


class AdaptiveRegisters:
    """Every written value is unique, and a cas expects the value that was last seen. A key is retired after `max_indeterminate` updates."""

    def __init__(self, config: Config, random: Stream, max_indeterminate: int) -> None:
        self._random, self._max_indeterminate = random, max_indeterminate
        self._read_share = READ_SHARES[random.below(len(READ_SHARES))]
        self._nodes, self._split = config.nodes, SPLITS[random.below(len(SPLITS))]
        self._keys = list(range(config.key_count or 1))
        self._seen: dict[int, int] = {}
        self._indeterminate: Counter[int] = Counter()
        self._value = 0

    def call(self, client: int, faults: Sequence[Action]) -> Call:
        """The next operation of a client."""
        key = self._keys[self._random.below(len(self._keys))]
        share = self._read_share * (1 if key in self._seen else 0.5)
        if self._split and (isolated := _isolated(faults)):
            share = self._split[self._nodes[client % len(self._nodes)] not in isolated]
        if self._random.uniform() < share:
            return Call("read", str(key), None, fetched({"type": "read", "key": key}, "value"), read_only=True)
        value = self._value = self._value + 1
        if self._random.below(2) or key not in self._seen:
            return Call("write", str(key), value, acknowledged({"type": "write", "key": key, "value": value}))
        expected = self._seen[key]
        return Call("cas", str(key), [expected, value], acknowledged({"type": "cas", "key": key, "from": expected, "to": value}))

    def ended(self, record: Record) -> None:
        """Learn from an operation's outcome."""
        key = int(cast(str, record.key))
        value = record.value[1] if isinstance(record.value, list) else record.value or record.result
        if record.outcome == "ok" and type(value) is int:
            self._seen[key] = value
        elif record.outcome == "info":
            self._indeterminate[key] += 1
            if self._indeterminate[key] == self._max_indeterminate:
                self._keys[self._keys.index(key)] = max(self._keys) + 1


def _isolated(faults: Sequence[Action]) -> list[str]:
    """The node that the last action has paused, or the smallest group of its partition."""
    if not faults or faults[-1].kind not in ("pause", "partition"):
        return []
    groups = str(faults[-1].params.get("groups", faults[-1].target)).split("|")
    return min((group.split(",") for group in groups), key=len)
