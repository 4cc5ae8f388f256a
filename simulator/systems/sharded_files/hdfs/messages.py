"""What the nodes of HDFS say to each other. Names: Shvachko et al. 2010, and the protocols of its source."""

from typing import NamedTuple

# Data nodes and name nodes


class Heartbeat(NamedTuple):
    """A DataNode's heartbeat. streams: replica transfers in progress. serial: the number of reports the DataNode has sent."""

    used_mb: float
    capacity_mb: float
    streams: int
    serial: int


class Transfer(NamedTuple):
    """Part of a command: copy this replica to another node."""

    block: int
    gen: int
    target: str


class Commands(NamedTuple):
    """The NameNode's reply to a heartbeat, sent only when it has commands for the DataNode. register: the DataNode must send a full
    block report. order_ns: when the command was issued; a command that arrives after a newer one is ignored."""

    epoch: int
    order_ns: int
    register: bool
    transfers: tuple[Transfer, ...]
    invalidate: tuple[int, ...]


class Replica(NamedTuple):
    """One replica as its node knows it. whole: it is finished; else it is being written, or was when its node crashed."""

    block: int
    gen: int
    mb: float
    whole: bool


class BlockReport(NamedTuple):
    """A full block report: all replicas on a DataNode."""

    serial: int
    used_mb: float
    capacity_mb: float
    replicas: tuple[Replica, ...]


class BlockReceived(NamedTuple):
    """A replica has been finalised (an incremental block report)."""

    serial: int
    replica: Replica


class BlockDeleted(NamedTuple):
    """A replica has been deleted (an incremental block report)."""

    serial: int
    block: int


class BadBlock(NamedTuple):
    """Reports that the replica on the named node failed checksum verification. Sent by a client that read the replica or a node that
    received a copy of it."""

    block: int
    gen: int
    node: str


# Clients and name nodes


class Create(NamedTuple):
    """A client creates a file. overwrite: if the file exists, replace its contents."""

    request: int
    file: str
    overwrite: bool


class Append(NamedTuple):
    """A client opens a file to append blocks (HDFS: CreateFlag.NEW_BLOCK)."""

    request: int
    file: str


class AddBlock(NamedTuple):
    """A client requests the next block. before: (number, MB) of the finished block. without: failed nodes to exclude."""

    request: int
    file: str
    before: tuple
    without: tuple[str, ...]


class AbandonBlock(NamedTuple):
    """A client abandons a block before writing any data to it."""

    request: int
    file: str
    block: int


class UpdateForPipeline(NamedTuple):
    """A client requests a new generation stamp after a pipeline failure."""

    request: int
    file: str
    block: int


class UpdatePipeline(NamedTuple):
    """The pipeline continues on these nodes with the new generation stamp; replicas with older stamps are stale."""

    request: int
    file: str
    block: int
    gen: int
    nodes: tuple[str, ...]


class Complete(NamedTuple):
    """A client has finished writing a file. before: (number, MB) of the last block."""

    request: int
    file: str
    before: tuple


class Delete(NamedTuple):
    """A client deletes a file."""

    request: int
    file: str


class GetBlockLocations(NamedTuple):
    """A client requests a file's block locations."""

    request: int
    file: str


class Done(NamedTuple):
    """The NameNode confirms that the change has been written to the edit log."""

    request: int


class LocatedBlock(NamedTuple):
    """A new block and its pipeline."""

    request: int
    block: int
    gen: int
    nodes: tuple[str, ...]


class Stamped(NamedTuple):
    """A new generation stamp."""

    request: int
    gen: int


class Place(NamedTuple):
    """A block of a file and who has it, the nearest first."""

    block: int
    gen: int
    mb: float
    nodes: tuple[str, ...]


class LocatedBlocks(NamedTuple):
    """The blocks of a file, in order."""

    request: int
    blocks: tuple[Place, ...]


class Refused(NamedTuple):
    """The request is rejected. reason: "standby", "safe mode", "not yet", "no file", "exists", "lease", "no room"."""

    request: int
    reason: str


# Data


class Packet(NamedTuple):
    """A packet of a block, sent down the pipeline. at_mb: its offset in the block. nodes: the downstream nodes. recover: no data; the
    receiver keeps what it has up to `at_mb` and continues with this generation stamp."""

    block: int
    gen: int
    seq: int
    at_mb: float
    mb: float
    last: bool
    recover: bool
    nodes: tuple[str, ...]


class PacketAck(NamedTuple):
    """Acknowledges that this node and all downstream nodes have the packet. If the pipeline failed, `bad` names the first node that
    does not have it."""

    block: int
    gen: int
    seq: int
    bad: str


class ReadBlock(NamedTuple):
    """A client requests a block's data."""

    request: int
    block: int
    gen: int


class BlockData(NamedTuple):
    """A block's data, with the checksums computed when it was written. sound: whether the data matches the checksums."""

    request: int
    block: int
    mb: float
    sound: bool


class NoReplica(NamedTuple):
    """This node does not have the block with that generation stamp."""

    request: int
    block: int


class CopyBlock(NamedTuple):
    """A whole replica, copied from node to node. sound: whether its checksums match."""

    replica: Replica
    sound: bool


# The edit log on journal nodes (HDFS-3077, Quorum-based protocol for reading and writing edit logs)


class GetJournalState(NamedTuple):
    """A NameNode starts a failover. attempt: the attempt number."""

    attempt: int


class JournalState(NamedTuple):
    """The highest epoch that this JournalNode has promised. alive: whether it has recently heard from the NameNode that owns that
    epoch."""

    attempt: int
    promised: int
    alive: bool


class NewEpoch(NamedTuple):
    """A NameNode requests a new epoch to become the writer of the edit log."""

    epoch: int


class Promised(NamedTuple):
    """The JournalNode promises to reject older epochs. txid: the number of entries it has. wrote: the epoch of its last entry. safe:
    how many entries are stored on a majority."""

    epoch: int
    txid: int
    wrote: int
    safe: int


class Fenced(NamedTuple):
    """The JournalNode rejects the request because it has already promised a higher epoch."""

    epoch: int


class JournalEdits(NamedTuple):
    """Edit log entries after position `first`. safe: how many entries of the log are stored on a majority of the JournalNodes."""

    epoch: int
    first: int
    edits: tuple
    safe: int


class Journaled(NamedTuple):
    """The number of entries that the JournalNode has stored."""

    epoch: int
    txid: int


class FetchEdits(NamedTuple):
    """A NameNode requests the edit log after position `first`. everything: include entries not known to be committed."""

    epoch: int
    first: int
    everything: bool


class Edits(NamedTuple):
    """Edit log entries after position `first`."""

    epoch: int
    first: int
    edits: tuple


class Ping(NamedTuple):
    """The active NameNode's heartbeat."""

    epoch: int


MESSAGES = (Heartbeat, Commands, BlockReport, BlockReceived, BlockDeleted, BadBlock,
            Create, Append, AddBlock, AbandonBlock, UpdateForPipeline, UpdatePipeline, Complete, Delete, GetBlockLocations,
            Done, LocatedBlock, Stamped, LocatedBlocks, Refused, Packet, PacketAck, ReadBlock, BlockData, NoReplica, CopyBlock,
            GetJournalState, JournalState, NewEpoch, Promised, Fenced, JournalEdits, Journaled, FetchEdits, Edits, Ping)
