"""The g-counter and pn-counter workloads: clients add to an eventually consistent counter. Only final reads decide the verdict."""

import re
from collections.abc import Sequence
from functools import reduce
from typing import ClassVar, NamedTuple

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.maelstrom.values import excerpt, shortened
from simulator.maelstrom.workloads.base import Call, Checked, Record, Steps, Workload, WorkloadFigures
from simulator.maelstrom.workloads.counter_explanation import delta_of, explained, total_of
from simulator.maelstrom.workloads.counterexamples import completed_at, counterexample, precedes, sentence
from simulator.maelstrom.workloads.replies import acknowledged, integer

MODEL = "counter"
MAX_RANGES = 8


class Sums(NamedTuple):
    """The values that a counter may end with. Bit i of `mask` stands for `lowest + i`."""

    lowest: int
    mask: int

    def includes(self, value: int) -> bool:
        """Whether the counter may end with `value`."""
        return 0 <= value - self.lowest < self.mask.bit_length() and bool(self.mask >> (value - self.lowest) & 1)

    def with_optional(self, delta: int) -> "Sums":
        """The values after an add that may or may not count."""
        return Sums(self.lowest + min(0, delta), self.mask | self.mask << abs(delta))

    def ranges(self) -> list[tuple[int, int]]:
        """The values as closed intervals, in ascending order."""
        return [(self.lowest + run.start(), self.lowest + run.end() - 1) for run in re.finditer("1+", f"{self.mask:b}"[::-1])]


class PnCounter(Workload):
    """Deltas range from -5 to 4."""

    final_reads = True
    lowest_delta: ClassVar[int] = -5

    def call(self, client: int) -> Call:
        """Of twenty equally likely operations, ten are reads. The adds that this counter does not allow are left out."""
        delta = self.lowest_delta + self.random.below(15 - self.lowest_delta)
        if delta > 4:
            return self.final_call(client)
        return Call("add", None, delta, acknowledged({"type": "add", "delta": delta}))

    def final_call(self, client: int) -> Call:
        """See Workload."""
        return Call("read", None, None, _read(), read_only=True)

    def check(self, history: Sequence[Record]) -> Checked:
        """See Workload."""
        adds = [record for record in history if record.f == "add"]
        certain = sum(delta_of(add) for add in adds if add.outcome == "ok")
        sums = possible_sums(certain, [delta_of(add) for add in adds if add.outcome in ("info", None)])
        reads = [record for record in history if record.final and record.outcome == "ok"]
        wrong = next((read for read in reads if not sums.includes(total_of(read))), None)
        if wrong is not None:
            verdict = explained(_violation(wrong, certain, sums), wrong, history, sums.ranges())
        elif reads:
            verdict = Verdict(MODEL, YES, N_("Every final read returned a possible sum of the adds: {sums}."), {"sums": _written(sums)})
        else:
            verdict = Verdict(MODEL, UNKNOWN, N_("Undecided: no final read succeeded."))
        figures: WorkloadFigures = {
            "acknowledged_sum": certain,
            "final_reads": [shortened(read.result) for read in reads],
            "acceptable": [[low, high] for low, high in sums.ranges()[:MAX_RANGES]],
        }
        return Checked([verdict], {MODEL: N_("Final counter value")}, figures, _impossible_read(history))


class GCounter(PnCounter):
    """Deltas range from 0 to 4."""

    lowest_delta = 0


def possible_sums(certain: int, indeterminate: Sequence[int]) -> Sums:
    """`certain` plus the sum of any subset of `indeterminate`."""
    return reduce(Sums.with_optional, indeterminate, Sums(certain, 1))


def _impossible_read(history: Sequence[Record]) -> list[Verdict]:
    """The first read during the load that is wrong, however stale it may be."""
    waiting = [record for record in reversed(history) if record.f == "add" and record.outcome != "fail"]
    reads = [record for record in history if record.f == "read" and record.outcome == "ok" and not record.final]
    sums = Sums(0, 1)
    for read in sorted(reads, key=lambda record: (record.completed_ns, record.id)):
        while waiting and not precedes(read, waiting[-1]):
            sums = sums.with_optional(delta_of(waiting.pop()))
        if not sums.includes(total_of(read)):
            template = N_("A read on {node} returned {value} at {time}, which no subset of the adds until then gives. Possible: {sums}.")
            fact = sentence(template, node=read.node, value=excerpt(read.result), time=completed_at(read), sums=_written(sums))
            return [counterexample("impossible_sum", fact, read)]
    return []


def _read() -> Steps:
    return integer((yield {"type": "read"}), "value")


def _violation(read: Record, certain: int, sums: Sums) -> Verdict:
    template = (
        N_("The final read on {node} returned {value}, but the acknowledged adds sum to {sum}.")
        if sums.mask == 1
        else N_(
            "The final read on {node} returned {value}, but the acknowledged adds sum to {sum}, and with the indeterminate adds only these "
            "values are possible: {sums}."
        )
    )
    values = {"node": read.node, "value": excerpt(read.result), "sum": certain, "sums": _written(sums)}
    return Verdict(MODEL, NO, template, values, conflict=(read.id,))


def _written(sums: Sums) -> str:
    parts = [str(low) if low == high else f"{low}..{high}" for low, high in sums.ranges()]
    return ", ".join(parts if len(parts) <= MAX_RANGES else [*parts[: MAX_RANGES - 1], "…", parts[-1]])
