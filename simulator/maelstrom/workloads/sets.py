"""The broadcast and g-set workloads: clients add distinct integers to an eventually consistent set, and read all of it."""

from collections.abc import Sequence
from typing import ClassVar

from simulator.engine.chance import Stream
from simulator.engine.words import N_
from simulator.judges.consistency.history import Operation
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.maelstrom.config import Config
from simulator.maelstrom.values import Body, excerpt, identity
from simulator.maelstrom.workloads.base import Call, Checked, Record, Steps, Workload, WorkloadFigures
from simulator.maelstrom.workloads.histories import extended, history_of
from simulator.maelstrom.workloads.replies import acknowledged, items
from simulator.maelstrom.workloads.set_full import Analysis, Timeline, analyse, integers_in, quantiles
from simulator.maelstrom.workloads.set_reads import about_element, unadded_elements
from simulator.maelstrom.workloads.topologies import neighbours

MODEL = "set_full"
MAX_EXAMPLES = 16


class GSet(Workload):
    """Half of the operations are adds.

    Jepsen's checker decides by the one read that was invoked last, so it overlooks an element that only other nodes lack. Here every final
    read must be complete. An element that a read lists twice is reported but, as in Maelstrom, not rejected.
    """

    final_reads = True
    add_type: ClassVar[str] = "add"
    add_field: ClassVar[str] = "element"
    read_field: ClassVar[str] = "value"

    def __init__(self, config: Config, random: Stream) -> None:
        super().__init__(config, random)
        self._elements: list[int] = []

    def call(self, client: int) -> Call:
        """See Workload."""
        if self.random.below(2):
            return self.final_call(client)
        element = len(self._elements)
        self._elements.append(element)
        return Call(self.add_type, None, element, acknowledged({"type": self.add_type, self.add_field: element}))

    def final_call(self, client: int) -> Call:
        """See Workload."""
        return Call("read", None, None, self._read(), read_only=True)

    def check(self, history: Sequence[Record]) -> Checked:
        """See Workload."""
        analysis = analyse(history_of(history).operations)
        timelines = analysis.timelines
        latencies_ms = [timeline.stable_latency_ms for timeline in timelines.values() if timeline.stable]
        lost = {element: read for element, timeline in timelines.items() if (read := timeline.lost_in)}
        missing = _missing_from_final_reads(analysis, history)
        finals = [record.outcome for record in history if record.final]
        is_unfinished = bool(finals) and "ok" not in finals
        if not is_unfinished:  # a read during the load may rightly miss a recent element
            missing = lost | missing
        figures: WorkloadFigures = {
            "attempted": len(timelines),
            "stable": len(latencies_ms),
            "lost": len(lost),
            "never_read": len(timelines) - len(latencies_ms) - len(lost),
            "stale": sum(latency_ms > 0 for latency_ms in latencies_ms),
            "missing": len(missing),
            "missing_examples": sorted(missing)[:MAX_EXAMPLES],
            "reads_with_duplicates": analysis.reads_with_duplicates,
            "stable_latency_ms": quantiles(latencies_ms),
        }
        verdict = _verdict(analysis, missing, history)
        if is_unfinished and verdict.verdict != NO:
            verdict = Verdict(MODEL, UNKNOWN, N_("Undecided: no final read succeeded."))
        return Checked([verdict], {MODEL: N_("No lost elements")}, figures, unadded_elements(analysis, history))

    def _read(self) -> Steps:
        elements = items((yield {"type": "read"}), self.read_field, N_("a list"))
        integers = integers_in(elements)
        if len(integers) < len(elements):
            return sorted(elements, key=identity)
        ordered = sorted(integers)
        if ordered and ordered[0] >= 0 and ordered[-1] < len(self._elements):
            return list(map(self._elements.__getitem__, ordered))  # reads share their integers, which saves four fifths of the memory
        return [*ordered]


class Broadcast(GSet):
    """A set whose nodes are told their neighbours."""

    add_type, add_field, read_field = "broadcast", "message", "messages"

    def setup_request(self) -> Body:
        """See Workload."""
        by_node = neighbours(self.config.topology, self.config.nodes)
        return {"type": "topology", "topology": {node: [*others] for node, others in by_node.items()}}


def _missing_from_final_reads(analysis: Analysis, history: Sequence[Record]) -> dict[int, Operation]:
    """The elements that a final read misses although they were known when it began, each with such a read."""
    added = frozenset(analysis.timelines)
    return {
        element: read
        for read, integers in reversed(analysis.reads)
        if history[read.id].final
        for element in sorted(added.difference(integers))
        if analysis.timelines[element].known_before(read)
    }


def _verdict(analysis: Analysis, missing: dict[int, Operation], history: Sequence[Record]) -> Verdict:
    if analysis.unexpected is not None:
        read, unexpected = analysis.unexpected
        template = (
            N_("A read on {node} returned {element}, which no client had added.")
            if type(unexpected) is int
            else N_("A read on {node} returned {element}, which no client had added. Clients add only integers.")
        )
        values = {"node": history[read.id].node, "element": excerpt(unexpected)}
        return Verdict(MODEL, NO, template, values, conflict=(read.id,), more=about_element(unexpected, read))
    if missing:
        element = min(missing)
        return _loss(analysis.timelines[element], missing[element], len(missing), history)
    stable = sum(timeline.stable for timeline in analysis.timelines.values())
    if not stable:
        return Verdict(MODEL, UNKNOWN, N_("Undecided: no element was both added and read."))
    verdict = Verdict(MODEL, YES, N_("No element was lost. Elements added and read: {count:,}."), {"count": stable})
    if analysis.reads_with_duplicates:
        return extended(
            verdict,
            N_("{sentence} Reads that listed an element twice, which is tolerated: {count:,}."),
            count=analysis.reads_with_duplicates,
        )
    return verdict


def _loss(timeline: Timeline, read: Operation, count: int, history: Sequence[Record]) -> Verdict:
    assert timeline.known is not None, "only a known element can be missing"
    add = timeline.add
    if add.outcome == "ok" and add.ends is not None and add.ends < read.begins:
        proof = add
        template = N_("{source} acknowledged element {element}, but the last read on {node} misses it. Missing elements: {count:,}.")
    else:
        proof = timeline.known
        template = N_("A read on {source} returned {element}, but the last read on {node} misses it. Missing elements: {count:,}.")
    values = {"source": history[proof.id].node, "element": add.value, "node": history[read.id].node, "count": count}
    return Verdict(MODEL, NO, template, values, conflict=(proof.id, read.id), more=about_element(add.value, read, proof))
