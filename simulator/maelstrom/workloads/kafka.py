"""The kafka workload: clients send records to logs, poll them and commit their offsets."""

from collections import Counter
from collections.abc import Generator, Sequence
from dataclasses import replace
from typing import TypeAlias

from simulator.engine.chance import Stream
from simulator.engine.words import N_
from simulator.maelstrom.config import Config
from simulator.maelstrom.values import Body, Json, excerpt
from simulator.maelstrom.workloads.base import Call, Checked, MalformedReplyError, Record, Steps, Workload
from simulator.maelstrom.workloads.kafka_checker import check_log
from simulator.maelstrom.workloads.kafka_explanation import polled
from simulator.maelstrom.workloads.kafka_offsets import CommittedOffsets
from simulator.maelstrom.workloads.key_pool import KeyPool
from simulator.maelstrom.workloads.replies import entries, integer

Messages: TypeAlias = "dict[str, list[tuple[int, Json]]]"
"""By key, pairs of offset and message."""

ASSIGN_EVERY = 64
INITIAL_KEYS = 3
CRASH_INTERVAL_S = 30
MAX_CRASH_PROBABILITY = 0.1
KEYS_PER_FINAL_POLL = 16
MAX_IDLE_POLLS = 2
MESSAGES = N_("an object that maps each key to a list of [offset, message] pairs with integer offsets")
OFFSETS = N_("an object that maps each key to an integer offset")


