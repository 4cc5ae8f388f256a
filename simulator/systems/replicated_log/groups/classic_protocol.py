"""The coordinator's side of the classic protocol (KIP-62): all members rejoin in a rebalance, and the leader assigns the partitions.

Each request is a pure function (group, message, node, now_ns) -> Outcome. `expired` handles timeouts, and `due_ns` gives the next one.
"""

from typing import NamedTuple

from simulator.parts.records import replaced
from simulator.systems.replicated_log.groups import messages as api
from simulator.systems.replicated_log.groups.assignors import Subscription
from simulator.systems.replicated_log.groups.coordination import Outcome, Settings

EMPTY = "Empty"
PREPARING = "PreparingRebalance"
COMPLETING = "CompletingRebalance"
STABLE = "Stable"
JOIN, SYNC = "JoinGroup", "SyncGroup"
ABSENT = -2
"""The generation in the subscription of a static member that has missed a rebalance."""


class Member(NamedTuple):
    """A member of a classic group.

    node: where to send responses. number: the number of its last request. waits_for: that request's type, until the response is sent.
    heard_ns: the time of its last contact. partitions: its last assignment.
    """

    node: str
    subscription: Subscription
    session_ns: int
    poll_limit_ns: int
    number: int
    heard_ns: int
    waits_for: str = ""
    partitions: tuple[str, ...] = ()


class ClassicGroup(NamedTuple):
    """A group that uses the classic protocol.

    members: in join order. leader: the member that assigns the partitions.
    until_ns: the deadline for members that have not sent JoinGroup or SyncGroup.
    forming_ns: the time by which a new group may still extend its initial delay; None if the group is not new.
    newcomers: whether a member has joined since the last extension.
    """

    phase: str = EMPTY
    generation: int = 0
    leader: str = ""
    members: dict[str, Member] = {}
    until_ns: int = 0
    forming_ns: int | None = None
    newcomers: bool = False


Result = Outcome[ClassicGroup]


def join(group: ClassicGroup, m: api.JoinGroup, node: str, now_ns: int, settings: Settings) -> Result:
    """Handle a join or rejoin. Responses are held back until all members have joined."""
    known = group.members.get(m.member)
    if known is None and m.subscription.generation >= 0:
        return Outcome(group, ((node, api.JoinGroupResponse(api.UNKNOWN_MEMBER_ID, m.number)),))
    if known is not None and m.number <= known.number:
        return Outcome(group)
    member = Member(node, m.subscription, m.session_ns, m.poll_limit_ns, m.number, now_ns, JOIN, known.partitions if known else ())
    joined = _with_member(group, m.member, member)
    if group.phase == EMPTY:
        longer = max(0, m.poll_limit_ns - settings.first_wait_ns)
        return Outcome(joined._replace(phase=PREPARING, until_ns=now_ns + settings.first_wait_ns, forming_ns=longer))
    if group.phase == PREPARING:
        if group.forming_ns is None:
            return _completed_if_all_joined(joined, now_ns)
        return Outcome(joined._replace(newcomers=group.newcomers or known is None))
    response_was_lost = known is not None and known.subscription == m.subscription
    if response_was_lost and (group.phase == COMPLETING or m.member != group.leader):
        joined = _with_member(joined, m.member, member._replace(waits_for=""))
        return Outcome(joined, (_join_response(joined, m.member),))
    return _prepared(joined, now_ns)


def sync(group: ClassicGroup, m: api.SyncGroup, node: str, now_ns: int) -> Result:
    """Handle a request for an assignment. All responses are sent once the leader has supplied the assignment."""
    error = validate(group, m)
    if not error and group.phase == PREPARING:
        error = api.REBALANCE_IN_PROGRESS
    if error:
        return Outcome(group, ((node, api.SyncGroupResponse(error, m.number)),))
    if m.number <= group.members[m.member].number:
        return Outcome(group)
    group = _with_member(group, m.member, group.members[m.member]._replace(heard_ns=now_ns, number=m.number, waits_for=SYNC))
    decided = group.phase == COMPLETING and m.member == group.leader
    if decided:
        shares = dict(m.assignment)
        members = {name: member._replace(partitions=shares.get(name, ())) for name, member in group.members.items()}
        group = group._replace(phase=STABLE, members=members)
    if group.phase != STABLE:
        return Outcome(group)
    responses = tuple(
        (member.node, api.SyncGroupResponse(api.NONE, member.number, member.partitions))
        for member in group.members.values()
        if member.waits_for == SYNC
    )
    return Outcome(_responded(group, SYNC), responses, stored=decided)


def heartbeat(group: ClassicGroup, m: api.Heartbeat, node: str, now_ns: int) -> Result:
    """Renew the member's session, and report whether it must rejoin."""
    error = validate(group, m)
    if not error:
        group = _with_member(group, m.member, replaced(group.members[m.member], {"heard_ns": now_ns}))
        error = api.REBALANCE_IN_PROGRESS if group.phase == PREPARING else api.NONE
    return Outcome(group, ((node, api.HeartbeatResponse(error, m.number)),))


def leave(group: ClassicGroup, m: api.LeaveGroup, now_ns: int) -> Result:
    """Remove the member and rebalance."""
    return _without(group, (m.member,), now_ns) if m.member in group.members else Outcome(group)


