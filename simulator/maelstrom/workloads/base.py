"""What the clients need from a workload, and what its checker returns."""

from collections.abc import Generator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import ClassVar, Literal, TypeAlias, TypedDict

from simulator.engine.action import Action
from simulator.engine.chance import Stream
from simulator.engine.clock import MS, S
from simulator.judges.consistency.verdict import Verdict
from simulator.maelstrom.config import Config
from simulator.maelstrom.values import Body, Json

Outcome: TypeAlias = Literal["ok", "fail", "info"]
Steps: TypeAlias = Generator[Body, Body, Json]
"""Yields request bodies without `msg_id`, receives the replies, and returns the result. It only sees replies of type `<request>_ok`,
and removes the fields that it knows from them: what remains is reported as extra."""


class MalformedReplyError(Exception):
    """Raised by `Steps`: the reply's `field` is missing or is not `wanted`, such as N_("a list of integers")."""

    def __init__(self, field: str, wanted: str) -> None:
        super().__init__(field, wanted)
        self.field, self.wanted = field, wanted


@dataclass(slots=True)
class Call:
    """An operation that a client is about to invoke. `f`, `key` and `value` go into the history.

    read_only: after a timeout or an indefinite error it has failed, instead of being indeterminate.
    detail: for a counterexample, the part of the request that `value` leaves out.
    """

    f: str
    key: str | None
    value: Json
    steps: Steps
    read_only: bool = False
    detail: str = ""


@dataclass(slots=True)
class Record:
    """An operation of the history, with exact values. `outcome` is None while it is open. `error` is the code, 0 after a timeout."""

    id: int
    client: str
    node: str
    f: str
    key: str | None
    value: Json
    invoked_ns: int
    final: bool = False
    completed_ns: int | None = None
    outcome: Outcome | None = None
    result: Json = None
    error: int | None = None
    detail: str = ""


class WorkloadFigures(TypedDict, total=False):
    """What the checkers count, as JSON of a bounded size. Each workload has only its own keys."""

    attempted: int  # requests for an ID, or adds to a set
    acknowledged: int  # IDs, or kafka's sends
    anomalies: list[str]  # of kafka and transactions: the names of those that violate a check
    # echo
    echoed: int
    wrong: int
    unanswered: int
    # unique-ids
    duplicated: int
    # broadcast and g-set; set_full.py defines the terms. stable + lost + never_read = attempted.
    stable: int
    lost: int
    never_read: int
    stale: int  # stable, but only after some read had missed it
    missing: int  # lost, or not in every final read
    missing_examples: list[int]
    reads_with_duplicates: int
    stable_latency_ms: dict[str, int] | None  # by quantile, such as "0.5"; None if no element is stable
    # counters
    acknowledged_sum: int
    final_reads: list[Json]
    acceptable: list[list[int]]  # the first closed intervals of possible final values
    # lin-kv
    keys: int
    written_keys_reported_missing: int
    # kafka
    unseen: int  # acknowledged records that no poll returned


@dataclass(frozen=True, slots=True)
class Checked:
    """The checker's result. The run is valid if every verdict is "yes".

    titles: for each verdict's `model`, marked with N_.
    warnings: suspicious replies that Maelstrom accepts, each with its counterexample. wrong_replies.py decides which become a verdict.
    """

    verdicts: Sequence[Verdict]
    titles: Mapping[str, str]
    figures: WorkloadFigures = field(default_factory=WorkloadFigures)
    warnings: Sequence[Verdict] = ()


class Workload:
    """Generates the operations of one test, and checks their history. Clients are numbered from 0."""

    final_reads: ClassVar[bool] = False
    """Whether each client invokes `final_call` after the faults have ended and the recovery time has passed."""

    def __init__(self, config: Config, random: Stream) -> None:
        self.config, self.random = config, random
        self.faults: Sequence[Action] = ()
        """The actions that have been applied."""

    @property
    def replication_lag_ns(self) -> int:
        """The time after which, without faults, a warning may assume that a write should have reached some other node."""
        return round(2 * S + 10 * MS * self.config.network.latency_ms)

    def setup_request(self) -> Body | None:
        """What every node receives after `init`."""
        return None

    def call(self, client: int) -> Call:
        """The next operation of an idle client."""
        raise NotImplementedError

    def final_call(self, client: int) -> Call:
        """The client's final read."""
        raise NotImplementedError

    def ended(self, client: int, record: Record) -> None:
        """Called when an operation has its outcome, before it is written to the trace."""

    def check(self, history: Sequence[Record]) -> Checked:
        """Check the history, in which `id` is the index. Operations that are still open are indeterminate."""
        raise NotImplementedError
