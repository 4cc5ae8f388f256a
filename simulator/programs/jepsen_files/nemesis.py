"""The faults of a test as operations of Jepsen's combined nemesis."""

from collections.abc import Iterator, Sequence
from itertools import groupby, permutations
from typing import NamedTuple, cast

from simulator.maelstrom.result_types import Fault
from simulator.programs.jepsen_files.layout import Map, Raw, flat, keyword

OF_NODES = {"crash": ("kill", "killed"), "restart": ("start", "started"), "pause": ("pause", "paused"), "resume": ("resume", "resumed")}
OF_PACKETS = {"loss": ":loss", "duplication": ":duplicate", "extra_delay": ":delay"}
OF_LINKS = ("partition", "isolate", "cut", "mend")


class NemesisOperation(NamedTuple):
    """It has two entries in the history: the first has `value`, and the second `result`."""

    at_ns: int
    f: str
    value: object
    result: object


def nemesis_operations(faults: Sequence[Fault], nodes: Sequence[str]) -> Iterator[NemesisOperation]:
    """Nodes that are killed, restarted, paused or resumed at one time share an operation."""
    network = _Network(nodes)
    for (at_ns, kind), group in groupby(faults, lambda fault: (fault["at_ns"], fault["kind"])):
        if kind in OF_NODES:
            (f, state), targets = OF_NODES[kind], [fault["target"] for fault in group]
            yield NemesisOperation(at_ns, f, targets, {flat(target): keyword(state) for target in targets})
        else:
            yield from (operation for fault in group for operation in network.apply(fault))


class _Network:
    """Each operation describes all blocked links or all packet faults that are in force after it."""

    def __init__(self, nodes: Sequence[str]) -> None:
        self._nodes = nodes
        self._blocked: set[tuple[str, ...]] = set()
        self._packets: Map = {}

    def apply(self, fault: Fault) -> Iterator[NemesisOperation]:
        at_ns, kind, params = fault["at_ns"], fault["kind"], fault["params"]
        if kind == "heal":
            if self._blocked or not self._packets:
                self._blocked = set()
                yield self._partition(at_ns)
            if self._packets:
                self._packets = {}
                yield self._packet(at_ns)
        elif kind in OF_LINKS:
            self._blocked = self._blocked - self._links(fault) if kind == "mend" else self._blocked | self._links(fault)
            yield self._partition(at_ns)
        elif kind in OF_PACKETS:
            self._packets[OF_PACKETS[kind]] = dict(_amount(name, cast(float, value)) for name, value in params.items())
            if 0 in params.values():
                del self._packets[OF_PACKETS[kind]]
            yield self._packet(at_ns)
        else:
            value = {":target": fault["target"], **{str(keyword(name)): value for name, value in params.items()}}
            yield NemesisOperation(at_ns, kind, value, value)

    def _links(self, fault: Fault) -> set[tuple[str, ...]]:
        if fault["kind"] == "isolate":
            return {pair for pair in permutations(self._nodes, 2) if fault["target"] in pair}
        if fault["kind"] != "partition":
            return {tuple(fault["target"].split("->"))}
        groups = [set(group.split(",")) for group in str(fault["params"]["groups"]).split("|")]
        return {pair for pair in permutations(set.union(*groups), 2) if not any(group.issuperset(pair) for group in groups)}

    def _partition(self, at_ns: int) -> NemesisOperation:
        if not self._blocked:
            return NemesisOperation(at_ns, "stop-partition", None, keyword("network-healed"))
        by_receiver = groupby(sorted(self._blocked, key=lambda link: link[::-1]), lambda link: link[1])
        grudge = {flat(receiver): Raw("#{" + " ".join(flat(link[0]) for link in links) + "}") for receiver, links in by_receiver}
        return NemesisOperation(at_ns, "start-partition", grudge, [keyword("isolated"), grudge])

    def _packet(self, at_ns: int) -> NemesisOperation:
        if not self._packets:
            return NemesisOperation(at_ns, "stop-packet", None, [keyword("reliable")])
        return NemesisOperation(at_ns, "start-packet", [keyword("all"), {**self._packets}], [keyword("shaped"), {**self._packets}])


def _amount(name: str, value: float) -> tuple[str, str]:
    """Jepsen has keywords such as :20% here, which strict EDN readers reject."""
    return (":time", f"{value:g}ms") if name == "ms" else (":percent", f"{100 * value:g}%")
