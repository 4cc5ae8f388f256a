"""History variables for the invariants and metrics: a global view that no node has."""

from collections.abc import Iterable
from itertools import compress
from operator import is_not

from simulator.engine.world import World, once_per_run
from simulator.systems.replicated_log.broker.state import BrokerState, Replica
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.controller.state import ControllerState
from simulator.systems.replicated_log.metadata import Partition
from simulator.systems.replicated_log.records import Batch, index_of, read_range


class History:
    """The observed history of partitions and controllers.

    committed: partition -> every batch that the ISR has replicated, in order.
    acknowledged: partition -> (offset, batch name).
    leaders: (partition, epoch) -> its leader. controllers: epoch -> the quorum leader.
    newest_epochs: partition -> the highest epoch in which a broker has led it.
    shrinks, expansions: counts of ISR changes. elections, unclean: counts of all and of unclean leader changes.
    lost: whether a new leader lacked acknowledged records.
    truncated: records that each broker has truncated since its last start. truncated_ever: the total for the run.
    """

    def __init__(self) -> None:
        self.committed: dict[str, list[Batch]] = {}
        self.acknowledged: dict[str, list[tuple[int, str]]] = {}
        self.leaders: dict[tuple[str, int], str] = {}
        self.newest_epochs: dict[str, int] = {}
        self.controllers: dict[int, str] = {}
        self.marks: dict[str, dict[str, int]] = {}
        self.states: dict[str, Partition] = {}
        self.truncated: dict[str, int] = {}
        self.lost, self.truncated_ever = False, 0
        self.shrinks = 0
        self.expansions = 0
        self.elections = 0
        self.unclean = 0

    def advanced(self, broker: BrokerState) -> list[Replica]:
        """The broker's replicas whose high watermark has advanced since the previous call."""
        before, after = self.marks.get(broker.id, {}), broker.high_watermarks
        self.marks[broker.id] = after
        pairs: Iterable[tuple[str, int]] = after.items()
        if len(before) == len(after):  # usually the same partitions in the same order, with a few new values
            pairs = compress(pairs, map(is_not, after.values(), before.values()))
        return [broker.replicas[name] for name, mark in pairs if name in broker.replicas and mark > before.get(name, 0)]

    def changed(self, partitions: dict[str, Partition]) -> list[tuple[str, Partition]]:
        """Count ISR and leader changes; return the changed partitions with their new state."""
        new = [(name, state) for name, state in partitions.items() if self.states.get(name) is not state]
        for name, state in new:
            before = self.states.get(name)
            if before is not None and state is not before and state.epoch > before.epoch:
                self.shrinks += len(state.isr) < len(before.isr)
                self.expansions += len(state.isr) > len(before.isr)
                elected = state.leader is not None and state.leader_epoch > before.leader_epoch
                self.elections += elected
                self.unclean += elected and state.recovering
            if before is None or state.epoch >= before.epoch:
                self.states[name] = state
        return new

    def is_deposed(self, leader: Replica) -> bool:
        """Whether another broker has led the partition in a later epoch, even if that one is paused or down now."""
        return leader.epoch < self.newest_epochs.get(leader.partition, leader.epoch)

    def forget_lost(self, replica: Replica) -> None:
        """Forget the records that a new leader lacks, after an election that is allowed to lose data."""
        partition = replica.partition
        before = self.committed.get(partition, ())
        self.committed[partition] = [batch for batch in before if batch.base < replica.cleaned or has(replica, batch)]
        known = self.acknowledged.get(partition, [])
        self.acknowledged[partition] = [entry for entry in known if entry[0] < replica.end]
        self.lost = self.lost or len(known) > len(self.acknowledged[partition])


@once_per_run
def history_of(world: World[Config]) -> History:
    """The history of this run."""
    return History()


def end_of(batches: list[Batch]) -> int:
    """The offset after the last batch."""
    return batches[-1].base + batches[-1].records if batches else 0


def since(replica: Replica, offset: int) -> Iterable[Batch]:
    """The replica's batches from `offset` up to its high watermark."""
    return read_range(replica.log, offset, replica.high_watermark, 1 << 60)


def has(replica: Replica, batch: Batch) -> bool:
    """Whether the replica has this batch at its offset."""
    nth = index_of(replica.log, batch.base)
    if nth >= replica.log.size:
        return batch.base < replica.start
    there = replica.log.items[replica.log.start + nth]
    same = there is batch or (there.base, there.writer, there.first) == (batch.base, batch.writer, batch.first)
    return same or batch.base < replica.start


def leader_replica(world: World[Config], partition: str) -> Replica | None:
    """The replica of the partition's running leader; if there are several, the one with the highest epoch."""
    found = [node.replicas[partition] for node in world.of(BrokerState) if partition in node.leads and node.engine_state == "up"]
    return max(found, key=lambda replica: replica.epoch, default=None)


def latest_controller(world: World[Config]) -> ControllerState | None:
    """The controller with the latest metadata: a leader if there is one, then the highest epoch."""
    controllers = [node for node in world.of(ControllerState) if node.partitions]
    return max(controllers, key=lambda node: (node.standing == "leader", node.epoch), default=None)
