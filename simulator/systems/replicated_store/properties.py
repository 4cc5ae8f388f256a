"""What a replicated store promises, each design what it can, and what must come about in some run."""

from operator import attrgetter, ge, itemgetter

from simulator.engine.findings import record_leader
from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_
from simulator.systems.replicated_store.history import differ, divergent, ended, owners, past
from simulator.systems.replicated_store.messages import NEVER_WRITTEN
from simulator.systems.replicated_store.transactions.isolation import watch
from simulator.systems.replicated_store.transactions.workloads import on_call
from simulator.systems.replicated_store.versions import POLICIES

REPAIRED_WITHIN_NS = 500_000_000
"""Long enough for a read repair where nothing is lost on the way; and at least so many times what the read took:"""
REPAIRED_WITHIN_READS = 100
IN_FLIGHT_NS = 1_000_000_000
"""How long messages are thought to be on their way."""

_condition = attrgetter("state", "handling_ns")
HEALTHY = ("up", 0)


@always(N_("No stale reads (checked only for designs with this guarantee). With ABD, the consensus log, synchronous backups or chain "
           "replication, a read reflects every write and read that completed before it began. With strict quorums (R + W > N), a read "
           "reflects every completed write."), watch=("operations", "health"))
def reads_are_fresh(world):
    if world.operation is None:
        return past(world).look_who_is_up(world)  # for the availability of every design
    operation, told = ended(world)
    if told is None or operation.f != "read" or told.tag is None or told.tag >= told.floor:
        return None
    found = past(world)
    if not found.fresh or found.clocks_moved:
        return None
    return Breach(N_("Stale read: {client} read {key} = {value}, although a newer value was visible before the read began."),
                  client=operation.client, key=operation.key, value=operation.result)


@always(N_("Causal consistency (checked only for designs with this guarantee): a client never reads a version older than one in its "
           "causal past. The causal past includes the client's own reads and writes, and everything they depend on."), watch=("operations",),
        ended=True)
def causes_are_seen(world):
    operation, told = ended(world)
    if told is None or told.missed is None or not past(world).causal:
        return None
    return Breach(N_("{client} read {key} = {value}, which is older than a version in its causal past."),
                  client=operation.client, key=operation.key, value=operation.result)


@always(N_("Durable acknowledgements: a write is acknowledged only once it is on as many disks as the design requires."), watch=("operations",),
        ended=True)
def acknowledged_writes_are_stored(world):
    operation, told = ended(world)
    if told is None or operation.f != "write" or told.tag is None:
        return None
    promised = max(past(world).copies, told.copies)
    has = 0
    for node in world.playing["replica"]:
        has += has < promised and node.keeps(node.disk.holds, operation.key, told.tag)
    if has >= promised:
        return None
    return Breach(N_("{client} received an acknowledgement for {key} = {value} when the write was on only {has} of the {promised} "
                     "required disks."),
                  client=operation.client, key=operation.key, value=operation.value, promised=promised, has=has)


@always(N_("Durability (checked only for designs with this guarantee): a new leader has every acknowledged write, as long as the number "
           "of failed replicas is less than the number that stored the write."),
        watch=("leading",))
def leaders_have_acknowledged_writes(world):
    node, found = world.node, past(world)
    if node.role != "replica" or not node.leading:
        return None
    lacking = [key for key, tag in sorted(found.written.items()) if not _has(node, key, tag)]
    if lacking:
        found.lost.update(name for name, write in found.by_value.items() if write.key in lacking and not _has(node, write.key, write.tag))
    if not lacking or not found.complete:
        return None
    return Breach(N_("{node} leads epoch {epoch} but is missing the latest acknowledged value of {key}."), node=node.id, epoch=node.epoch, key=lacking[0])


def _has(node, key: str, tag) -> bool:
    return node.keeps(node.__dict__, key, tag)


@always(N_("Election safety: at most one leader per epoch."), watch=("leading", "epoch"))
def one_leader_an_epoch(world):
    node = world.node
    if node.role != "replica" or not node.leading:
        return None
    leaders = past(world).leaders
    if node.epoch not in leaders and (not leaders or leaders[max(leaders)] != node.id):  # a primary keeps its place in a new view
        record_leader(world, node.id)
    other = leaders.setdefault(node.epoch, node.id)
    if other == node.id:
        return None
    return Breach(N_("{a} and {b} are both leader in epoch {epoch}."), a=other, b=node.id, epoch=node.epoch)


@always(N_("No split brain: once the leader of a newer epoch has served a request, no later request is served by the leader of an older "
           "epoch."), watch=("operations",), ended=True)