def expired(group: ClassicGroup, now_ns: int, settings: Settings) -> Result:
    """Remove members whose sessions have expired, and enforce the rebalance deadline."""
    silent = find_silent(group, now_ns)
    return (_without(group, silent, now_ns) if silent else Outcome(group)).then(lambda rest: _deadline_passed(rest, now_ns, settings))


def find_silent(group: ClassicGroup, now_ns: int) -> tuple[str, ...]:
    """The members whose sessions have expired."""
    return tuple(name for name, member in group.members.items() if not member.waits_for and member.heard_ns + member.session_ns <= now_ns)


def due_ns(group: ClassicGroup) -> int | None:
    """The time of the next timeout."""
    due = [member.heard_ns + member.session_ns for member in group.members.values() if not member.waits_for]
    return min([*due, group.until_ns] if group.phase in (PREPARING, COMPLETING) else due, default=None)


def validate(group: ClassicGroup, m: api.SyncGroup | api.Heartbeat | api.OffsetCommit) -> str:
    """The error for an unknown member or a stale generation; "" if the request is valid."""
    if m.member not in group.members:
        return api.UNKNOWN_MEMBER_ID
    return api.NONE if m.generation == group.generation else api.ILLEGAL_GENERATION


def loaded(group: ClassicGroup, now_ns: int) -> ClassicGroup:
    """The group after a new coordinator has loaded it: every member gets a full session timeout."""
    return group._replace(members={name: member._replace(heard_ns=now_ns) for name, member in group.members.items()})


# Rebalancing


def rebalance(group: ClassicGroup, now_ns: int) -> Result:
    """Start a rebalance after the members have changed, or continue the one in progress."""
    if group.phase == PREPARING:
        return Outcome(group) if group.forming_ns is not None else _completed_if_all_joined(group, now_ns)
    return _prepared(group, now_ns)


def _prepared(group: ClassicGroup, now_ns: int) -> Result:
    """Start a rebalance. Pending SyncGroup requests of the old generation fail."""
    responses = tuple(
        (member.node, api.SyncGroupResponse(api.REBALANCE_IN_PROGRESS, member.number))
        for member in group.members.values()
        if member.waits_for == SYNC
    )
    group = _responded(group, SYNC)._replace(phase=PREPARING, until_ns=now_ns + _rebalance_timeout_ns(group), newcomers=False)
    return Outcome(group, responses).then(lambda waiting: _completed_if_all_joined(waiting, now_ns))


def _completed_if_all_joined(group: ClassicGroup, now_ns: int) -> Result:
    all_joined = all(member.waits_for == JOIN for member in group.members.values())
    return _completed(group, now_ns) if all_joined else Outcome(group)


def _completed(group: ClassicGroup, now_ns: int, static: bool = False) -> Result:
    """Form the next generation from the members that have joined. Static members stay even if they have not, with a new session."""
    generation = group.generation + 1
    joined = {name: member._replace(waits_for="", heard_ns=now_ns) for name, member in group.members.items() if member.waits_for == JOIN}
    absent = {
        name: member._replace(subscription=Subscription(member.subscription.topics, (), ABSENT), heard_ns=now_ns)
        for name, member in group.members.items()
        if static and name not in joined
    }
    if absent and not joined:  # nobody can lead the group yet
        return Outcome(group._replace(until_ns=now_ns + _rebalance_timeout_ns(group)))
    if not joined:
        return Outcome(ClassicGroup(generation=generation), stored=True)
    leader = group.leader if group.leader in joined else next(iter(joined))
    group = ClassicGroup(COMPLETING, generation, leader, joined | absent, now_ns + _rebalance_timeout_ns(group))
    return Outcome(group, tuple(_join_response(group, name) for name in joined))


def _join_response(group: ClassicGroup, name: str) -> tuple[str, api.JoinGroupResponse]:
    """A member's JoinGroup response. Only the leader receives the subscriptions."""
    wanted = tuple((other, member.subscription) for other, member in group.members.items()) if name == group.leader else ()
    member = group.members[name]
    return member.node, api.JoinGroupResponse(api.NONE, member.number, group.generation, group.leader, wanted)


def _deadline_passed(group: ClassicGroup, now_ns: int, settings: Settings) -> Result:
    """Handle the JoinGroup or SyncGroup deadline. A new group extends it if a member has joined in the meantime."""
    if group.phase not in (PREPARING, COMPLETING) or now_ns < group.until_ns:
        return Outcome(group)
    if group.phase == COMPLETING:
        return _without(group, tuple(name for name, member in group.members.items() if member.waits_for != SYNC), now_ns)
    if group.forming_ns and group.newcomers:
        longer = min(settings.first_wait_ns, group.forming_ns)
        return Outcome(group._replace(until_ns=now_ns + longer, forming_ns=group.forming_ns - longer, newcomers=False))
    return _completed(group, now_ns, settings.static)


def _without(group: ClassicGroup, gone: tuple[str, ...], now_ns: int) -> Result:
    """Remove members; the others continue in a new generation."""
    return rebalance(group._replace(members={name: member for name, member in group.members.items() if name not in gone}), now_ns)


def _with_member(group: ClassicGroup, name: str, member: Member) -> ClassicGroup:
    return replaced(group, {"members": {**group.members, name: member}})


def _responded(group: ClassicGroup, request: str) -> ClassicGroup:
    members = {name: member._replace(waits_for="") if member.waits_for == request else member for name, member in group.members.items()}
    return group._replace(members=members)


def _rebalance_timeout_ns(group: ClassicGroup) -> int:
    return max((member.poll_limit_ns for member in group.members.values()), default=0)
