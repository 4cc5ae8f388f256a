"""The coordinator's side of the new protocol (KIP-848): it computes a target assignment, and each member converges independently.

A partition is assigned only after its previous owner has acknowledged revoking it. Other members are not interrupted.
"""

from collections.abc import Callable
from typing import NamedTuple

from simulator.systems.replicated_log.groups import messages as api
from simulator.systems.replicated_log.groups.assignors import NEW, Assignment, Subscription, Topics
from simulator.systems.replicated_log.groups.coordination import Outcome, Settings

EMPTY, RECONCILING, STABLE = "Empty", "Reconciling", "Stable"


class Member(NamedTuple):
    """A member of a group that uses the new protocol.

    node: where to send responses. number: the number of its last request.
    epoch: the last group epoch whose revocations it has completed.
    assigned: the partitions it may read. revoking: unacknowledged revocations; it is removed if they are pending at `revoke_by_ns`.
    """

    node: str
    topics: tuple[str, ...]
    poll_limit_ns: int
    number: int
    heard_ns: int
    epoch: int = 0
    assigned: tuple[str, ...] = ()
    revoking: tuple[str, ...] = ()
    revoke_by_ns: int = 0


class ConsumerGroup(NamedTuple):
    """A group that uses the new protocol. epoch: bumped on each change of members or topics. target: the target assignment."""

    epoch: int = 0
    members: dict[str, Member] = {}
    topics: tuple[tuple[str, int], ...] = ()
    target: Assignment = {}

    @property
    def phase(self) -> str:
        """The group state, as Kafka's tools report it."""
        if not self.members:
            return EMPTY
        converged = all(
            member.epoch == self.epoch and set(member.assigned) == set(self.target[name]) for name, member in self.members.items()
        )
        return STABLE if converged else RECONCILING


Result = Outcome[ConsumerGroup]


def heartbeat(
    group: ConsumerGroup,
    m: api.ConsumerGroupHeartbeat,
    node: str,
    now_ns: int,
    topics: Topics,
    settings: Settings,
    too_early: Callable[[], bool] = lambda: False,
) -> Result:
    """Handle a join, a leave or a report of owned partitions, and respond with the member's current assignment.

    too_early: the planted bug. It is called for a partition that another member still owns; if true, the partition is assigned anyway.
    """
    known = group.members.get(m.member)
    if m.epoch == api.LEAVING:
        return _without(group, (m.member,), settings)
    if m.epoch == api.LEAVING_STATIC:
        return _released(group, m)
    error = validate(known, m)
    if error:
        return Outcome(group, ((node, api.ConsumerGroupHeartbeatResponse(error, m.number)),))
    if known is not None and m.number <= known.number:
        return Outcome(group)
    member = Member(node, m.topics, m.poll_limit_ns, m.number, now_ns)
    if known is not None:
        member = known._replace(topics=m.topics, number=m.number, heard_ns=now_ns)
    changed = group._replace(members={**group.members, m.member: member}, topics=tuple(sorted(topics.items())))
    if known is None or known.topics != m.topics or changed.topics != group.topics:
        changed = _with_new_target(changed, settings)
    member = _reconciled(changed, m.member, m.owned, now_ns, too_early)
    changed = changed._replace(members={**changed.members, m.member: member})
    stored = known is None or member != known._replace(number=m.number, heard_ns=now_ns)
    return Outcome(changed, ((node, api.ConsumerGroupHeartbeatResponse(api.NONE, m.number, member.epoch, member.assigned)),), stored)


def validate(known: Member | None, m: api.ConsumerGroupHeartbeat) -> str:
    """The error that makes the member drop its partitions and rejoin; "" if the heartbeat is valid.

    A member with an older epoch has missed a response. That is harmless if it owns only partitions that are assigned to it.
    """
    if known is None:
        return api.NONE if m.epoch == api.JOINING else api.UNKNOWN_MEMBER_ID
    behind = m.epoch < known.epoch and set(m.owned) <= set(known.assigned)
    return api.NONE if m.epoch == known.epoch or behind else api.FENCED_MEMBER_EPOCH


def expired(group: ConsumerGroup, now_ns: int, settings: Settings) -> Result:
    """Remove members whose session or revocation deadline has expired."""
    return _without(group, tuple(name for name, member in group.members.items() if _due_ns(member, settings) <= now_ns), settings)


def due_ns(group: ConsumerGroup, settings: Settings) -> int | None:
    """The time of the next timeout."""
    return min((_due_ns(member, settings) for member in group.members.values()), default=None)


def loaded(group: ConsumerGroup, now_ns: int) -> ConsumerGroup:
    """The group after a new coordinator has loaded it: all sessions and revocation deadlines restart."""
    return group._replace(
        members={
            name: member._replace(heard_ns=now_ns, revoke_by_ns=now_ns + member.poll_limit_ns) for name, member in group.members.items()
        }
    )


def _due_ns(member: Member, settings: Settings) -> int:
    silent_ns = member.heard_ns + settings.session_ns
    return min(silent_ns, member.revoke_by_ns) if member.revoking else silent_ns


def _without(group: ConsumerGroup, gone: tuple[str, ...], settings: Settings) -> Result:
    members = {name: member for name, member in group.members.items() if name not in gone}
    if len(members) == len(group.members):
        return Outcome(group)
    return Outcome(_with_new_target(group._replace(members=members), settings), stored=True)


def _released(group: ConsumerGroup, m: api.ConsumerGroupHeartbeat) -> Result:
    """A static member has left. Its assignment is kept for its next incarnation until the session expires."""
    known = group.members.get(m.member)
    if known is None or m.number <= known.number:
        return Outcome(group)
    member = known._replace(number=m.number, epoch=api.LEAVING_STATIC, revoking=(), revoke_by_ns=0)
    return Outcome(group._replace(members={**group.members, m.member: member}), stored=True)


def _with_new_target(group: ConsumerGroup, settings: Settings) -> ConsumerGroup:
    """Bump the group epoch and compute the new target assignment."""
    members = {name: Subscription(member.topics, group.target.get(name, ())) for name, member in group.members.items()}
    return group._replace(epoch=group.epoch + 1, target=NEW[settings.assignor](members, dict(group.topics)) if members else {})


def _reconciled(group: ConsumerGroup, name: str, owned: tuple[str, ...], now_ns: int, too_early: Callable[[], bool]) -> Member:
    """Move the member one step towards its target: first revoke, then advance to the new epoch and acquire free partitions."""
    member, target = group.members[name], group.target[name]
    if set(member.revoking) & set(owned):
        return member
    kept = tuple(partition for partition in member.assigned if partition in target)
    revoking = tuple(partition for partition in member.assigned if partition not in target)
    if set(revoking) & set(owned):
        return member._replace(assigned=kept, revoking=revoking, revoke_by_ns=now_ns + member.poll_limit_ns)
    held = {partition for other, peer in group.members.items() if other != name for partition in peer.assigned + peer.revoking}
    new = tuple(partition for partition in target if partition not in kept and (partition not in held or too_early()))
    return member._replace(epoch=group.epoch, assigned=kept + new, revoking=(), revoke_by_ns=0)
