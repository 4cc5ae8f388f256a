"""The metadata quorum: elections with pre-vote, and pull-based log replication (KRaft: KIP-595, KIP-996)."""

from simulator.engine.clock import ns_from_s
from simulator.engine.log import Log
from simulator.parts.quorum import majority
from simulator.systems.replicated_log.controller.state import CANDIDATE, FOLLOWER, LEADER, PROSPECTIVE, ControllerState
from simulator.systems.replicated_log.idle_controllers import resume_controller, resume_own_fetch, resume_voter, suspend_voter, wait_ns
from simulator.systems.replicated_log.messages import (
    BeginQuorumEpoch,
    Entry,
    FetchMetadata,
    FetchMetadataResponse,
    Vote,
    VoteResponse,
)
from simulator.systems.replicated_log.metadata import Change, Image, LeaderChange

# Elections


def become_follower(controller: ControllerState, epoch: int, leader: str | None) -> None:
    """Become a follower in `epoch`. `leader` is None if it is unknown."""
    resume_own_fetch(controller)
    resume_controller(controller)
    if epoch > controller.epoch:
        controller.epoch, controller.voted_for = epoch, None
        controller.persist("epoch", "voted_for")
    if leader == controller.id:  # it was the leader before losing its disk, and the others have not noticed
        leader = None
    parked = controller.parked
    controller.standing, controller.leader = FOLLOWER, leader
    controller.deferred.clear()
    controller.parked = {}
    for src, (end, _voter) in parked.items():
        controller.send(src, FetchMetadataResponse(controller.epoch, leader, end, (), 0, None))
    await_leader(controller)
    fetch(controller)


def await_leader(controller: ControllerState) -> None:
    """Reset the election timer to the fetch timeout."""
    controller.set_timer("election", ns_from_s(controller.options.controllers.fetch_timeout_s))


def on_election_timeout(controller: ControllerState) -> None:
    """Start a pre-vote: the leader is silent, or the last election had no winner."""
    controller.set_timer("election", int(ns_from_s(controller.options.controllers.election_timeout_s) * (1 + controller.uniform())))
    if not controller.voter:  # it has lost its disk, and with it the record of its votes
        _fetch_from_any_voter(controller)
        return
    controller.standing = PROSPECTIVE
    controller.leader = None
    controller.votes = {controller.id: None}
    _campaign(controller, controller.epoch + 1)


def _fetch_from_any_voter(controller: ControllerState) -> None:
    others = [other for other in controller.roster["controller"] if other != controller.id]
    if others:
        controller.send(
            others[controller.below(len(others))], FetchMetadata(controller.epoch, len(controller.records), controller.last()[0], False)
        )


def _campaign(controller: ControllerState, epoch: int) -> None:
    if len(controller.votes) >= majority(len(controller.roster["controller"])):
        _won(controller)
        return
    last_epoch, end = controller.last()
    others = [other for other in controller.roster["controller"] if other != controller.id]
    controller.broadcast(Vote(epoch, last_epoch, end, controller.standing == PROSPECTIVE), others)


def on_vote(controller: ControllerState, m: Vote, src: str) -> None:
    """Grant a vote if the candidate's log is at least as up to date: once per epoch, and only if no leader is known."""
    newer = (m.last_epoch, m.end) >= controller.last()
    if m.pre:
        if controller.standing == LEADER:  # a restarted controller does not know the leader
            controller.send(src, BeginQuorumEpoch(controller.epoch))
            return
        granted = controller.voter and newer and m.epoch > controller.epoch and controller.leader is None
        controller.send(src, VoteResponse(m.epoch, granted, True))
        return
    if m.epoch > controller.epoch:
        become_follower(controller, m.epoch, None)
    can_vote = controller.voter and controller.leader is None and controller.voted_for in (None, src)
    granted = can_vote and newer and m.epoch == controller.epoch
    if granted and controller.voted_for is None:
        controller.voted_for = src
        controller.persist("epoch", "voted_for")
    controller.send(src, VoteResponse(m.epoch if granted else controller.epoch, granted, False))


