"""Cluster metadata: the replicas and leader of each partition, and the registered brokers.

`update_partition` has the rules for changing the leader, the ISR and the eligible leader replicas (KIP-966).
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.systems.replicated_log.messages import Entry, Leader

Numbers = tuple[int, ...]


class Partition(NamedTuple):
    """A partition's metadata. Brokers are numbers; the first replica is the preferred leader.

    isr: in-sync replicas. elr: eligible leader replicas, which are out of sync but have every acknowledged record.
    epoch: the partition epoch, bumped on each change.
    last_leader: the previous leader, while there is none. recovering: whether the leader may lack records.
    adding, removing: the replicas of a reassignment in progress.
    """

    replicas: Numbers
    isr: Numbers
    elr: Numbers
    leader: int | None
    leader_epoch: int = 0
    epoch: int = 0
    last_leader: int | None = None
    recovering: bool = False
    adding: Numbers = ()
    removing: Numbers = ()


class Broker(NamedTuple):
    """A broker's registration. epoch: the broker epoch. active: neither fenced nor shutting down."""

    epoch: int
    incarnation: int
    active: bool


class PartitionChange(NamedTuple):
    """A metadata record with a partition's new state."""

    partition: str
    state: Partition


class BrokerChange(NamedTuple):
    """A metadata record with a broker's new state."""

    broker: int
    state: Broker


class LeaderChange(NamedTuple):
    """The first metadata record of a controller's epoch."""

    controller: str


Change = PartitionChange | BrokerChange | LeaderChange


@dataclass(slots=True)
class Image:
    """The metadata image: the result of replaying the log. end: the offset of the next entry."""

    end: int = 0
    partitions: dict[str, Partition] = field(default_factory=dict)
    brokers: dict[int, Broker] = field(default_factory=dict)

    def apply(self, entries: Iterable[Entry]) -> dict[str, None]:
        """Apply entries, skipping those already applied; return the changed partitions."""
        changed: dict[str, None] = {}
        for entry in entries:
            if entry.offset != self.end:
                continue
            self.end += 1
            for change in entry.changes:
                if isinstance(change, PartitionChange):
                    self.partitions[change.partition] = change.state
                    changed[change.partition] = None
                elif isinstance(change, BrokerChange):
                    self.brokers[change.broker] = change.state
        return changed

    def active(self, broker: int) -> bool:
        """Whether the broker may be a leader or an ISR member."""
        known = self.brokers.get(broker)
        return known is not None and known.active

    def leader(self, partition: str) -> Leader:
        """The partition's leader and leader epoch."""
        state = self.partitions[partition]
        return Leader(partition, state.leader, state.leader_epoch)


# Leader election, ISR and ELR


class Rules(NamedTuple):
    """Election rules. min_isr: min.insync.replicas. eligible: whether ELR is on. unclean: whether any live replica may be elected."""

    min_isr: int
    eligible: bool
    unclean: bool


def update_partition(
    partition: Partition,
    rules: Rules,
    alive: Callable[[int], bool],
    isr: Numbers | None = None,
    unclean_restart: Numbers = (),
    preferred: bool = False,
) -> Partition:
    """The partition's state after an ISR change or a change in broker liveness.

    unclean_restart: replicas that restarted after an unclean shutdown and may lack records.
    preferred: whether to elect the preferred replica.
    """
    isr = partition.isr if isr is None else isr
    if rules.eligible:
        elr = _eligible(partition, isr, min(rules.min_isr, len(partition.replicas)), unclean_restart)
    else:
        isr, elr = isr or partition.isr, ()  # the last ISR member is never removed
    leader, clean = _elected(partition, isr, elr, alive, rules, preferred)
    recovering = partition.recovering and len(isr) < 2
    if leader is not None and leader not in isr:
        isr, elr, recovering = (leader,), tuple(other for other in elr if clean and other != leader), recovering or not clean
    last_leader = partition.last_leader if partition.leader is None else partition.leader
    changed = partition._replace(
        isr=isr,
        elr=elr,
        leader=leader,
        recovering=recovering,
        leader_epoch=partition.leader_epoch + (leader != partition.leader),
        last_leader=last_leader if leader is None else None,
    )
    return partition if changed == partition else changed._replace(epoch=partition.epoch + 1)


def complete_reassignment(partition: Partition) -> Partition:
    """Complete a reassignment once all target replicas are in sync."""
    stay = tuple([number for number in partition.replicas if number not in partition.removing])
    if not (partition.adding or partition.removing) or not all([number in partition.isr for number in stay]):
        return partition
    isr = tuple([number for number in partition.isr if number in stay])
    leads = partition.leader in stay
    return partition._replace(
        replicas=stay,
        isr=isr,
        adding=(),
        removing=(),
        leader=partition.leader if leads else isr[0],
        leader_epoch=partition.leader_epoch + (not leads),
    )


def _eligible(partition: Partition, isr: Numbers, min_isr: int, unclean_restart: Numbers) -> Numbers:
    """The new ELR. Below min.insync.replicas nothing is acknowledged, so replicas that leave the ISR then stay eligible."""
    if len(isr) >= min_isr:
        return ()
    complete = (*partition.elr, *partition.isr)
    return tuple([other for other in partition.replicas if other in complete and other not in isr and other not in unclean_restart])


def _elected(
    partition: Partition, isr: Numbers, elr: Numbers, alive: Callable[[int], bool], rules: Rules, preferred: bool
) -> tuple[int | None, bool]:
    """Return (leader, whether the election is clean). The leader stays if it can; otherwise the first live candidate is elected."""
    candidates = [other for other in partition.replicas if other in (isr or elr) and alive(other)]
    if candidates:
        stays = partition.leader in candidates and not (preferred and partition.replicas[0] in candidates)
        return (partition.leader if stays else candidates[0]), True
    if rules.eligible and not isr and not elr and partition.last_leader is not None and alive(partition.last_leader):
        return partition.last_leader, False
    if rules.unclean:
        return next((other for other in partition.replicas if alive(other)), None), False
    return None, True
