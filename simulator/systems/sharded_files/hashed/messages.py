"""What clients, data nodes and the administrator of the hashed design say to each other.

A layout is a list of nodes; which node holds which shard follows from it by computation, so nobody keeps a table. Its version is the
epoch of the shards that were moved for it.
"""

from typing import NamedTuple


class Layout(NamedTuple):
    """A list of nodes, numbered; `ranges`: the split points where shards are placed by ranges, else ()."""

    version: int
    nodes: tuple[str, ...]
    ranges: tuple = ()


class Membership(NamedTuple):
    """What is known of layouts: `layouts` from the last one that everybody has moved to up to the newest one.

    edition: grows with everything that the administrator says. expelled: nodes that were given up since the first of the layouts.
    retired: nodes that have left for good.
    """

    edition: int
    layouts: tuple[Layout, ...]
    expelled: tuple[str, ...] = ()
    retired: tuple[str, ...] = ()


class Record(NamedTuple):
    """A file as a shard holds it. stamp: (epoch, number) of the write, the larger the newer; gone: it was deleted;
    by: client and serial of the write, so that one that is repeated is known again."""

    stamp: tuple[int, int]
    mb: float
    gone: bool
    by: tuple[str, int]


class Members(NamedTuple):
    """The admin node announces the cluster membership, and resends it until it is acknowledged."""

    membership: Membership


class MembersKnown(NamedTuple):
    """A DataNode acknowledges the membership version. It also reports whether migration is complete for all shards that have it as
    their primary in the latest layout."""

    edition: int
    settled: int


class Admission(NamedTuple):
    """A join request from a node that is not yet a member of the cluster."""


class Alive(NamedTuple):
    """A DataNode's heartbeat to the admin node."""

    edition: int


class FileRequest(NamedTuple):
    """A client request to "create", "write", "append", "read" or "delete" a file. A retry has the same serial."""

    serial: int
    f: str
    file: str
    mb: float


class FileReply(NamedTuple):
    """The response to FileRequest. If ok is false, the response redirects the client to another node and includes the responding node's
    view of the cluster membership."""

    serial: int
    ok: bool
    record: Record | None
    owner: str | None
    membership: Membership | None


class Store(NamedTuple):
    """A shard's primary replicates a record to a backup replica."""

    shard: int
    epoch: int
    file: str
    record: Record


class Stored(NamedTuple):
    """The record is on disk."""

    shard: int
    epoch: int
    file: str
    stamp: tuple[int, int]


class Pull(NamedTuple):
    """A shard's new owner requests the shard from a current owner."""

    shard: int
    version: int


class Queued(NamedTuple):
    """The transfer is queued behind other transfers."""

    shard: int
    version: int


class Part(NamedTuple):
    """The shard's contents as (file, Record) pairs. `files` is None if the node does not have the shard."""

    shard: int
    version: int
    files: tuple | None


class Copied(NamedTuple):
    """A node confirms to a shard's incoming primary that it has received the shard."""

    shard: int
    version: int


class Fence(NamedTuple):
    """A shard's incoming primary fences the owners from earlier layouts, so that they reject writes from older epochs."""

    shard: int
    version: int


class Fenced(NamedTuple):
    """Acknowledges the fence and returns the local state: the epoch (-1: none) and the files."""

    shard: int
    version: int
    epoch: int
    files: tuple


class Install(NamedTuple):
    """All acknowledged writes in the shard, sent to the backup replicas of the new epoch."""

    shard: int
    version: int
    files: tuple


class Installed(NamedTuple):
    """The shard is on disk; this node now accepts records from the new epoch."""

    shard: int
    version: int


class Discard(NamedTuple):
    """The new owners have the shard, so an old owner may delete it."""

    shard: int
    version: int


class Discarded(NamedTuple):
    """The shard has been deleted."""

    shard: int
    version: int


MESSAGES = (Members, MembersKnown, Admission, Alive, FileRequest, FileReply, Store, Stored, Pull, Queued, Part, Copied, Fence, Fenced, Install,
            Installed, Discard, Discarded)
