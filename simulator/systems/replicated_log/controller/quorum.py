"""The metadata quorum: elections with pre-vote, and pull-based log replication (KRaft: KIP-595, KIP-996)."""

from simulator.engine.clock import ns_from_s
from simulator.engine.log import Log
from simulator.parts.quorum import majority
from simulator.systems.replicated_log.controller.state import CANDIDATE, FOLLOWER, LEADER, PROSPECTIVE, ControllerState
from simulator.systems.replicated_log.idle_controllers import rest_voter, wait_ns, wake_all, wake_own_fetch, wake_voter
from simulator.systems.replicated_log.messages import (
    BeginQuorumEpoch,
    Entry,
    FetchMetadata,
    FetchMetadataResponse,
    Vote,
    VoteResponse,
)
from simulator.systems.replicated_log.metadata import Image, LeaderChange

# Elections


def follow(controller_state: ControllerState, epoch: int, leader: str | None) -> None:
    """Become a follower in `epoch`. `leader` is None if it is unknown."""
    wake_own_fetch(controller_state)
    wake_all(controller_state)
    if epoch > controller_state.epoch:
        controller_state.epoch, controller_state.voted_for = epoch, None
        controller_state.persist("epoch", "voted_for")
    if leader == controller_state.id:  # it was the leader before losing its disk, and the others have not noticed
        leader = None
    parked = controller_state.parked
    controller_state.standing, controller_state.leader = FOLLOWER, leader
    controller_state.due.clear()
    controller_state.parked = {}
    for src, (end, _voter) in parked.items():
        controller_state.send(src, FetchMetadataResponse(controller_state.epoch, leader, end, (), 0, None))
    await_leader(controller_state)
    fetch(controller_state)


def await_leader(controller_state: ControllerState) -> None:
    """Reset the election timer to the fetch timeout."""
    controller_state.set_timer("election", ns_from_s(controller_state.options.controllers.fetch_timeout_s))


def on_election_timeout(controller_state: ControllerState) -> None:
    """Start a pre-vote: the leader is silent, or the last election had no winner."""
    controller_state.set_timer("election", int(ns_from_s(controller_state.options.controllers.election_timeout_s) * (1 + controller_state.uniform())))
    if not controller_state.voter:  # it has lost its disk, and with it the record of its votes
        return _ask_somebody(controller_state)
    controller_state.standing = PROSPECTIVE
    controller_state.leader = None
    controller_state.votes = {controller_state.id: None}
    _campaign(controller_state, controller_state.epoch + 1)


def _ask_somebody(controller_state: ControllerState) -> None:
    others = [other for other in controller_state.roster["controller"] if other != controller_state.id]
    if others:
        controller_state.send(others[controller_state.below(len(others))], FetchMetadata(controller_state.epoch, len(controller_state.records), controller_state.last()[0], False))


def _campaign(controller_state: ControllerState, epoch: int) -> None:
    if len(controller_state.votes) >= majority(len(controller_state.roster["controller"])):
        return _won(controller_state)
    last_epoch, end = controller_state.last()
    others = [other for other in controller_state.roster["controller"] if other != controller_state.id]
    controller_state.broadcast(Vote(epoch, last_epoch, end, controller_state.standing == PROSPECTIVE), others)


def on_vote(controller_state: ControllerState, m: Vote, src: str) -> None:
    """Grant a vote if the candidate's log is at least as up to date: once per epoch, and only if no leader is known."""
    newer = (m.last_epoch, m.end) >= controller_state.last()
    if m.pre:
        if controller_state.standing == LEADER:  # a restarted controller does not know the leader
            return controller_state.send(src, BeginQuorumEpoch(controller_state.epoch))
        granted = controller_state.voter and newer and m.epoch > controller_state.epoch and controller_state.leader is None
        return controller_state.send(src, VoteResponse(m.epoch, granted, True))
    if m.epoch > controller_state.epoch:
        follow(controller_state, m.epoch, None)
    granted = controller_state.voter and newer and m.epoch == controller_state.epoch and controller_state.leader is None and controller_state.voted_for in (None, src)
    if granted and controller_state.voted_for is None:
        controller_state.voted_for = src
        controller_state.persist("epoch", "voted_for")
    controller_state.send(src, VoteResponse(m.epoch if granted else controller_state.epoch, granted, False))