def on_vote_response(controller: ControllerState, m: VoteResponse, src: str) -> None:
    """Count a vote. A majority of pre-votes starts the election, and a majority of votes wins it."""
    if m.epoch > controller.epoch and not m.pre:
        become_follower(controller, m.epoch, None)
        return
    pre_vote = controller.standing == PROSPECTIVE
    requested = controller.epoch + 1 if pre_vote else controller.epoch
    if controller.standing not in (PROSPECTIVE, CANDIDATE) or m.pre != pre_vote or m.epoch != requested or not m.granted:
        return
    controller.votes = {**controller.votes, src: None}
    if len(controller.votes) >= majority(len(controller.roster["controller"])):
        _won(controller)


def _won(controller: ControllerState) -> None:
    if controller.standing == CANDIDATE:
        become_leader(controller)
        return
    controller.standing = CANDIDATE
    controller.epoch += 1
    controller.voted_for = controller.id
    controller.votes = {controller.id: None}
    controller.persist("epoch", "voted_for")
    _campaign(controller, controller.epoch)


def become_leader(controller: ControllerState) -> None:
    """Become the leader. Committing the epoch's first entry commits all earlier entries."""
    now, others = controller.cluster.now_ns, [other for other in controller.roster["controller"] if other != controller.id]
    controller.standing = LEADER
    controller.leader = controller.id
    controller.parked = {}
    controller.ends, controller.last_fetch_ns = {}, dict.fromkeys(others, now)
    controller.image = Image()
    controller.image.apply(controller.records)
    controller.epoch_start, controller.stored = len(controller.records), 0
    controller.cancel_timer("election")
    schedule_quorum_check(controller)
    append(controller, (LeaderChange(controller.id),))
    controller.deferred.append((len(controller.records), controller.activate))
    controller.broadcast(BeginQuorumEpoch(controller.epoch), others)


def on_begin_quorum_epoch(controller: ControllerState, m: BeginQuorumEpoch, src: str) -> None:
    """Follow the announced leader."""
    if m.epoch > controller.epoch or (m.epoch == controller.epoch and controller.leader is None):
        become_follower(controller, m.epoch, src)


def _check_quorum_ns(controller: ControllerState) -> int:
    return round(1.5 * ns_from_s(controller.options.controllers.fetch_timeout_s))


def on_resign_timeout(controller: ControllerState) -> None:
    """Check quorum: step down if no majority has fetched recently."""
    if controller.standing != LEADER:
        return
    for voter in [*controller.suspended_voters]:
        resume_voter(controller, voter)
    if _majority_fetched_ns(controller) + _check_quorum_ns(controller) <= controller.cluster.now_ns:
        become_follower(controller, controller.epoch, None)
        return
    schedule_quorum_check(controller)


def schedule_quorum_check(controller: ControllerState) -> None:
    """Set the timer for the next quorum check."""
    if 1 + len(controller.suspended_voters) >= majority(len(controller.roster["controller"])):
        controller.cancel_timer("resign")
        return
    controller.set_timer("resign", max(0, _majority_fetched_ns(controller) + _check_quorum_ns(controller) - controller.cluster.now_ns))


def _majority_fetched_ns(controller: ControllerState) -> int:
    times: list[int] = sorted((controller.cluster.now_ns, *controller.last_fetch_ns.values()), reverse=True)
    return times[majority(len(controller.roster["controller"])) - 1]


# Log replication


def append(controller: ControllerState, changes: tuple[Change, ...]) -> None:
    """Append an entry as the leader."""
    resume_controller(controller)
    entry = Entry(controller.epoch, len(controller.records), changes)
    controller.records = controller.records.plus([entry])
    controller.image.apply((entry,))
    controller.persist("records", then="stored")
    for src, (end, voter) in list(controller.parked.items()):
        if voter:
            _respond(controller, src, end, voter)


def on_stored(controller: ControllerState) -> None:
    """Count the leader's own disk write towards the majority."""
    if controller.standing == LEADER:
        controller.stored = len(controller.disk.holds["records"])
        commit(controller)


