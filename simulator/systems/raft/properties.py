"""What Raft promises at all times (paper, figure 3), what its clients are promised, and what must come about."""

from simulator.engine.findings import record_leader
from simulator.engine.log import Log
from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_
from simulator.systems.raft import log as logs
from simulator.systems.raft.election import CANDIDATE, FOLLOWER, LEADER
from simulator.systems.raft.history import Election, history


@always(N_("Election safety: at most one leader is elected in a term."), watch=("standing", "term"))
def election_safety(world):
    node, past = world.node, history(world)
    if node.role != "server" or node.standing == FOLLOWER:
        return None
    stood = past.candidates.get(node.term, ())
    past.candidates[node.term] = stood if node.id in stood else (*stood, node.id)
    if node.standing != LEADER:
        return None
    if node.term not in past.leaders:
        record_leader(world, node.id)
    other = past.leaders.setdefault(node.term, node.id)
    if other != node.id:
        return Breach(N_("{a} and {b} were both elected in term {term}."), a=other, b=node.id, term=node.term)
    return None


@always(N_("Leader append-only: a leader never overwrites or deletes entries in its log."), watch=("log", "standing"))
def leader_append_only(world):
    node = world.node
    if node.role != "server":
        return None
    led = history(world).led
    term, log = led.pop(node.id, (None, None))
    if node.standing != LEADER:
        return None
    led[node.id] = (node.term, node.log)
    if term != node.term:
        return None
    dropped = log and log[0].index <= node.snapshot.last_index
    kept = Log(entry for entry in log if entry.index > node.snapshot.last_index) if dropped else log
    if not logs.own(node.log).begins_with(logs.own(kept)):
        return Breach(N_("{node} rewrote its log while it was leader in term {term}."), node=node.id, term=term)
    return None


@always(N_("Log matching: if two logs contain an entry with the same index and term, they are identical up to that entry."), watch=("log",))
def log_matching(world):
    return history(world).logs.look(world.node) if world.node.role == "server" else None


@always(N_("State machine safety: no two servers apply different entries at the same index."), watch=("commit_index",))
def state_machine_safety(world):
    return history(world).committed.look(world.node)


@always(N_("Leader completeness: an entry committed in one term is in the log of every leader of a later term."),
        watch=("standing", "commit_index"))
def leader_completeness(world):
    """Either may come first: a deposed leader can commit after its successor was elected."""
    node, past = world.node, history(world)
    first, past.compared = past.compared + 1, len(past.committed.entries)
    if elected.check(world) and (node.term, node.id) not in past.elections:
        election = past.elections[node.term, node.id] = Election(node.term, node.id, node.snapshot, node.log)
        past.newest_term = max(past.newest_term, node.term)
        lost = _lacking(past, sorted(past.committed.entries), (election,))
    else:
        lost = _lacking(past, range(first, past.compared + 1), past.elections.values())
    if lost is None:
        return None
    election, index = lost
    return Breach(N_("{node} is leader in term {term} but lacks entry {index}, which was committed in term {old}."),
                  node=election.leader, term=election.term, index=index, old=past.committed.entries[index][1])


@always(N_("Durability: an acknowledged write is never lost."), watch=("standing", "operations"), ended=True)
def no_acknowledged_write_lost(world):
    """The acknowledgement may arrive before or after the election of a leader that lacks the write."""
    node, past, operation = world.node, history(world), world.operation
    if operation is not None and operation.f == "write" and operation.outcome == "ok":
        index = past.registers.index_of(operation)
        if index is None:
            return Breach(N_("The write {key} = {value} was acknowledged to {client} but not committed."),
                          client=operation.client, key=operation.key, value=operation.value)
        lost = _lacking(past, (index,), past.elections.values())
    elif operation is None and elected.check(world):
        lost = _lacking(past, sorted(past.registers.acknowledged), (past.elections[node.term, node.id],))
    else:
        return None
    if lost is None:
        return None
    election, index = lost
    command = past.committed.entries[index][0].command
    return Breach(N_("The log of the new leader, {node}, lacks the acknowledged write {key} = {value}."),
                  node=election.leader, key=command.key, value=command.value)


def _lacking(past, indexes, elections):
    """(Election, index) of the first of these committed entries that a leader of a later term was elected without."""
    for index in indexes:
        entry, term = past.committed.entries[index]
        for election in elections if term < past.newest_term else ():
            if term < election.term and election.lacks(index, entry):
                return election, index
    return None


@always(N_("Linearizable reads: a read reflects every write and read that completed before it began."), watch=("operations",))
def reads_are_never_stale(world):
    registers, operation = history(world).registers, world.operation
    if operation.outcome is None:
        return registers.begun(operation)
    if operation.outcome != "ok" or registers.ended(operation):
        return None
    if registers.index_of(operation) is None:
        return Breach(N_("{client} read {key} = {value}, which was never committed."),
                      client=operation.client, key=operation.key, value=operation.result)
    return Breach(N_("Stale read: {client} read {key} = {value}, although a newer value was visible before the read began."),
                  client=operation.client, key=operation.key, value=operation.result)


@always(N_("Exactly-once semantics: every state machine applies each committed write once, however often the client retries."),
        watch=("store", "_wrote"))
def effects_once(world):
    node = world.node
    if node.role != "server":
        return None
    committed = history(world).committed
    for key, value in sorted(node.store.items()):
        right = committed.value(key, node.last_applied)
        if value != right:
            return Breach(N_("{node} has {key} = {value} after entry {index}; applying each command once would give {right}."),
                          node=node.id, key=key, value=value, index=node.last_applied, right=right)
    for index, command in node._wrote:  # a repetition may leave the value as it is
        first = committed.written.get((command.key, command.value), index)
        if first < index and committed.entries[index][0].command == command:
            return Breach(N_("{node} applied {key} = {value} twice: as entry {first} and as entry {index}."),
                          node=node.id, key=command.key, value=command.value, first=first, index=index)
    return None


@sometimes(N_("A leader is elected."), watch=("standing",))
def elected(world):
    return world.node.role == "server" and world.node.standing == LEADER


@sometimes(N_("A second server becomes leader."), watch=("standing",))
def re_elected(world):
    node = world.node
    leaders = history(world).leaders
    return elected.check(world) and any(id != node.id for term, id in leaders.items() if term < node.term)


@sometimes(N_("A split vote: two candidates in one term, followed by a new term."), watch=("standing", "term"))
def split_vote(world):
    node, past = world.node, history(world)
    if node.role != "server" or node.standing != CANDIDATE:
        return False
    before = node.term - 1
    return len(past.candidates.get(before, ())) > 1 and before not in past.leaders


@sometimes(N_("A log is repaired: a follower removes entries that its leader does not have."), watch=("log",))
def log_repaired(world):
    return history(world).logs.truncated


@sometimes(N_("A follower installs a snapshot."), watch=("_installed",))
def snapshot_installed(world):
    return world.node._installed > 0


@sometimes(N_("A new configuration is committed."), watch=("commit_index",))
def membership_changed(world):
    node = world.node
    return node.standing == LEADER and 0 < node.members_index <= node.commit_index


@sometimes(N_("A client retries a command."), watch=("attempt",))
def client_retried(world):
    return world.node.attempt > 1


PROPERTIES = (election_safety, leader_append_only, log_matching, state_machine_safety, leader_completeness, no_acknowledged_write_lost,
              reads_are_never_stale, effects_once, elected, re_elected, split_vote, log_repaired, snapshot_installed, membership_changed,
              client_retried)
