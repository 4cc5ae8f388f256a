"""What must always and what must sometimes be so in HDFS."""

from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_
from simulator.systems.sharded_files.hdfs.history import past, told

CHANGES = ("create", "write", "append", "delete")


@always(N_("Durability: an acknowledged block is not lost as long as fewer nodes fail than the block has replicas."), watch=("_news", "health", "operations"))
def nothing_acknowledged_is_lost(world):
    """Failed: removed, or damaged by an Action. Crashed nodes come back with their disks."""
    found, node = told(world), world.node
    if world.operation is not None or node.role != "data_node":
        return None
    touched = ()
    if node.state == "removed":
        touched = tuple(node.shelf)
        found.harm.update(touched)
    elif node._news[0] == world.event:
        for verb, replica in node._news[1]:
            if verb in ("dropped", "damaged", "copied damage") or not replica.whole:
                touched += (replica.block,)
            if verb == "damaged":
                found.harm[replica.block] += 1
    for block in touched:
        promise = found.promised(block)
        if promise and found.harm[block] < promise[1] and not found.copies(block, promise[0]):
            return Breach(N_("block {block} was acknowledged, but its last good replica was lost on {node}"), block=block, node=node.id)
    return None


@always(N_("Pipeline acknowledgement: acknowledged data is stored on every node of its pipeline."), watch=("_wrote", "_news"))
def acknowledged_is_stored(world):
    """When the client has the acknowledgement of a block's last packet. What becomes of the replicas later is a matter of durability."""
    stored, node = past(world).stored, world.node
    if node.role == "data_node":
        for verb, replica in node._news[1]:
            if verb == "stored" and replica.whole:
                stored.setdefault(replica.block, set()).add(node.id)
    elif node._wrote:
        block, _mb, nodes = node._wrote[-1]
        copies = len(stored.get(block, set()).intersection(nodes))
        if copies < len(nodes):
            return Breach(N_("block {block} was acknowledged to {client}; replicas reported: {count}, stored: {copies}"),
                          client=node.id, block=block, count=len(nodes), copies=copies)
    return None


@always(N_("Read integrity: a read returns the data that was written."), watch=("_got", "_wrote"))
def reads_are_whole(world):
    """A replica that is stale is shorter than its block."""
    found, node = told(world), world.node
    if node.role != "client" or node._got is None:
        return None
    block, mb, src = node._got
    wanted = found.wanted_mb(block)
    if wanted is not None and mb != wanted:
        return Breach(N_("{client} read {mb} MB of block {block} from {node}, but {wanted} MB were written"),
                      client=node.id, mb=mb, block=block, node=src, wanted=wanted)
    return None


@always(N_("Replica integrity: a corrupt replica is never replicated."), watch=("_news",))
def damage_does_not_spread(world):
    """Its checksums would have told."""
    node = world.node
    if node.role == "data_node" and node._news[0] == world.event:
        for verb, replica in node._news[1]:
            if verb == "copied damage":
                return Breach(N_("{node} has a corrupt replica of block {block}"), node=node.id, block=replica.block)
    return None


@always(N_("Rack awareness: once placed, a block's replicas span at least two racks."),
        watch=("under_replicated", "replicating", "blocks", "safe_mode", "_reviewed_in"))
def rack_rule(world):
    """Settled: the name node wants nothing about it done. A block is looked at whenever the name node has reviewed it."""
    node = world.node
    if node.role != "name_node" or not node.active or node.safe_mode or world.options.racks < 2:
        return None
    racks = past(world).racks()
    reviewed, node.map.reviewed = node.map.reviewed, {}
    for number in filter(node.space.blocks.__contains__, reviewed):
        block, rack = node.space.blocks[number], None
        for nth in block.places:
            if rack is None:
                rack = racks[nth]
            elif racks[nth] != rack:
                break
        else:
            settled = block.whole and number not in node.map.why and number not in node.map.pending and number not in node.map.awaited
            if settled and len(block.places) > 1:
                return Breach(N_("all replicas of block {block} are in rack {rack}"), block=number, rack=rack)
    return None


