"""Placement by hashing, without a name node: everybody who knows the list of nodes can compute who holds what.

D. Karger et al., Consistent hashing and random trees, STOC 1997; D. Thaler, C. Ravishankar, IEEE/ACM ToN 6(1), 1998; J. Lamping,
E. Veach, arXiv:1406.2294, 2014. How shards change hands follows L. Lamport, D. Malkhi, L. Zhou, Vertical Paxos, PODC 2009.

layouts: who holds what   keeper: a data node   moves: shards that change hands   administrator: who belongs
client: whom to ask       properties: what is promised                            measures: what a change costs
"""

from simulator.engine.action import ActionRefused, ActionSpec
from simulator.engine.clock import MS, S
from simulator.engine.words import N_
from simulator.systems.sharded_files.designs import Design
from simulator.systems.sharded_files.hashed.administrator import Administrator
from simulator.systems.sharded_files.hashed.client import HashedClient
from simulator.systems.sharded_files.hashed.keeper import Keeper
from simulator.systems.sharded_files.hashed.measures import GAUGES, MEASURES, metrics
from simulator.systems.sharded_files.hashed.messages import MESSAGES
from simulator.systems.sharded_files.hashed.options import TWINS, Hashed
from simulator.systems.sharded_files.hashed.properties import PROPERTIES


def cast(config) -> dict:
    """Clients, the administrator, data nodes."""
    counts = ((HashedClient, config.clients), (Administrator, 1), (Keeper, config.racks * config.nodes_per_rack))
    return {f"{role.role}-{n}": role for role, count in counts for n in range(count)}


def estimate(config, duration_ns: int) -> float:
    """Signs of life, and what clients ask for."""
    alive = config.racks * config.nodes_per_rack * 2 * duration_ns / (config.design.alive_ms * MS)
    asked = config.clients * 8 * duration_ns / (config.think_ms * MS) if config.think_ms else 0.0
    return alive + asked + 10.0 * config.design.shards * (duration_ns > S)


def retire(world, node) -> None:
    """The administrator is asked to let a data node leave."""
    administrator = world.of("administrator")[0]
    if administrator.state != "up":
        raise ActionRefused("target", N_("The admin node is {state}."), state=administrator.state)
    world.own_action(administrator, "retire", {"node": node.id})


DESIGN = Design(
    order=20, options=Hashed, cast=cast, estimate=estimate, messages=MESSAGES, timers=("alive", "watch", "repeat", "part", "through", "retry"),
    properties=PROPERTIES, twins=TWINS, gauges=GAUGES, metrics=metrics, measures=MEASURES,
    roles={"data_node": N_("DataNode"), "administrator": N_("Admin node")},
    sources=(
        "D. Karger et al., Consistent hashing and random trees, STOC 1997",
        "D. Thaler, C. Ravishankar, Using name-based mappings to increase hit rates, IEEE/ACM ToN 6(1), 1998",
        "J. Lamping, E. Veach, A fast, minimal memory, consistent hash algorithm, arXiv:1406.2294, 2014",
        "L. Lamport, D. Malkhi, L. Zhou, Vertical Paxos and primary-backup replication, PODC 2009",
    ),
    modelled=(
        N_("Hash sharding: placement by hash mod N, consistent hashing with virtual nodes, rendezvous hashing, jump hash or range "
           "splitting."),
        N_("Hash sharding: clients route requests using their cached node list, and are redirected if it is stale."),
        N_("Hash sharding: a shard migrates in four steps: throttled copy, fencing of the old owners, takeover by the new owners, "
           "deletion from the old owners."),
        N_("Hash sharding: writes go to all replicas of a shard; dead nodes are replaced and their shards re-replicated."),
    ),
    left_out=(
        N_("Hash sharding: a replicated control plane. Here it is a single admin node, off the data path."),
        N_("Hash sharding: network and disk contention between transfers; a node with a full disk still accepts data."),
        N_("Hash sharding: a replaced node may serve stale reads until it learns that it was replaced."),
    ),
    actions=(ActionSpec("retire", N_("Retire the node"), "data_node", ("up", "paused", "down"), N_("{target} has been removed."), shortcut="l",
                        done=N_("{target} will leave once its shards have migrated")),),
    performs={"retire": retire}, joins={"data_node": Keeper})