class Kafka(Workload):
    """A client polls the keys of its last `assign`, and commits the offsets that it has read.

    As in Maelstrom, `assign` requests the committed offsets, but a newly assigned key is read from offset 0. A consumer crashes about every
    30 s, which the history shows as an `assign` after which it reads from offset 0 again.
    """

    final_reads = True

    def __init__(self, config: Config, random: Stream) -> None:
        super().__init__(config, random)
        self._pool = KeyPool(config, random)
        self._positions: list[dict[str, int]] = [{} for _ in range(config.clients)]
        self._sends: Counter[str] = Counter()
        self._highest: dict[str, int] = {}
        self._unread: dict[str, dict[int, None]] = {}
        """By key, the acknowledged offsets that no poll has returned."""
        self._read: set[tuple[str, int]] = set()
        self._committed = CommittedOffsets()

    def call(self, client: int) -> Call:
        """See Workload."""
        crash_probability = min(MAX_CRASH_PROBABILITY, self.config.clients / (CRASH_INTERVAL_S * (self.config.rate_per_s or 1)))
        crashed = self.random.uniform() < crash_probability
        if crashed or not self.random.below(ASSIGN_EVERY):
            keys = list(dict.fromkeys([*(() if self.random.below(3) else self._unread), str(self._pool.key())]))
            return Call("assign", None, [*keys], self._assign(client, keys, crashed), read_only=True)
        if self.random.below(2):
            if self._needs_keys(client):
                keys = [*map(str, self._pool.busiest(INITIAL_KEYS))]
                return Call("assign", None, [*keys], self._assign(client, keys, False), read_only=True)
            return Call("poll", None, [["poll"]], self._poll(client), detail=excerpt({**self._positions[client]}, 40))
        number, message = self._pool.write()
        self._sends[str(number)] += 1
        return Call("send", str(number), message, _send(str(number), message))

    def final_call(self, client: int) -> Call:
        """One operation that polls all unread records, and a sample of the keys in full, up to the last acknowledged offset.

        It continues from the client's position where it has one, because no `assign` precedes it in the history.
        """
        share = list(self._highest)[client :: self.config.clients]
        starts = {key: max(0, min(offsets)) for key, offsets in self._unread.items()}
        starts |= dict.fromkeys(share[:: 1 + len(share) // KEYS_PER_FINAL_POLL], 0)
        positions = [(key, self._positions[client].get(key, start)) for key, start in starts.items()]
        return Call("poll", None, [["poll"]], self._catch_up(positions))

    def ended(self, client: int, record: Record) -> None:
        """Keep track of the records that remain to be read."""
        self._committed.ended(client, record)
        match record:
            case Record(f="send", outcome="ok", key=str(key), result=int(offset)):
                self._note_sent(key, offset)
            case Record(f="poll"):
                for key, pairs in polled(record).items():
                    self._note_read(key, pairs)

    def check(self, history: Sequence[Record]) -> Checked:
        """See Workload."""
        warnings = self._committed.warnings() or ([] if self.faults else self._committed.unshared(self.replication_lag_ns))
        return replace(check_log(history), warnings=self._committed.skipping(history) or warnings)

    def _note_sent(self, key: str, offset: int) -> None:
        self._highest[key] = max(offset, self._highest.get(key, offset))
        if (key, offset) not in self._read:  # a poll can return a record before its send is acknowledged
            self._unread.setdefault(key, {})[offset] = None

    def _note_read(self, key: str, pairs: list[tuple[int, Json]]) -> None:
        unread = self._unread.get(key, {})
        for offset, _message in pairs:
            self._read.add((key, offset))
            unread.pop(offset, None)
        if not unread:
            self._unread.pop(key, None)

    def _needs_keys(self, client: int) -> bool:
        """Whether a poll would ask for no key or, with adaptive requests, miss the busiest one."""
        if self.config.adaptive:
            return str(self._pool.busiest(1)[0]) not in self._positions[client]
        return self.config.initial_keys and not self._positions[client]

    def _assign(self, client: int, keys: list[str], crashed: bool) -> Steps:
        listed = entries((yield {"type": "list_committed_offsets", "keys": [*keys]}), "offsets", OFFSETS)
        committed = {key: offset for key, offset in listed.items() if type(offset) is int}
        if len(committed) < len(listed):
            raise MalformedReplyError("offsets", OFFSETS)
        self._committed.note(client, dict.fromkeys(keys) | committed)
        self._positions[client] = {key: 0 if crashed else self._positions[client].get(key, 0) for key in keys}
        return None

    def _poll(self, client: int) -> Steps:
        positions = self._positions[client]
        messages = yield from _fetch(positions)
        last = _last_offsets(messages)
        if last:
            self._committed.note(client, last)
            yield {"type": "commit_offsets", "offsets": {**last}}
        # Only now, because the records of a poll whose commit fails are not in the history, and would appear to be skipped.
        positions |= {key: max(offset + 1, positions.get(key, 0)) for key, offset in last.items()}
        return _poll_result(messages)

    def _catch_up(self, starts: list[tuple[str, int]]) -> Steps:
        """Poll a few keys at a time, so that no single request can take long. Returns all records as if from one poll."""
        found: Messages = {}
        for first in range(0, len(starts) or 1, KEYS_PER_FINAL_POLL):
            positions = dict(starts[first : first + KEYS_PER_FINAL_POLL])
            idle = 0
            for _ in range(sum(self._sends[key] for key in positions) + MAX_IDLE_POLLS):
                messages = {key: pairs for key, pairs in (yield from _fetch(positions)).items() if key in positions}
                for key, pairs in messages.items():
                    found.setdefault(key, []).extend(pairs)
                advanced = {key: offset + 1 for key, offset in _last_offsets(messages).items() if offset >= positions[key]}
                positions = {key: offset for key, offset in (positions | advanced).items() if offset <= self._highest[key]}
                idle += not advanced
                if not positions or idle == MAX_IDLE_POLLS:
                    break
        return _poll_result(found)


def _send(key: str, message: int) -> Steps:
    return integer((yield {"type": "send", "key": key, "msg": message}), "offset")


def _fetch(positions: dict[str, int]) -> Generator[Body, Body, Messages]:
    """One poll request. Keys without records are left out of the result."""
    messages = entries((yield {"type": "poll", "offsets": {**positions}}), "msgs", MESSAGES)
    found: Messages = {}
    for key, pairs in messages.items():
        if pairs is not None and not isinstance(pairs, list):
            raise MalformedReplyError("msgs", MESSAGES)
        if pairs:
            found[key] = [*map(_parse_pair, pairs)]
    return found


def _parse_pair(pair: Json) -> tuple[int, Json]:
    match pair:
        case [offset, message] if type(offset) is int:
            return offset, message
    raise MalformedReplyError("msgs", MESSAGES)


def _poll_result(messages: Messages) -> Json:
    """The result of a poll in Jepsen's form, from which `polled` reads."""
    return [["poll", {key: [[offset, message] for offset, message in pairs] for key, pairs in messages.items()}]]


def _last_offsets(messages: Messages) -> dict[str, int]:
    return {key: max(offset for offset, _message in pairs) for key, pairs in messages.items()}