@always(N_("Metadata durability: every acknowledged change is in the on-disk edit log."), watch=("operations",), ended=True)
def acknowledged_is_logged(world):
    """Of the name node; of a majority of the journal nodes, where there are any."""
    told(world)
    operation, client = world.operation, world.node
    if operation is None or operation.outcome != "ok" or operation.f not in CHANGES:
        return None
    journals = world.of("journal_node")
    copies = sum(_logged(world, keeper, client.id, client.request) for keeper in journals or world.of("name_node"))
    if copies <= len(journals) // 2:
        return Breach(N_("{f} {file} was acknowledged to {client} but is not in the edit log"),
                      client=client.id, f=operation.f, file=operation.key)
    return None


def _logged(world, keeper, client: str, request: int) -> bool:
    disk = world.disk(keeper.id)
    log = keeper.journal if keeper.role == "name_node" else keeper.logs[disk.get("wrote", 1)]
    return any(edit.client == client and edit.request == request for edit in reversed(log[:disk.get("txid", 0)]))


@always(N_("Single writer: only one NameNode at a time writes the edit log."), watch=("committed", "wrote"))
def one_log(world):
    """No journal node goes back to an older writer. What one has written, and counts as safe, no other one has written otherwise."""
    node, found = world.node, past(world)
    if node.role == "journal_node":
        newest = found.writers[node.id] = max(found.writers.get(node.id, 0), world.disk(node.id).get("wrote", 0))
        if node.txid and node.wrote < newest:
            return Breach(N_("{node} accepted edits from epoch {old} after edits from epoch {new}"), node=node.id, old=node.wrote, new=newest)
    if node.role != "name_node":
        return None
    log, looked = found.log, found.looked.get(node.id, 0)
    for txid in range(len(log) + 1, node.committed + 1):
        log[txid] = (node.journal[txid - 1], node.id)
    found.looked[node.id] = node.committed
    for txid in range(looked + 1, node.committed + 1):
        if log[txid][0] != node.journal[txid - 1]:
            return Breach(N_("{node} and {other} wrote different edit log entries at transaction {txid}"),
                          node=node.id, txid=txid, other=log[txid][1])
    return None


@always(N_("No lost files: an acknowledged file still exists."), watch=("operations",), ended=True)
def acknowledged_files_are_there(world):
    """Also after the name node has crashed."""
    found, operation = told(world), world.operation
    if operation is None or operation.outcome != "fail" or operation.result != "no file":
        return None
    if operation.f in ("read", "append") and found.of.get(operation.key):
        return Breach(N_("{client} got \"not found\" for {file}, although the file's creation had been acknowledged"), client=world.node.id, file=operation.key)
    return None


@sometimes(N_("A DataNode is declared dead."), watch=("liveness",))
def a_node_dies(world):
    """By a name node."""
    return "dead" in world.node.liveness.values()


@sometimes(N_("A block is re-replicated."), watch=("_news",))
def a_copy(world):
    """A copy was made for it."""
    node = world.node
    return node._news[0] == world.event and "copied" in dict(node._news[1])


@sometimes(N_("A pipeline recovers from a node failure."), watch=("recoveries",))
def a_pipeline_goes_on(world):
    """Under a new generation stamp."""
    return getattr(world.node, "recoveries", 0) > 0


@sometimes(N_("A read fails over to another replica."), watch=("turns",))
def a_read_turns(world):
    """The nearest one did not answer, or its checksums did not fit."""
    return getattr(world.node, "turns", 0) > 0


@sometimes(N_("A NameNode is in safe mode."), watch=("safe_mode",))
def safe_mode(world):
    """After a crash."""
    return world.node.safe_mode


@sometimes(N_("The standby takes over."), watch=("active",))
def a_failover(world):
    """The other name node was silent."""
    return world.node.role == "name_node" and world.node.active and world.node.epoch > 1


@sometimes(N_("An excess replica is deleted."), watch=("trimmed",))
def a_trim(world):
    """Its node has come back."""
    return world.node.trimmed > 0


PROPERTIES = (nothing_acknowledged_is_lost, acknowledged_is_stored, reads_are_whole, damage_does_not_spread, rack_rule, acknowledged_is_logged, one_log,
              acknowledged_files_are_there, a_node_dies, a_copy, a_pipeline_goes_on, a_read_turns, safe_mode, a_trim, a_failover)
