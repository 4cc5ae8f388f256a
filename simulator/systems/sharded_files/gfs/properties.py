"""What GFS promises, and what must come about."""

from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_


class History:
    """acknowledged: handle -> ids of what clients were told is written. ordered: (handle, number) -> the Piece of that number.
    last: (node, handle) -> number of the last mutation that it applied."""

    def __init__(self):
        self.acknowledged: dict[int, dict[str, tuple]] = {}
        self.ordered: dict[tuple, object] = {}
        self.last: dict[tuple[str, int], tuple[int, int]] = {}


def history(world) -> History:
    """The history of this run so far."""
    if "gfs" not in world.ghost:
        world.ghost["gfs"] = History()
    return world.ghost["gfs"]


def on_disk(world, node: str, handle: int):
    """A replica as a disk holds it, None where there is none."""
    return world.disk(node).get(f"_c{handle}")


def lacking(chunk, acknowledged) -> str | None:
    """Something acknowledged that the replica does not hold."""
    held = {piece.id for piece in chunk.pieces}
    return next((one for one in acknowledged if one not in held), None)


def current(world, handle: int) -> int | None:
    """The version of a chunk by the master's log; None where it has no such chunk."""
    versions = world.of("master")[0]._space.versions.get(handle)
    return None if versions is None else versions.current


@always(N_("Mutation order: within a lease, all replicas apply a chunk's mutations in the same order, with unique, increasing serial "
           "numbers."),
        watch=("stored",))
def one_order(world):
    node, past = world.node, history(world)
    if node.stored is None or node.stored[1] is None:
        return None
    handle, piece, _version = node.stored
    if past.ordered.setdefault((handle, piece.number), piece) != piece:
        return Breach(N_("{node} and the other replicas applied different mutations with serial number {number} to chunk {chunk}."),
                      node=node.id, number=piece.number[1], chunk=handle)
    before = past.last.get((node.id, handle), (0, 0))
    past.last[node.id, handle] = piece.number
    if piece.number <= before:
        return Breach(N_("{node} applied mutation {number} of chunk {chunk} after a later one."), node=node.id, number=piece.number[1], chunk=handle)
    return None


@always(N_("Single primary: at most one replica holds a valid lease on a chunk."), watch=("leases",))
def one_primary(world):
    node = world.node
    for handle, lease in node.leases.items():
        if not node.clock() < lease.until_ns:
            continue
        for other in world.of("chunkserver"):
            held = other.leases.get(handle) if other is not node and other.state in ("up", "paused") else None
            if held is not None and other.clock() < held.until_ns:
                return Breach(N_("{a} and {b} are both primary for chunk {chunk}."), a=other.id, b=node.id, chunk=handle)
    return None


@always(N_("Durability: an acknowledged write is on disk at every replica that the lease covers."), watch=("acknowledged",))
def acknowledged_is_on_all_disks(world):
    node, past = world.node, history(world)
    if node.acknowledged is None:
        return None
    handle, number, name = node.acknowledged
    past.acknowledged.setdefault(handle, {})[name] = number
    lease = node.leases.get(handle)
    for other in (node.id, *(lease.secondaries if lease is not None else ())):
        chunk = on_disk(world, other, handle)
        if chunk is None or lacking(chunk, (name,)) is not None:
            return Breach(N_("{node} acknowledged {name}, but {other} has not stored it."), node=node.id, name=name, other=other)
    return None


@always(N_("At-least-once append: every up-to-date replica contains each acknowledged write at least once."), watch=("stored", "acknowledged"))
def up_to_date_is_complete(world):
    """Either may come first: the replica gets the current version, or the write is acknowledged."""
    node = world.node
    if node.stored is not None and node.stored[1] is None:
        handle = node.stored[0]
        if breach := _incomplete(world, node, handle, history(world).acknowledged.get(handle, ())):
            return breach
    if node.acknowledged is None or world.ghost.get(("compared", node.id)) is node.acknowledged:
        return None
    handle, _number, name = world.ghost["compared", node.id] = node.acknowledged
    found = (_incomplete(world, other, handle, (name,)) for other in world.of("chunkserver") if other.state != "removed")
    return next(filter(None, found), None)


def _incomplete(world, node, handle: int, acknowledged) -> Breach | None:
    """The violation where this replica has the current version but lacks something acknowledged."""
    chunk = node.chunk(handle)
    newest = None if chunk is None else current(world, handle)
    name = None if newest is None or chunk.version < newest else lacking(chunk, acknowledged)
    if name is None:
        return None
    return Breach(N_("{node} has version {version} of chunk {chunk} but lacks {name}, which was acknowledged."),
                  node=node.id, version=chunk.version, chunk=handle, name=name)


@always(N_("No stale replica locations: the master never directs a client to a stale replica."), watch=("given",))
def no_stale_replica(world):
    node = world.node
    for handle, replica in ((handle, replica) for handle, replicas in node.given for replica in replicas):
        chunk = on_disk(world, replica, handle)
        if chunk is None:
            continue  # it was collected since: whoever asks is told that it is not there
        name = lacking(chunk, history(world).acknowledged.get(handle, ()))
        if name is not None:
            return Breach(N_("{node} directed a client to {replica}, whose replica of chunk {chunk} lacks {name}."),
                          node=node.id, replica=replica, chunk=handle, name=name)
    return None


@sometimes(N_("A record appears twice in a chunk."), watch=("stored",))
def a_record_twice(world):
    node = world.node
    if node.stored is None or node.stored[1] is None or node.stored[1].kind != "record":
        return False
    handle, piece, _version = node.stored
    return sum(other.id == piece.id for other in node.chunk(handle).pieces) > 1


@sometimes(N_("A chunk is padded because a record does not fit."), watch=("stored",))
def a_chunk_is_padded(world):
    return world.node.stored is not None and world.node.stored[1] is not None and world.node.stored[1].kind == "padding"


@sometimes(N_("The master finds a stale replica."), watch=("_stales",))
def a_stale_replica(world):
    return world.node._stales > 0


@sometimes(N_("A chunk is cloned."), watch=("cloned",))
def a_clone(world):
    return world.node.cloned > 0


@sometimes(N_("Another replica becomes primary for a chunk."), watch=("leases",))
def another_primary(world):
    primaries = world.ghost.setdefault("primaries", {})
    for handle in world.node.leases:
        if primaries.setdefault(handle, world.node.id) != world.node.id:
            return True
    return False


@sometimes(N_("A chunkserver garbage-collects a chunk."), watch=("collected",))
def garbage_is_collected(world):
    return world.node.collected > 0


PROPERTIES = (one_order, one_primary, acknowledged_is_on_all_disks, up_to_date_is_complete, no_stale_replica, a_record_twice, a_chunk_is_padded,
              a_stale_replica, a_clone, another_primary, garbage_is_collected)