def on_vote_response(controller_state: ControllerState, m: VoteResponse, src: str) -> None:
    """Count a vote. A majority of pre-votes starts the election, and a majority of votes wins it."""
    if m.epoch > controller_state.epoch and not m.pre:
        return follow(controller_state, m.epoch, None)
    asked = controller_state.epoch + 1 if controller_state.standing == PROSPECTIVE else controller_state.epoch
    if controller_state.standing not in (PROSPECTIVE, CANDIDATE) or m.pre != (controller_state.standing == PROSPECTIVE) or m.epoch != asked or not m.granted:
        return
    controller_state.votes = {**controller_state.votes, src: None}
    if len(controller_state.votes) >= majority(len(controller_state.roster["controller"])):
        _won(controller_state)


def _won(controller_state: ControllerState) -> None:
    if controller_state.standing == CANDIDATE:
        return lead(controller_state)
    controller_state.standing, controller_state.epoch, controller_state.voted_for, controller_state.votes = CANDIDATE, controller_state.epoch + 1, controller_state.id, {controller_state.id: None}
    controller_state.persist("epoch", "voted_for")
    _campaign(controller_state, controller_state.epoch)


def lead(controller_state: ControllerState) -> None:
    """Become the leader. Committing the epoch's first entry commits all earlier entries."""
    now, others = controller_state.cluster.now_ns, [other for other in controller_state.roster["controller"] if other != controller_state.id]
    controller_state.standing = LEADER
    controller_state.leader = controller_state.id
    controller_state.parked = {}
    controller_state.ends, controller_state.heard = {}, dict.fromkeys(others, now)
    controller_state.image = Image()
    controller_state.image.apply(controller_state.records)
    controller_state.began, controller_state.stored = len(controller_state.records), 0
    controller_state.cancel_timer("election")
    watch_voters(controller_state)
    append(controller_state, (LeaderChange(controller_state.id),))
    controller_state.due.append((len(controller_state.records), controller_state.activate))
    controller_state.broadcast(BeginQuorumEpoch(controller_state.epoch), others)


def on_begin_quorum_epoch(controller_state: ControllerState, m: BeginQuorumEpoch, src: str) -> None:
    """Follow the announced leader."""
    if m.epoch > controller_state.epoch or (m.epoch == controller_state.epoch and controller_state.leader is None):
        follow(controller_state, m.epoch, src)


def _patience_ns(controller_state: ControllerState) -> int:
    return round(1.5 * ns_from_s(controller_state.options.controllers.fetch_timeout_s))


def on_resign_timeout(controller_state: ControllerState) -> None:
    """Check quorum: step down if no majority has fetched recently."""
    if controller_state.standing != LEADER:
        return
    for voter in [*controller_state.resting_voters]:
        wake_voter(controller_state, voter)
    if _majority_heard_ns(controller_state) + _patience_ns(controller_state) <= controller_state.cluster.now_ns:
        return follow(controller_state, controller_state.epoch, None)
    watch_voters(controller_state)


def watch_voters(controller_state: ControllerState) -> None:
    """Set the timer for the next quorum check."""
    if 1 + len(controller_state.resting_voters) >= majority(len(controller_state.roster["controller"])):
        return controller_state.cancel_timer("resign")
    controller_state.set_timer("resign", max(0, _majority_heard_ns(controller_state) + _patience_ns(controller_state) - controller_state.cluster.now_ns))


def _majority_heard_ns(controller_state: ControllerState) -> int:
    heard: list[int] = sorted((controller_state.cluster.now_ns, *controller_state.heard.values()), reverse=True)
    return heard[majority(len(controller_state.roster["controller"])) - 1]


# Log replication


def append(controller_state: ControllerState, changes: tuple[object, ...]) -> None:
    """Append an entry as the leader."""
    wake_all(controller_state)
    entry = Entry(controller_state.epoch, len(controller_state.records), changes)
    controller_state.records = controller_state.records.plus([entry])
    controller_state.image.apply((entry,))
    controller_state.persist("records", then="stored")
    for src, (end, voter) in list(controller_state.parked.items()):
        if voter:
            _answer(controller_state, src, end, voter)


def on_stored(controller_state: ControllerState) -> None:
    """Count the leader's own disk write towards the majority."""
    if controller_state.standing == LEADER:
        controller_state.stored = len(controller_state.disk.holds["records"])
        commit(controller_state)


