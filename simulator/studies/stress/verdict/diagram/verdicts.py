"""The verdict on one cell of a diagram's stress test: whether it passes, what the fault does, and whether the system recovers."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from math import inf
from statistics import fmean
from typing import NamedTuple

from simulator.judges import messages
from simulator.judges.objective import Objective, SloResult
from simulator.studies.stress.diagram.records import Baseline, CellRecord, Details, PlannedRow, Recovery, RunRecord, TimedTest
from simulator.studies.stress.diagram.runs import judge_runs
from simulator.studies.stress.diagram.suite import ALL_DOWN, ONE_DOWN

MOST = 0.5
"""If more than this share of the requests go unserved, the system is down."""
NOTICEABLE = 0.01
"""A smaller share of the requests in a quarter of a fault may be noise."""
FAULTY = ("paused", "unreachable", "down", "deadlock", "slow", "errors", "network")
"""The resources of a bottleneck that are no lack of capacity."""


class Loss(StrEnum):
    """What the loss of one instance does to the requests.

    SINGLE_POINT: they fail, or messages are lost, while it is down. SHORTFALL: the remaining capacity is too small.
    BLIP: they fail only until it has been detected or has failed over. UNSETTLED: they still fail, for another reason.
    """

    HARMLESS = "harmless"
    SINGLE_POINT = "single_point"
    SHORTFALL = "shortfall"
    BLIP = "blip"
    UNSETTLED = "unsettled"


class Unprocessed(NamedTuple):
    """A share of the messages of a queue that is more than the SLO allows."""

    share: float
    queue: str


@dataclass(frozen=True, slots=True)
class Judged:
    """A cell in one variant. shares: of the requests that failed or were late, by seed. shown: the index of its typical run.

    unserved: the share of the requests at the end of the fault. violated: the invariants that only this fault violates.
    lost: messages that were dead-lettered or lost. overdue: those that are left in a backlog at the end of the run.
    is_healthy: the variant meets the SLO without a fault. variants: the same cell with other guesses, as far as they are done.
    """

    row: PlannedRow
    test: TimedTest
    record: CellRecord
    baseline: Baseline
    slo: SloResult
    shares: list[float]
    shown: int
    unserved: float
    lost: Unprocessed | None
    overdue: Unprocessed | None
    violated: list[str]
    is_healthy: bool
    loss: Loss = Loss.HARMLESS
    variants: Mapping[int, "Judged"] = field(default_factory=dict)

    @property
    def run(self) -> RunRecord:
        """The typical run."""
        return self.record["runs"][self.shown]

    @property
    def watched(self) -> int:
        """The index of the run to open: the typical one, unless only others show a violation."""
        showing = [index for index, run in enumerate(self.record["runs"]) if self.violated and self.violated[0] in run["violated"]]
        return showing[0] if showing and self.shown not in showing else self.shown

    @property
    def share(self) -> float:
        """The mean of `shares`."""
        return fmean(self.shares)

    @property
    def saturated(self) -> str:
        """The component that runs out of capacity in the typical run, if any."""
        found = self.run["bottleneck"]
        return found["component"] if found and found["saturated"] and found["resource"] not in FAULTY else ""

    @property
    def backlog(self) -> int:
        """The most calls and messages that are queued at once, or 0 if these are about as many as without a fault."""
        peak = max(self.record["queued"])
        return round(peak) if peak > 10 + 3 * max(self.baseline["cell"]["queued"]) else 0

    @property
    def hides_backlog(self) -> bool:
        """Whether work piles up although the requests succeed, as it does behind a message queue."""
        return self.share < NOTICEABLE and self.backlog > 0

    @property
    def recovery(self) -> Recovery | None:
        """The median; None without a fault that ends."""
        return self.run["recovery"]

    @property
    def recovers(self) -> bool:
        """Whether it was seen to recover."""
        return self.recovery is not None and self.recovery["state"] == "recovers"

    @property
    def never_recovers(self) -> bool:
        """A metastable failure."""
        return self.recovery is not None and self.recovery["state"] == "never"

    @property
    def passes(self) -> bool:
        """The loss of all instances may cost requests while it lasts, but no messages.

        Users of a closed loop send nothing while they hang, so a single point of failure can cost few enough requests for the SLO.
        """
        if self.violated or self.never_recovers or self.loss is Loss.SINGLE_POINT:
            return False
        is_excused = self.test["key"] == ALL_DOWN and self.recovers and self.is_healthy and not self.lost
        return self.slo.met or is_excused

    @property
    def is_uncertain(self) -> bool:
        """Whether other guesses change the verdict. A variant that fails even without a fault says nothing about the kind of failure."""
        if self.row.get("assumed") == "calls":  # other routes could spare it, or make it indispensable
            return True
        return any(
            other.passes != self.passes or (other.is_healthy and self.is_healthy and other.named != self.named)
            for other in self.variants.values()
        )

    @property
    def named(self) -> tuple[bool, bool]:
        """What a headline says of it: (it is a single point of failure, it never recovers)."""
        return self.loss is Loss.SINGLE_POINT, self.never_recovers


def judge_cell(details: Details, row: int, test: TimedTest, record: CellRecord, baseline: Baseline, slo: Objective) -> Judged:
    """The verdict on the runs of a cell. baseline: of the same variant."""
    runs, healthy = record["runs"], baseline["cell"]["runs"]
    usual = set() if record is baseline["cell"] else {text for run in healthy for text in run["violated"]}
    violated = list(dict.fromkeys(text for run in runs for text in run["violated"] if text not in usual))
    shares = list_shares(record)
    queues = {name: messages.Messages(*counts) for name, counts in messages.total(run["messages"] for run in runs).items()}
    judged = Judged(
        row=details["rows"][row],
        test=test,
        record=record,
        baseline=baseline,
        slo=judge_runs(runs, slo),
        shares=shares,
        shown=_find_typical(runs, shares),
        unserved=fmean(run["unserved"] for run in runs),
        lost=_find_unprocessed({name: counts.failed / max(1, counts.accepted) for name, counts in queues.items()}, slo),
        overdue=_find_unprocessed({name: counts.overdue / max(1, counts.accepted) for name, counts in queues.items()}, slo),
        violated=violated,
        is_healthy=judge_runs(healthy, slo).met,
    )
    return replace(judged, loss=_classify_loss(judged, details, slo)) if test["key"] == ONE_DOWN else judged


def list_shares(record: CellRecord) -> list[float]:
    """By seed, the share of the requests that failed or were late."""
    return [1 - run["timely"] / run["total"] if run["total"] else 0.0 for run in record["runs"]]


def _find_unprocessed(shares: Mapping[str, float], slo: Objective) -> Unprocessed | None:
    return max((Unprocessed(share, queue) for queue, share in shares.items() if share > slo.failure_share), default=None)


def _find_typical(runs: list[RunRecord], shares: list[float]) -> int:
    """The run with the median recovery, as in a recovery map."""

    def rank(index: int) -> tuple[float, bool, float]:
        recovery = runs[index]["recovery"]
        if recovery is None:
            return 0.0, False, shares[index]
        return inf if recovery["time_s"] is None else recovery["time_s"], recovery["state"] == "never", shares[index]

    followed = [index for index, run in enumerate(runs) if run["recovery"]] or range(len(runs))
    return sorted(followed, key=rank)[len(followed) // 2]


def _classify_loss(judged: Judged, details: Details, slo: Objective) -> Loss:
    usual = fmean(run["unserved"] for run in judged.baseline["cell"]["runs"])
    added, timing = judged.unserved - usual, judged.test["timing"]
    is_alone = judged.baseline["instances"][judged.row["name"]] == 1
    is_failing = added > max(NOTICEABLE, slo.failure_share)
    if judged.slo.met and added <= MOST:
        return Loss.HARMLESS
    if is_alone and (is_failing or (judged.lost and judged.is_healthy)):
        return Loss.SINGLE_POINT
    if is_alone and judged.overdue:
        return Loss.HARMLESS
    if judged.saturated and judged.is_healthy:
        return Loss.SHORTFALL
    if is_failing:
        has_settled = 0.75 * (timing["until_s"] - timing["from_s"]) >= details["settle_s"]
        return Loss.SINGLE_POINT if has_settled and added > MOST and not judged.saturated else Loss.UNSETTLED
    return Loss.BLIP if judged.is_healthy and not is_alone and not judged.overdue else Loss.HARMLESS
