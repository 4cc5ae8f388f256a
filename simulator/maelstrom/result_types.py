"""The JSON shapes of a test's results. The keys are released: `--json`, stored runs and REST responses contain them."""

from typing import NotRequired, TypedDict, final

from simulator.maelstrom.coverage import Exercised
from simulator.maelstrom.values import Json
from simulator.maelstrom.workloads.base import Outcome, WorkloadFigures
from simulator.maelstrom.workloads.counterexamples import Sentence


class OperationRow(TypedDict):
    """An operation of a run's history, in which `id` is the index. `completed_ns` and `outcome` are None if it is still open."""

    id: int
    client: str
    f: str
    key: str | None
    value: Json
    result: Json
    invoked_ns: int
    completed_ns: int | None
    outcome: Outcome | None


class Fault(TypedDict):
    """An action that was applied."""

    at_ns: int
    kind: str
    target: str
    params: dict[str, float | str]


class VerdictRow(Sentence):
    """A checker's verdict on one model, with its sentence."""

    model: str
    verdict: str  # "yes", "no" or "unknown"
    key: str | None  # the register or log in question
    conflict: list[int] | None  # the IDs of the counterexample's operations
    decisive: NotRequired[int]  # the one among them whose result is wrong
    excerpts: NotRequired[dict[str, str]]  # by ID, the part of a long result that matters
    anomaly: NotRequired[str]


@final
class Remark(Sentence):
    """A warning that is only a sentence."""


class CheckRow(VerdictRow):
    """One check of a test."""

    group: str
    title: str
    spans_ns: NotRequired[list[list[int]]]  # start and end of the counterexample's operations, the decisive one last


class Operations(TypedDict):
    """The clients' operations. An open one counts as indeterminate."""

    count: int
    ok_fraction: float | None  # None without operations
    by_f: dict[str, dict[str, int]]  # for each kind of operation, the counts by outcome


class Traffic(TypedDict):
    """Messages, counted as Maelstrom does."""

    msg_count: int
    recv_count: int
    msgs_per_op: float | None  # None without operations


class Figures(WorkloadFigures, total=False):
    """All results except the checks. A test that a hunt stopped has none, and one that ended early has none of its workload."""

    workload: str
    deterministic: bool
    repeatable: bool | None  # None if there was no second run
    module: str  # the SHA-256 of a WebAssembly program
    operations: Operations
    net: dict[str, Traffic]  # "all", "clients" and "servers"
    host_lag_ms: dict[str, float] | None  # "mean", "p99" and "max"; None in virtual time
    faults: list[Fault]
    warnings: list[VerdictRow | Remark]  # that of a suspicious reply is a verdict with a counterexample
    exercised: Exercised  # only of a test that ran to its end


class Output(Figures):
    """`output` of a run's summary. An earlier release may have stored it without `faults` and `exercised`."""

    valid: str  # "yes", "no" or "unknown"
    checks: list[CheckRow]