def commit(controller_state: ControllerState) -> None:
    """Commit up to the last entry that a majority has, if it is of the current epoch, and send it to the brokers."""
    voters = controller_state.roster["controller"]
    ends = sorted([controller_state.stored if voter == controller_state.id else controller_state.ends.get(voter, 0) for voter in voters], reverse=True)
    mark = ends[majority(len(voters)) - 1]
    if mark <= controller_state.committed or controller_state.records[mark - 1].epoch != controller_state.epoch:
        return
    wake_all(controller_state)
    controller_state.committed = mark
    for src, (end, voter) in list(controller_state.parked.items()):
        if not voter and end < mark:  # a voter learns of the commit when its fetch expires
            _answer(controller_state, src, end, voter)
    while controller_state.due and controller_state.due[0][0] <= controller_state.committed:
        controller_state.due.popleft()[1]()


def fetch(controller_state: ControllerState) -> None:
    """Fetch the next entries from the leader."""
    if controller_state.leader is not None:
        controller_state.send(controller_state.leader, FetchMetadata(controller_state.epoch, len(controller_state.records), controller_state.last()[0], controller_state.voter))


def on_fetch_metadata(controller_state: ControllerState, m: FetchMetadata, src: str) -> None:
    """Serve a metadata fetch, or park it if there is nothing new. A voter's fetch offset acknowledges the earlier entries."""
    wake_voter(controller_state, src)
    if m.epoch > controller_state.epoch:
        follow(controller_state, m.epoch, None)
    if controller_state.standing != LEADER or (m.voter and m.epoch < controller_state.epoch):
        return controller_state.send(src, FetchMetadataResponse(controller_state.epoch, controller_state.leader, m.end, (), 0, None))
    if m.last_epoch >= 0:
        cut = parts_at(controller_state.records, m.end, m.last_epoch)
        if cut is not None:
            return controller_state.send(src, FetchMetadataResponse(controller_state.epoch, controller_state.id, m.end, (), controller_state.committed, cut))
    if m.voter:
        controller_state.heard[src], controller_state.ends[src] = controller_state.cluster.now_ns, m.end
        watch_voters(controller_state)
        commit(controller_state)
    if m.end < (len(controller_state.records) if m.voter else controller_state.committed):
        return _answer(controller_state, src, m.end, m.voter)
    controller_state.parked[src] = m.end, m.voter
    if src not in controller_state.roster["controller"]:
        return
    if m.voter and rest_voter(controller_state, src):
        controller_state.cancel_timer("waited", src)
        return watch_voters(controller_state)
    controller_state.set_timer("waited", wait_ns(controller_state), src)


def parts_at(records: Log, end: int, last_epoch: int) -> int | None:
    """The offset at which a log of length `end`, with a last entry of `last_epoch`, diverges from `records`; None for a prefix."""
    if end <= len(records) and (end == 0 or records[end - 1].epoch == last_epoch):
        return None
    cut = min(end - 1, len(records))
    while cut > 0 and records[cut - 1].epoch > last_epoch:
        cut -= 1
    return cut


def _answer(controller_state: ControllerState, src: str, end: int, voter: bool) -> None:
    controller_state.parked.pop(src, None)
    controller_state.cancel_timer("waited", src)
    until = len(controller_state.records) if voter else controller_state.committed
    controller_state.send(src, FetchMetadataResponse(controller_state.epoch, controller_state.id, end, controller_state.records[end:until], controller_state.committed, None))


def on_waited_timeout(controller_state: ControllerState, src: str) -> None:
    """Complete a voter's parked fetch with an empty response, which proves that the leader is alive."""
    if src in controller_state.parked:
        _answer(controller_state, src, *controller_state.parked[src])


def on_fetch_metadata_response(controller_state: ControllerState, m: FetchMetadataResponse, src: str) -> None:
    """Append the leader's entries, or truncate the diverging suffix."""
    wake_own_fetch(controller_state)
    if m.epoch < controller_state.epoch or controller_state.standing == LEADER:
        return
    if m.epoch > controller_state.epoch or (m.leader is not None and m.leader != controller_state.leader):
        return follow(controller_state, m.epoch, m.leader)
    await_leader(controller_state)
    if m.leader != src:
        return
    if m.end == len(controller_state.records) and (m.cut is not None or m.entries):
        controller_state.records = controller_state.records.part(0, m.cut) if m.cut is not None else controller_state.records.plus(m.entries)
        controller_state.persist("records")
    controller_state.committed = max(controller_state.committed, min(m.committed, len(controller_state.records)))
    fetch(controller_state)