def no_split_brain(world):
    operation, told = ended(world)
    if told is None or told.epoch is None or told.epoch >= told.before:
        return None
    return Breach(N_("{client} was served in epoch {old} after a request had been served in epoch {new}: two replicas both acted as "
                     "leader."),
                  client=operation.client, old=told.epoch, new=told.before)


@always(N_("Read repair: a replica that returned a stale version is updated soon afterwards, unless a fault prevents it."),
        watch=("mending", "operations", "health"), when=("replication.name", ("dynamo",)))
def read_repair_mends(world):
    repairs = world.ghost.setdefault("repairs", [])
    node = world.node
    mending = node.__dict__.get("mending")
    known = node.role != "client" or mending is None or world.ghost.get(("mending", node.id)) is mending
    if known and not repairs:
        return None
    if not known:
        world.ghost["mending", node.id] = mending
        key, state, stale, took_ns = mending
        due_ns = world.now_ns + max(REPAIRED_WITHIN_NS, REPAIRED_WITHIN_READS * took_ns)
        repairs += [(due_ns, node.id, replica, key, state) for replica in stale]
        repairs.sort(key=itemgetter(0))
    if world.network.loss:
        repairs.clear()
    elif world.cut or world.altered or {*map(_condition, world.ordered)} != {HEALTHY}:
        repairs[:] = [repair for repair in repairs if _is_reachable(world, *repair[1:3])]
    while repairs and repairs[0][0] <= world.now_ns:
        _due_ns, _client, replica, key, state = repairs.pop(0)
        own = world.nodes[replica].store.get(key)
        if own is None or POLICIES[world.options.replication.conflicts].merge(own, state) != own:
            return Breach(N_("{replica} returned a stale version of {key} and has still not been repaired."), replica=replica, key=key)
    return None


def _is_reachable(world, client: str, replica: str) -> bool:
    """Whether no fault stands between a repair and its replica. Faults elsewhere excuse nothing."""
    link = (client, replica)
    return link not in world.cut and link not in world.altered and _condition(world.nodes[replica]) == HEALTHY


@always(N_("Causal delivery: a replica makes a write visible only after all the writes it depends on are visible."),
        watch=("applied", "_shown"), when=("replication.name", ("causal",)))
def dependencies_come_first(world):
    """The writes of one event become visible together, so their order within it does not matter."""
    _event, before, updates = world.node._shown
    visible = list(before)
    for update in sorted(updates, key=lambda update: sum(update.after)):
        if not all(map(ge, visible, update.after)):
            return Breach(N_("{node} made {key} = {value} visible before one of its dependencies."),
                          node=world.node.id, key=update.key, value=update.version.value)
        visible[update.origin] = max(visible[update.origin], update.number)
    return None


@always(N_("Hinted handoff: a hint is kept until its target replica has the write."), watch=("hints",), when=("replication.name", ("dynamo",)))
def hints_are_kept(world):
    node = world.node
    hints = node.disk.holds.get("hints", {})
    before = world.ghost.get(("hints", node.id), {})
    world.ghost["hints", node.id] = hints
    for (owner, key), state in before.items():
        if (owner, key) not in hints and node.state == "up":
            merge = POLICIES[world.options.replication.conflicts].merge
            held = world.nodes[owner].disk.holds.get("store", {}).get(key)
            if held is None or merge(held, state) != held:
                return Breach(N_("{node} dropped its hint for {key} before {owner} had the write."), node=node.id, key=key, owner=owner)
    return None


@always(N_("Quorum required: ABD and the consensus log serve requests only while a majority of the replicas is up."), watch=("health", "operations"),
        when=("replication.name", ("abd", "consensus_log")), ended=True)
def majorities_answer(world):
    found, operation = past(world), world.operation
    if operation is None:
        found.look_who_is_up(world)
        return None
    fewer_ns = found.up[2]
    if operation.outcome != "ok" or fewer_ns is None or operation.invoked_ns < fewer_ns:
        return None
    if world.now_ns - fewer_ns < IN_FLIGHT_NS or operation.invoked_ns - fewer_ns < IN_FLIGHT_NS:
        return None  # an answer may have been on its way
    return Breach(N_("{client} was served, although at no point during its request was a majority of the replicas up."), client=operation.client)


@always(N_("Isolation: transactions show only the anomalies that their isolation level allows. Serializable allows none. Snapshot "
           "isolation allows only those caused by reading from a snapshot, such as write skew. None of the levels here allows reading "
           "aborted writes."), watch=("operations",), when=("replication.name", ("transactions",)))
def isolation_is_kept(world):
    broken = watch(world).broken
    return None if broken is None else broken.breach()


# What must come about


