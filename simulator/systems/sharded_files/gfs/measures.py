"""What the master has to do, and in which state regions of chunks are."""

from simulator.engine.measure import Measure
from simulator.engine.words import N_
from simulator.parts.run_totals import total
from simulator.systems.sharded_files.gfs.messages import Chunk
from simulator.systems.sharded_files.gfs.regions import DEFINED, INCONSISTENT, PADDING, UNDEFINED, mingled_writes, regions


def master(world):
    """The master."""
    return world.of("master")[0]


def known(world, field: str) -> int | None:
    """A count of chunks at the master; None while it is not up, and after a restart until it has counted them again."""
    node = master(world)
    return getattr(node, field) if node.state == "up" and node._counted else None


def replicas(world, handle: int) -> list[Chunk]:
    """The up-to-date replicas of a chunk, on all disks."""
    newest = master(world)._space.versions[handle].current
    held = [node.chunk(handle) for node in world.of("chunkserver") if node.state != "removed"]
    return [chunk for chunk in held if chunk is not None and chunk.version >= newest]


def states(world) -> dict[str, float]:
    """MB of all chunks of all files in each state of table 1."""
    found = dict.fromkeys((DEFINED, UNDEFINED, INCONSISTENT, PADDING), 0.0)
    for file in master(world)._space.files.values():
        held = [replicas(world, handle) for handle in file.chunks]
        mingled = mingled_writes([chunks[0] for chunks in held if chunks], lambda name: name.split("/")[0])
        for chunks in held:
            for begin, end, state in regions(chunks, mingled):
                found[state] += end - begin
    return found


def twice(world) -> int:
    """Records beyond the first of their kind, in the replica of each chunk that has the most of them."""
    found = 0
    for handle in master(world)._space.versions:
        records = [[piece.id for piece in chunk.pieces if piece.kind == "record"] for chunk in replicas(world, handle)]
        found += max((len(names) - len(dict.fromkeys(names)) for names in records), default=0)
    return found


def metrics(world) -> list[tuple]:
    """Of the whole run; regions as they are now."""
    found = states(world)
    return [
        ("chunks", N_("Chunks"), len(master(world)._space.versions), ""),
        ("defined_mb", N_("Defined regions"), round(found[DEFINED], 3), "MB"),
        ("undefined_mb", N_("Consistent but undefined regions"), round(found[UNDEFINED], 3), "MB"),
        ("inconsistent_mb", N_("Inconsistent regions"), round(found[INCONSISTENT], 3), "MB"),
        ("padding_mb", N_("Padding"), round(found[PADDING], 3), "MB"),
        ("twice", N_("Records appended more than once"), twice(world), ""),
        ("retried", N_("Failed attempts"), total(world, "retried"), ""),
        ("cloned", N_("Chunks cloned"), total(world, "cloned"), ""),
        ("collected", N_("Replicas garbage-collected"), total(world, "collected"), ""),
    ]


MEASURES = (
    Measure("metrics.inconsistent_mb", better=-1), Measure("metrics.undefined_mb", better=-1), Measure("metrics.defined_mb", better=1),
    Measure("metrics.twice", better=-1), Measure("metrics.retried", better=-1, grows=True), Measure("metrics.cloned", grows=True),
    Measure("metrics.collected", grows=True),
)

GAUGES = {
    "under_replicated": (N_("Under-replicated chunks"), "", lambda world: known(world, "under_replicated")),
    "lost": (N_("Chunks with no replica"), "", lambda world: known(world, "lost")),
    "replicating": (N_("Clones in progress"), "", lambda world: known(world, "replicating")),
    "leases": (N_("Leases"), "", lambda world: sum(
        node.clock() < lease.until_ns for node in world.of("chunkserver") if node.state == "up" for lease in node.leases.values())),
}
