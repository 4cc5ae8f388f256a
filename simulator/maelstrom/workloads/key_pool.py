"""Chooses the keys and values of transactions and log records, with the distribution of Elle's generators."""

from simulator.engine.chance import Stream
from simulator.maelstrom.config import Config

DEFAULT_KEY_COUNT = 10


class KeyPool:
    """The keys in use. Each is twice as likely as the one before it, and is replaced by a new key once it has had all its writes."""

    def __init__(self, config: Config, random: Stream) -> None:
        self._random, self._max_writes = random, config.max_writes_per_key
        self._keys = list(range(config.key_count or DEFAULT_KEY_COUNT))
        self._writes = [0] * len(self._keys)

    def key(self) -> int:
        """A key to read."""
        return self._keys[self._slot()]

    def busiest(self, count: int) -> list[int]:
        """The keys that are most likely to be written next."""
        return self._keys[::-1][:count]

    def write(self) -> tuple[int, int]:
        """A key to write, and a value that is new to it. The values of each key count from 1."""
        slot = self._slot()
        if self._writes[slot] == self._max_writes:
            self._keys[slot], self._writes[slot] = max(self._keys) + 1, 0
        self._writes[slot] += 1
        return self._keys[slot], self._writes[slot]

    def _slot(self) -> int:
        bits = min(len(self._keys), 31)  # slots that are rarer than this are never drawn
        return len(self._keys) - bits + (1 + self._random.below(2**bits - 1)).bit_length() - 1
