"""What clients, the master and chunkservers of GFS say to each other (paper, sections 2.4 to 4.5), and what they keep.

Numbers of mutations are (version, n): n counts within the lease of that version.
"""

from typing import NamedTuple


class Piece(NamedTuple):
    """One mutation of a chunk as a replica applied it. kind: "record" (appended), "write" (at an offset that the client chose), "padding".

    id: what was written; a record that was tried twice has the same id twice.
    """

    number: tuple[int, int]
    kind: str
    offset: float
    mb: float
    id: str


class Chunk(NamedTuple):
    """A replica of a chunk, as it is on the disk: its version, the mutations in the order in which they were applied, how far it is filled."""

    version: int
    pieces: tuple[Piece, ...]
    mb: float


class Where(NamedTuple):
    """A chunk of a file: which one it is, its handle and version, who has an up-to-date replica, and who is the primary (None: for reading)."""

    place: int
    handle: int
    version: int
    replicas: tuple[str, ...]
    primary: str | None


class FindChunks(NamedTuple):
    """A client request to the master. f: the operation, which is "create", "delete" or "read" for a whole file, or "mutate" for chunk
    `place` (-1: the last chunk). failed: the chunk version at which a mutation failed, or -1 if none did."""

    serial: int
    f: str
    file: str
    place: int
    failed: int


class ChunksFound(NamedTuple):
    """The master's response. If ok is false, the file does not exist."""

    serial: int
    ok: bool
    chunks: tuple[Where, ...]


class PushData(NamedTuple):
    """Data pushed along a chain of chunkservers, separately from the control flow. `rest`: the remaining recipients."""

    data: str
    client: str
    rest: tuple[str, ...]


class DataHeld(NamedTuple):
    """A chunkserver has the data in its buffer."""

    data: str


class Mutate(NamedTuple):
    """A client's write request to the primary, sent once all replicas have buffered the data. kind: "record" for a record append, or
    "write" for a write at `offset`."""

    serial: int
    handle: int
    version: int
    kind: str
    offset: float
    mb: float
    data: str


class Mutated(NamedTuple):
    """The primary's response: "ok", "full" (the chunk was padded; use the next one) or "failed" (possibly applied on only some
    replicas)."""

    serial: int
    outcome: str


class Apply(NamedTuple):
    """The primary forwards a mutation to a secondary, in the order it has assigned."""

    handle: int
    piece: Piece


class Applied(NamedTuple):
    """A secondary reports whether it applied the mutation."""

    handle: int
    number: tuple[int, int]
    ok: bool


class ReadChunk(NamedTuple):
    """A client reads a chunk; a replica with an older version rejects the read."""

    serial: int
    handle: int
    version: int


class ChunkData(NamedTuple):
    """The replica's contents. If ok is false, the replica is missing or stale."""

    serial: int
    handle: int
    ok: bool
    mb: float


class NewVersion(NamedTuple):
    """The master increments a chunk's version. fresh: create the chunk."""

    handle: int
    version: int
    fresh: bool


class VersionKnown(NamedTuple):
    """The replica has persisted the new version."""

    handle: int
    version: int


class GrantLease(NamedTuple):
    """The master grants a lease to a replica, which becomes the primary until the lease expires by the master's clock."""

    handle: int
    version: int
    until_ns: int
    secondaries: tuple[str, ...]


class RevokeLease(NamedTuple):
    """The master revokes a lease before it expires."""

    handle: int
    version: int


class LeaseRevoked(NamedTuple):
    """The chunkserver confirms that it will no longer act as primary for that version."""

    handle: int
    version: int


class ChunkHeartbeat(NamedTuple):
    """A chunkserver's heartbeat. It lists some of the server's chunks (all of them if `full` is set) as (handle, version) pairs, and
    the leases to be extended."""

    chunks: tuple[tuple[int, int], ...]
    full: bool
    used_mb: float
    extend: tuple[tuple[int, int], ...]


class ChunkHeartbeatReply(NamedTuple):
    """The master's reply to a heartbeat. It lists the chunks to garbage-collect as (handle, version) pairs and the leases that were
    extended, and may request a full chunk report."""

    garbage: tuple[tuple[int, int], ...]
    extended: tuple[tuple[int, int, int], ...]
    report: bool


class CloneChunk(NamedTuple):
    """The master instructs a chunkserver to clone a chunk from another chunkserver."""

    handle: int
    version: int
    source: str


class FetchChunk(NamedTuple):
    """A chunkserver requests a chunk from another chunkserver."""

    handle: int
    version: int


class ChunkCopy(NamedTuple):
    """The chunk's contents, or None if the chunkserver does not have that version."""

    handle: int
    version: int
    chunk: Chunk | None


class CloneDone(NamedTuple):
    """The clone is on disk. If ok is false, no source replica was available."""

    handle: int
    version: int
    ok: bool


MESSAGES = (FindChunks, ChunksFound, PushData, DataHeld, Mutate, Mutated, Apply, Applied, ReadChunk, ChunkData, NewVersion, VersionKnown,
            GrantLease, RevokeLease, LeaseRevoked, ChunkHeartbeat, ChunkHeartbeatReply, CloneChunk, FetchChunk, ChunkCopy, CloneDone)