def commit(controller: ControllerState) -> None:
    """Commit up to the last entry that a majority has, if it is of the current epoch, and send it to the brokers."""
    voters = controller.roster["controller"]
    ends = sorted([controller.stored if voter == controller.id else controller.ends.get(voter, 0) for voter in voters], reverse=True)
    mark = ends[majority(len(voters)) - 1]
    if mark <= controller.committed or controller.records[mark - 1].epoch != controller.epoch:
        return
    resume_controller(controller)
    controller.committed = mark
    for src, (end, voter) in list(controller.parked.items()):
        if not voter and end < mark:  # a voter learns of the commit when its fetch expires
            _respond(controller, src, end, voter)
    while controller.deferred and controller.deferred[0][0] <= controller.committed:
        controller.deferred.popleft()[1]()


def fetch(controller: ControllerState) -> None:
    """Fetch the next entries from the leader."""
    if controller.leader is not None:
        controller.send(controller.leader, FetchMetadata(controller.epoch, len(controller.records), controller.last()[0], controller.voter))


def on_fetch_metadata(controller: ControllerState, m: FetchMetadata, src: str) -> None:
    """Serve a metadata fetch, or park it if there is nothing new. A voter's fetch offset acknowledges the earlier entries."""
    resume_voter(controller, src)
    if m.epoch > controller.epoch:
        become_follower(controller, m.epoch, None)
    if controller.standing != LEADER or (m.voter and m.epoch < controller.epoch):
        controller.send(src, FetchMetadataResponse(controller.epoch, controller.leader, m.end, (), 0, None))
        return
    if m.last_epoch >= 0:
        cut = divergence_offset(controller.records, m.end, m.last_epoch)
        if cut is not None:
            controller.send(src, FetchMetadataResponse(controller.epoch, controller.id, m.end, (), controller.committed, cut))
            return
    if m.voter:
        controller.last_fetch_ns[src], controller.ends[src] = controller.cluster.now_ns, m.end
        schedule_quorum_check(controller)
        commit(controller)
    if m.end < (len(controller.records) if m.voter else controller.committed):
        _respond(controller, src, m.end, m.voter)
        return
    controller.parked[src] = m.end, m.voter
    if src not in controller.roster["controller"]:
        return
    if m.voter and suspend_voter(controller, src):
        controller.cancel_timer("waited", src)
        schedule_quorum_check(controller)
        return
    controller.set_timer("waited", wait_ns(controller), src)


def divergence_offset(records: Log, end: int, last_epoch: int) -> int | None:
    """The offset at which a log of length `end`, with a last entry of `last_epoch`, diverges from `records`; None for a prefix."""
    if end <= len(records) and (end == 0 or records[end - 1].epoch == last_epoch):
        return None
    cut = min(end - 1, len(records))
    while cut > 0 and records[cut - 1].epoch > last_epoch:
        cut -= 1
    return cut


def _respond(controller: ControllerState, src: str, end: int, voter: bool) -> None:
    controller.parked.pop(src, None)
    controller.cancel_timer("waited", src)
    until = len(controller.records) if voter else controller.committed
    entries = controller.records[end:until]
    controller.send(src, FetchMetadataResponse(controller.epoch, controller.id, end, entries, controller.committed, None))


def on_waited_timeout(controller: ControllerState, src: str) -> None:
    """Complete a voter's parked fetch with an empty response, which proves that the leader is alive."""
    if src in controller.parked:
        _respond(controller, src, *controller.parked[src])


def on_fetch_metadata_response(controller: ControllerState, m: FetchMetadataResponse, src: str) -> None:
    """Append the leader's entries, or truncate the diverging suffix."""
    resume_own_fetch(controller)
    if m.epoch < controller.epoch or controller.standing == LEADER:
        return
    if m.epoch > controller.epoch or (m.leader is not None and m.leader != controller.leader):
        become_follower(controller, m.epoch, m.leader)
        return
    await_leader(controller)
    if m.leader != src:
        return
    if m.end == len(controller.records) and (m.cut is not None or m.entries):
        controller.records = controller.records.part(0, m.cut) if m.cut is not None else controller.records.plus(m.entries)
        controller.persist("records")
    controller.committed = max(controller.committed, min(m.committed, len(controller.records)))
    fetch(controller)
