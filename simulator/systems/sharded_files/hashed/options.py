"""The options of the hashed design."""

from typing import Annotated, Literal, Union

from pydantic import Field

from simulator.engine.words import N_
from simulator.parts.options import CHOSEN, Option, quantity

TWINS = {
    "forgets_before_it_has_arrived": N_("An old owner deletes a shard as soon as it has sent it."),
    "goes_on_behind_the_fence": N_("An old owner keeps accepting writes for a shard after another node has become its primary."),
    "acknowledges_before_the_replicas": N_("A shard's primary acknowledges a write before the backup replicas have stored it."),
}


class Modulo(Option, title=N_("Hash mod N")):
    __doc__ = N_("A shard's node is given by its hash modulo N, the number of nodes. When N changes, nearly every shard moves.")

    name: Literal["modulo"] = "modulo"


class Ring(Option, title=N_("Hash ring")):
    __doc__ = N_("Consistent hashing: nodes and shards are hashed onto a ring, and a shard belongs to the next nodes clockwise. A new "
                 "node takes shards only from its neighbours.")

    name: Literal["ring"] = "ring"
    points: int = quantity(100, N_("Virtual nodes per node"), ge=1, le=1000, source="Karger et al., Consistent hashing and random trees, STOC "
                                   "1997",
                           about=N_("More virtual nodes spread the shards more evenly."))


class Rendezvous(Option, title=N_("Rendezvous hashing")):
    __doc__ = N_("A hash gives each node a score for each shard. The shard is stored on the nodes with the highest scores.")

    name: Literal["rendezvous"] = "rendezvous"


class Ranges(Option, title=N_("Ranges")):
    __doc__ = N_("Range partitioning: each node owns a contiguous range of shards. A new node takes half of the widest range.")

    name: Literal["range"] = "range"


class Jump(Option, title=N_("Jump hash")):
    __doc__ = N_("Jump consistent hash moves as few shards as possible to a new node. Nodes are numbered consecutively, so if any node "
                 "but the last leaves, another node must take over its number.")

    name: Literal["jump"] = "jump"


Placement = Annotated[Union[Ring, Modulo, Rendezvous, Ranges, Jump], Field(discriminator="name")]


class Hashed(Option, title=N_("Hash sharding (no NameNode)")):
    __doc__ = N_("Every node computes a shard's owners from the node list. When the list changes, shards migrate to their new owners.")

    name: Literal["hashed"] = "hashed"
    placement: Placement = Field(Ring(), title=N_("Placement"), description=N_("How shards are assigned to nodes."),
                                 json_schema_extra={"unit": "", "source": CHOSEN})
    shards: int = quantity(120, N_("Shards"), ge=1, le=10_000, about=N_(
        "The unit of placement and migration. The hash of a file's name determines its shard."))
    replication: int = quantity(2, N_("Replicas"), ge=1, le=10)
    move_mb_s: float = quantity(100.0, N_("Migration bandwidth per node"), "MB/s", ge=0.001, le=100_000,
                                about=N_("Throttles migration to leave capacity for reads and writes."))
    repeat_ms: float = quantity(500.0, N_("Retry interval"), "ms", ge=1, le=3_600_000,
                                about=N_("How long a node waits before resending an unacknowledged message."))
    alive_ms: float = quantity(1000.0, N_("Heartbeat interval"), "ms", ge=1, le=3_600_000)
    dead_after_s: float = quantity(30.0, N_("Declared dead after"), "s", ge=0.001, le=86_400)
    gives_up: bool = quantity(True, N_("Replace dead nodes"), about=N_(
        "The admin node removes dead nodes from the node list so that their shards are re-replicated. The number of nodes removed at "
        "once is kept below the replication factor."))