@sometimes(N_("A read is stale: this history is not linearizable."), watch=("operations",), ended=True)
def stale_read(world):
    _operation, told = ended(world)
    return told is not None and told.stale


@sometimes(N_("A client misses a write in its causal past: this history is not causally consistent."), watch=("operations",), ended=True)
def cause_missed(world):
    _operation, told = ended(world)
    return told is not None and told.missed is not None


@sometimes(N_("Two clients write, and each then misses the other's write: this history is not sequentially consistent."), watch=("operations",),
           ended=True)
def each_misses_the_other(world):
    operation, told = ended(world)
    if told is None or told.tag is None or (operation.f != "write" and told.tag != NEVER_WRITTEN):
        return False
    line = world.ghost.setdefault("programs", {}).setdefault(operation.client, [])
    line.append((operation.f, operation.key, told.tag))
    return operation.f == "read" and any(
        _mutual(line, other, operation.key) for client, other in world.ghost["programs"].items() if client != operation.client)


def _mutual(line: list, other: list, key: str) -> bool:
    """Whether `other` wrote `key`, of which `line` has just read nothing, and then read nothing of a key that `line` wrote before."""
    mine = [one[1] for one in line if one[0] == "write"]
    wrote = next((place for place, one in enumerate(other) if one[0] == "write" and one[1] == key), None)
    return wrote is not None and any(one[0] == "read" and one[1] in mine and one[2] == NEVER_WRITTEN for one in other[wrote:])


@sometimes(N_("An operation is rejected or times out."), watch=("operations",), ended=True)
def refused(world):
    return world.operation.outcome in ("fail", "info")


@sometimes(N_("A client reads another client's write."), watch=("operations",), ended=True)
def read_by_another(world):
    operation, told = ended(world)
    if told is None or operation.f != "read" or not isinstance(operation.result, str):
        return False
    return not operation.result.startswith(operation.client.rpartition("-")[2] + ".")


@sometimes(N_("Another replica becomes the leader."), watch=("leading",))
def led_by_another(world):
    node = world.node
    return node.role == "replica" and node.leading and any(id != node.id for epoch, id in past(world).leaders.items() if epoch < node.epoch)


@sometimes(N_("Replicas diverge and later converge."), watch=("store",))
def equal_again(world):
    if world.node.role != "replica":
        return False
    apart = any(differ(owners(world, key), key) for key in world.node.store)
    before, world.ghost["differed"] = world.ghost.get("differed", False), world.ghost.get("differed", False) or apart
    return before and not apart and divergent(world) == 0


@sometimes(N_("Read repair updates a replica."), watch=("store",))
def read_repaired(world):
    number = getattr(world.node, "_updated_by", None)
    return number is not None and world.operations[number].f == "read"


@sometimes(N_("Hinted handoff delivers a write to its target replica."), watch=("given",))
def hint_handed_over(world):
    return getattr(world.node, "given", 0) > 0


@sometimes(N_("Anti-entropy finds a divergent key."), watch=("mended",))
def mended_by_trees(world):
    return getattr(world.node, "mended", 0) > 0


@sometimes(N_("A key has siblings (concurrent versions)."), watch=("store",))
def siblings_seen(world):
    if not past(world).siblings:
        return False
    return any(len(state.values) > 1 for state in world.node.__dict__.get("store", {}).values())


@sometimes(N_("Lost update: two transactions overwrite the same version."), watch=("operations",),
           when=("replication.name", ("transactions",)))
def update_lost(world):
    return watch(world).counts["lost_update"] > 0


@sometimes(N_("Write skew: each transaction reads data that another one overwrites, so no serial order exists."), watch=("operations",),
           when=("replication.name", ("transactions",)))
def writes_skewed(world):
    return watch(world).counts["write_skew"] > 0


@sometimes(N_("A client sees that neither doctor is on call."), watch=("operations",), when=("replication.name", ("transactions",)),
           ended=True)
def nobody_on_call(world):
    operation = world.operation
    if world.options.replication.workload != "on_call" or operation.outcome != "ok":
        return False
    doctors = [value for f, _key, value in operation.result if f == "r"]
    return len(doctors) == 2 and not any(map(on_call, doctors))


PROPERTIES = (reads_are_fresh, causes_are_seen, acknowledged_writes_are_stored, leaders_have_acknowledged_writes, one_leader_an_epoch, no_split_brain, majorities_answer,
              read_repair_mends, dependencies_come_first, hints_are_kept, stale_read, cause_missed, each_misses_the_other, refused, read_by_another,
              led_by_another, equal_again, read_repaired, hint_handed_over, mended_by_trees, siblings_seen, isolation_is_kept, update_lost, writes_skewed, nobody_on_call)
