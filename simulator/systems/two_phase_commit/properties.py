"""What must always be so, whichever protocol runs, and what must come about now and then."""

from operator import attrgetter

from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_
from simulator.systems.two_phase_commit.history import committed, outcomes, remember
from simulator.systems.two_phase_commit.tally import tally
from simulator.systems.two_phase_commit.participant import OPERATOR

_decision = attrgetter("decision")
ENDS = ("commit", "abort")
MEMORY = ("in_doubt", "decided", "heard", "told")


@always(N_("Durable votes: a participant's yes vote is on disk before any other node receives it."), watch=MEMORY)
def vote_before_message(world):
    """The log is written before the message is sent, so that a crash takes back nothing that was said.

    The first to be asked, and about everything that the history is made of.
    """
    remember(world)
    heard = getattr(world.node, "heard", None)
    if heard is None or heard.vote != "yes" or world.ghost.get("checked") == heard:
        return None
    world.ghost["checked"] = heard
    for record in reversed(world.disk(heard.participant).get("log", ())):
        if record.txn == heard.txn and record.kind == "prepared":
            return None
    if heard.participant in outcomes(world.ghost, heard.txn):
        return None
    return Breach(N_("{participant} voted yes on {txn}, but the vote is not on its disk"), participant=heard.participant, txn=heard.txn)


@always(N_("Atomicity: no participant commits while another aborts."), watch=("decided",))
def atomicity(world):
    """Across all participants and all of time; a decision of the operator is named where it did the damage."""
    ended = remember(world)
    if ended is None:
        return None
    txn, ends = ended[0], outcomes(world.ghost, ended[0])
    for end in ends.values():
        if end.decision != ended[1].decision:
            break
    else:
        return None
    commits = [node for node, end in ends.items() if end.decision == "commit"]
    aborts = [node for node, end in ends.items() if end.decision == "abort"]
    if not commits or not aborts:
        return None
    by_hand = [node for node in (*commits, *aborts) if ends[node].by == OPERATOR]
    if by_hand:
        return Breach(N_("{commits} committed {txn} and {aborts} aborted it: heuristic decision by the operator on {by_hand}"),
                      commits=", ".join(commits), aborts=", ".join(aborts), txn=txn, by_hand=", ".join(by_hand))
    return Breach(N_("{commits} committed {txn} and {aborts} aborted it"), commits=", ".join(commits), aborts=", ".join(aborts), txn=txn)


@always(N_("No unilateral decisions: a participant that has voted yes never decides on its own."), watch=("decided",),
        when=("protocol.name", ("two_phase", "paxos_commit")))
def nobody_decides_alone(world):
    """What it decides somebody else has told it, or the operator. The termination protocol of three-phase commit gives this up."""
    ended = remember(world)
    if ended is None:
        return None
    txn, end = ended
    if end.doubt_ns is not None and end.by == world.node.id:
        return Breach(N_("{node} was in doubt about {txn} and decided unilaterally: {decision}"), node=world.node.id, txn=txn, decision=end.decision)
    return None


@always(N_("Irrevocability: a decision is never changed."), watch=("decided",))
def decisions_are_stable(world):
    """Also not by a crash: who forgets its decision is in doubt again, and comes to the same one. That goes for a coordinator, too."""
    ended = remember(world)
    if ended is None:
        return None
    txn, end = ended
    first = outcomes(world.ghost, txn)[world.node.id]
    if first.decision != end.decision and OPERATOR not in (first.by, end.by):
        return Breach(N_("{node} decided {first} and later {then} for {txn}"), node=world.node.id, txn=txn, first=first.decision, then=end.decision)
    told = world.ghost["told"].get(txn, end.decision)
    if told != end.decision and end.by in world.roster["coordinator"]:
        return Breach(N_("{node} decided {first} and later {then} for {txn}"), node=end.by, txn=txn, first=told, then=end.decision)
    return None


@always(N_("Validity: a transaction commits only if all participants voted yes."), watch=("decided", "told"))
def all_voted_yes(world):
    """All but those who only read."""
    txn, by = committed(world) or ("", OPERATOR)
    if by == OPERATOR:
        return None
    votes = world.ghost["voted"].get(txn, {})
    missing = [node for node, _branch in world.ghost["among"].get(txn, ()) if votes.get(node) not in ("yes", "read")]
    if missing:
        return Breach(N_("{node} committed {txn} without a yes vote from {missing}"), node=world.node.id, txn=txn, missing=", ".join(missing))
    return None


@always(N_("Durable decisions: a commit decision is on the deciding node's disk before it is announced."), watch=("decided", "told"))
def decision_before_message(world):
    """The coordinator's commit record; with Paxos commit the votes on the disks of a majority of acceptors.

    A transaction that has only read has no prepared branch, and needs no record.
    """
    txn, by = committed(world) or ("", "")
    if by not in world.roster["coordinator"] or txn not in world.ghost["among"]:
        return None
    if world.options.protocol.name == "paxos_commit":
        lacking = _not_chosen(world, txn)
    else:
        kinds = {one.kind for one in world.disk(by).get("log", ()) if one.txn == txn}
        forgotten = not kinds and getattr(world.options.protocol, "presume", "") == "commit"
        lacking = () if "commit" in kinds or forgotten else (by,)
    if lacking:
        return Breach(N_("{node} has committed {txn}, but the decision is not on disk at {lacking}"),
                      node=world.node.id, txn=txn, lacking=", ".join(lacking))
    return None


