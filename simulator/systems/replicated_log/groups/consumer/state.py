"""The state of a consumer: its positions, the records in progress, and its group membership."""

from collections import deque
from typing import Any, NamedTuple

from simulator.parts.options import drawn
from simulator.systems.replicated_log.clients.directory import Client
from simulator.systems.replicated_log.feeds import Feed
from simulator.systems.replicated_log.records import Batch
from simulator.systems.replicated_log.start import OFFSETS, group_id, home

JOINING, WAITING, WORKING, OUT = "joining", "waiting", "working", "out"


HIDDEN = ("asked", "buffers", "commit_ns", "counter", "done", "doubt", "ends", "feeds", "fetched", "handover", "home", "jumped", "jumps",
          "law", "lives", "orphaned", "owes_join", "reported", "said", "storing", "tasks", "wanted", "work_ns")
"""Working state: kept in slots, so it is not traced."""


class Task(NamedTuple):
    """The polled records of one batch, from offset `start` to `end`. operation: the history's poll, if these end the batch."""

    partition: str
    batch: Batch
    start: int
    end: int
    operation: int | None = None

    @property
    def records(self) -> int:
        """The number of records; compaction may have left gaps."""
        kept = self.batch.kept
        return self.end - self.start if kept is None else sum([self.start <= offset < self.end for offset in kept])


class Reset(NamedTuple):
    """auto.offset.reset has moved a consumer from `before` (-1: it had no position) to `after`, in a log that began at `log_start`."""

    partition: str
    before: int
    after: int
    log_start: int


class ConsumerState(Client):
    """The fields of a consumer.

    standing: "joining" (no assignment yet), "waiting" (for records), "working" or "out" (of its group).
    group, member, generation: its membership. generation is the member epoch in the new protocol, and -1 outside a group.
    owned: its partitions. positions: partition -> the next offset to process. committed: the committed offsets.
    read: the number of records processed.
    fetch_positions, resets: the traced copies of `fetched` and `reset_offsets`.

    Working state is in slots. A crash loses all of it except `member_serial` and `reset_offsets`.
    """

    role = "consumer"
    durable = ("committed",)
    __slots__ = HIDDEN

    lives: int
    """The number of member IDs that it has used."""
    home: str
    """The group's partition of the offsets topic, whose leader is the coordinator."""
    asked: dict[type, Any]
    """Requests to the coordinator that await a response, by type."""
    counter: int
    doubt: bool
    """Whether responses may have been lost, so that pending requests must be resent."""
    wanted: tuple[str, ...] | None
    """A new assignment that has not been applied yet; that happens between polls."""
    reported: tuple[str, ...]
    """The partitions that it has reported to the coordinator as owned or about to be owned."""
    owes_join: bool
    """Whether it must rejoin on the next poll."""
    handover: tuple[str, ...]
    """Partitions that it releases as soon as their offsets are committed."""
    feeds: dict[str, Feed]
    fetched: dict[str, int]
    """Partition -> the next offset to be fetched."""
    buffers: dict[str, deque[tuple[Batch, int]]]
    """Partition -> fetched batches, each with the next offset to process in it."""
    tasks: list[Task]
    done: tuple[int, tuple[Task, ...]]
    """(event, tasks) of the last completed processing."""
    jumps: dict[str, int]
    """Partition -> the offset of its last reset. It survives a crash, because the invariants need it."""
    orphaned: bool
    """Whether it has lost the partitions of the records in progress."""
    jumped: tuple[Reset, ...]
    """The offset resets of the last fetch response that had any."""
    work_ns: tuple[int, int]
    """The start and end time of processing the current tasks."""
    ends: dict[str, int]
    """Partition -> the last known high watermark."""
    said: dict[str, int]
    """The offsets of the last commit, successful or still pending."""
    storing: bool
    """Whether a timer is set for the next auto-commit, at commit_ns."""
    commit_ns: int

    def begin(self) -> None:
        """Start with no assignment."""
        super().begin()
        options = self.options.consumers
        self.law, self.group = drawn(options.work), group_id(0 if options.protocol == "none" else self.number % options.groups)
        self.home = home(OFFSETS, self.group)
        self.lives = getattr(self, "lives", 0)
        self.asked, self.counter, self.doubt, self.wanted, self.reported = {}, 0, False, None, ()
        self.owes_join, self.handover, self.orphaned, self.said, self.storing, self.commit_ns = False, (), False, {}, False, 0
        self.feeds, self.fetched, self.buffers, self.ends = {}, {}, {}, {}
        self.jumps = getattr(self, "jumps", {})
        self.tasks, self.done, self.jumped, self.work_ns = [], (-1, ()), (), (0, 1)
        self.standing, self.member, self.generation = WAITING, "", -1
        self.owned: tuple[str, ...] = ()
        self.positions: dict[str, int] = {}
        self.committed: dict[str, int] = {}
        self.read = 0
        self.fetch_positions: dict[str, int] = {}
        self.resets = dict(self.jumps)
