"""What the hashed design promises, whatever breaks while fewer nodes are given up at a time than there are replicas."""

from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_
from simulator.systems.sharded_files.hashed.shard import NOTHING

OLDER = N_("{node} is primary for shard {shard}, but its {file} is older than an acknowledged write.")


class History:
    """acknowledged: shard -> file -> stamp of the newest write that was acknowledged. charge: shard -> (epoch, node) of who serves it in
    the newest epoch so far. given_up: shards all of whose owners were given up, for whose files nobody vouches."""

    def __init__(self):
        self.acknowledged: dict[int, dict[str, tuple]] = {}
        self.charge: dict[int, tuple[int, str]] = {}
        self.while_moving = False


def history(world) -> History:
    """The history of this run so far."""
    if "hashed" not in world.ghost:
        world.ghost["hashed"] = History()
    return world.ghost["hashed"]


def keepers(world) -> list:
    """The data nodes, where they are of this design."""
    return [node for node in world.of("data_node") if hasattr(node, "_charge")]


def lacking(shard, acknowledged: dict) -> str | None:
    """A file of the shard that is older here than what was acknowledged."""
    for file, stamp in acknowledged.items():
        if file not in shard.files or shard.files[file].stamp < stamp:
            return file
    return None


def on_disk(world, node, number: int):
    """A shard as the disk of a node holds it."""
    return world.disk(node.id).get(f"_s{number}", NOTHING)


@always(N_("Safe migration: a shard's new primary has every acknowledged write."), watch=("_charge",))
def who_is_in_charge_has_everything(world):
    node, past = world.node, history(world)
    for number in node._charge:
        shard = node._shards[number]
        if number in past.charge and past.charge[number][0] >= shard.epoch:
            continue
        past.charge[number] = (shard.epoch, node.id)
        file = lacking(shard, past.acknowledged.get(number, {}))
        if file is not None:
            return Breach(OLDER, node=node.id, shard=number, file=file)
    return None


@always(N_("Durability: an acknowledged write is on disk at every owner of its shard, and at the shard's primary in any later epoch."), watch=("_acknowledged",))
def acknowledged_is_everywhere(world):
    node, past = world.node, history(world)
    if node._acknowledged is None:
        return None
    number, file, stamp = node._acknowledged
    known = past.acknowledged.setdefault(number, {})
    known[file] = max(stamp, known.get(file, stamp))
    past.while_moving = past.while_moving or any(number in other.arriving for other in keepers(world))
    epoch, charged = past.charge.get(number, (stamp[0], node.id))
    for owner in dict.fromkeys((*node.shard(number).owners, charged)):
        held = on_disk(world, world.nodes[owner], number)
        if held.epoch in (stamp[0], epoch) and lacking(held, {file: stamp}) and owner != node.id:
            return Breach(N_("{node} acknowledged {file}, which {owner} has not stored."), node=node.id, file=file, owner=owner)
    return None


@always(N_("Safe deletion: a node deletes a shard only after another node has all acknowledged writes to that shard."),
        watch=("blocks", "_deleted"))
def forgotten_when_others_have_it(world):
    node, past = world.node, history(world)
    event, deleted = getattr(node, "_deleted", (None, ()))
    for number in deleted if event == world.event else ():
        if node.id in (node.membership.expelled if node.membership else ()):
            continue
        acknowledged = past.acknowledged.get(number, {})
        others = (on_disk(world, other, number) for other in keepers(world) if other is not node and other.state != "removed")
        if not any(shard.ready and lacking(shard, acknowledged) is None for shard in others):
            return Breach(N_("{node} deleted shard {shard}, although no other node has all acknowledged writes to that shard."), node=node.id, shard=number)
    return None


@always(N_("One membership change at a time: no node is added during a rebalance, and the number of nodes being replaced stays below "
           "the replication factor (or at most one, if that factor is 1)."), watch=("membership",))
def one_change_at_a_time(world):
    node = world.node
    if node.role != "administrator":
        return None
    layouts, past = node.membership.layouts, world.ghost.setdefault("layouts", {})
    past.update((layout.version, layout) for layout in layouts)
    planned = [new for old, new in zip(layouts, layouts[1:], strict=False) if len(new.nodes) > len(old.nodes)]
    if len(planned) > 1 or len(node.membership.expelled) > max(1, world.options.design.replication - 1):
        return Breach(N_("{node} started a membership change while another was in progress."), node=node.id)
    return None


@sometimes(N_("A shard arrives at another node."), watch=("moved",))
def a_shard_moved(world):
    return world.node.moved > 0 and hasattr(world.node, "_charge")


@sometimes(N_("A rebalance completes."), watch=("membership",))
def a_change_is_over(world):
    known = world.node.membership if world.node.role == "administrator" else None
    return known is not None and len(known.layouts) == 1 < known.layouts[0].version


@sometimes(N_("A write is acknowledged while its shard is migrating."), watch=("_acknowledged",))
def a_write_during_a_move(world):
    return history(world).while_moving


PROPERTIES = (who_is_in_charge_has_everything, acknowledged_is_everywhere, forgotten_when_others_have_it, one_change_at_a_time, a_shard_moved, a_change_is_over,
              a_write_during_a_move)
