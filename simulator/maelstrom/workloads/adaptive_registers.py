"""Requests for lin-kv that leave a stale or lost value fewer ways to hide than Maelstrom's five values on one key do."""

from collections import Counter
from typing import cast

from simulator.engine.chance import Stream
from simulator.maelstrom.config import Config
from simulator.maelstrom.workloads.base import Call, Record
from simulator.maelstrom.workloads.replies import acknowledged, fetched

READ_SHARES = (0.3, 0.5, 0.7)


class AdaptiveRegisters:
    """Every written value is unique, and a cas expects the value that was last seen. A key is retired after `max_indeterminate` updates."""

    def __init__(self, config: Config, random: Stream, max_indeterminate: int) -> None:
        self._random, self._max_indeterminate = random, max_indeterminate
        self._read_share = READ_SHARES[random.below(len(READ_SHARES))]
        self._has_writers = [True] * len(config.nodes)
        if config.clients >= len(config.nodes) and random.below(2):  # a pending write can keep a deposed leader from serving stale reads
            first = random.below(len(config.nodes))
            self._has_writers = [index == first or bool(random.below(2)) for index in range(len(config.nodes))]
        self._keys = list(range(config.key_count or 1))
        self._seen: dict[int, int] = {}
        self._indeterminate: Counter[int] = Counter()
        self._value = 0

    def call(self, client: int) -> Call:
        """The next operation of a client."""
        key = self._keys[self._random.below(len(self._keys))]
        may_write = self._has_writers[client % len(self._has_writers)]
        if not may_write or self._random.uniform() < self._read_share * (1 if key in self._seen else 0.5):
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