def _not_chosen(world, txn: str) -> tuple[str, ...]:
    """The acceptors whose disks lack a yes of somebody; () where a majority has them all."""
    wanted = {node for node, _branch in world.ghost["among"].get(txn, ())}
    lacking = []
    for acceptor in world.roster["acceptor"]:
        accepted = world.disk(acceptor).get("accepted", {}).get(txn, ())
        if not wanted <= {participant for participant, _ballot, vote in accepted if vote == "yes"}:
            lacking.append(acceptor)
    return tuple(lacking) if 2 * len(lacking) >= len(world.roster["acceptor"]) else ()


@always(N_("Prepared state survives crashes: a participant that has voted yes remembers its vote until it decides, even after a "
           "restart."), watch=("in_doubt",))
def promises_are_kept(world):
    """A participant that has forgotten its vote has aborted without saying so."""
    remember(world)
    node = world.node
    if node.role != "participant":
        return None
    for txn in world.ghost["held"].get(node.id, ()):
        if txn not in node.branches and txn not in node.heuristic and node.logged(txn, "prepared") is None:
            return Breach(N_("{node} voted yes on {txn} but has no record of it"), node=node.id, txn=txn)
    return None


@always(N_("Exclusive write locks: a key being written is locked by only one transaction."), watch=("locks", "in_doubt"))
def locks_are_exclusive(world):
    """And what is in doubt holds what it wants to write, also after a crash."""
    node = world.node
    if node.role != "participant":
        return None
    for key, lock in node.locks.items():
        if len(lock.holders) > 1 and lock.write:
            return Breach(N_("{key} on {node} is write-locked by {holders}"), key=key, node=node.id, holders=", ".join(lock.holders))
    for txn in node.in_doubt:
        for key in node.branches[txn].writes:
            if key not in node.locks or txn not in node.locks[key].holders:
                return Breach(N_("{txn} is in doubt on {node} but does not hold the lock on {key}"), txn=txn, node=node.id, key=key)
    return None


@always(N_("Consistent outcome: the result reported to the client matches the participants' decision."), watch=("decided", "operations"),
        ended=True)
def clients_hear_the_truth(world):
    """A transaction that a coordinator tells its client about ends in the same way everywhere."""
    if world.operation is not None:
        return _falsely_aborted(world, world.operation.id)
    ended = remember(world)
    if ended is None or ended[1].decision not in ENDS or ended[1].by == OPERATOR:
        return None
    txn, end = ended
    if world.ghost["told"].get(txn) == "commit" and end.decision == "abort":
        return Breach(N_("{txn} was reported to the client as committed, but {node} aborted it"), txn=txn, node=world.node.id)
    return _falsely_aborted(world, tally(world).request_of[txn])


def _falsely_aborted(world, request: int):
    txn = tally(world).transaction_of.get(request)
    if world.operations[request].outcome != "fail" or "among" not in world.ghost:
        return None
    for node, end in outcomes(world.ghost, txn).items():
        if end.decision == "commit" and end.by != OPERATOR:
            return Breach(N_("{txn} was reported to the client as aborted, but {node} committed it"), txn=txn, node=node)
    return None


@sometimes(N_("A transaction commits."), watch=("decided",))
def a_commit(world):
    """At some participant."""
    return any(end.decision == "commit" for end in getattr(world.node, "decided", {}).values())


@sometimes(N_("A transaction aborts."), watch=("decided",))
def an_abort(world):
    """At some participant."""
    return "abort" in map(_decision, getattr(world.node, "decided", {}).values())


@sometimes(N_("A participant is in doubt."), watch=("in_doubt",))
def in_doubt(world):
    """It has voted yes and waits."""
    return bool(world.node.in_doubt)


@sometimes(N_("A participant restarts in doubt."), watch=("recovered",))
def recovered_in_doubt(world):
    """Its log told it."""
    return bool(world.node.recovered)


@sometimes(N_("A transaction is blocked by an in-doubt transaction."), watch=("waiting", "in_doubt"))
def blocked(world):
    """Its lock is held by a transaction whose outcome nobody there knows."""
    node = world.node
    return bool(node.waiting) and any(holder in node.in_doubt for one in node.waiting.values() for holder in node.locks[one.key].holders)


@sometimes(N_("A participant learns the decision from another participant."), watch=("decided",))
def told_by_another(world):
    """Cooperative termination, or the termination protocol of three-phase commit."""
    node, participants = world.node, world.roster["participant"]
    for end in getattr(node, "decided", {}).values():
        if end.by in participants and end.by != node.id and end.doubt_ns is not None:
            return True
    return False


@sometimes(N_("A coordinator recovers a decision from its log."), watch=("open",))
def taken_up(world):
    """After a crash it goes on telling."""
    for t in world.node.open.values():
        if not t.client and t.state in ("committing", "aborting"):
            return True
    return False


PROPERTIES = (vote_before_message, atomicity, nobody_decides_alone, decisions_are_stable, all_voted_yes, decision_before_message, promises_are_kept,
              locks_are_exclusive, clients_hear_the_truth,
              a_commit, an_abort, in_doubt, recovered_in_doubt, blocked, told_by_another, taken_up)
