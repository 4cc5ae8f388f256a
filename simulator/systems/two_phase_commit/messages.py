"""What the nodes say to each other. Names: Gray 1978; Mohan, Lindsay, Obermarck 1986; Bernstein et al. 1987; Gray and Lamport 2006."""

from typing import NamedTuple

from simulator.parts.ballot import Ballot

# The transaction itself


class Part(NamedTuple):
    """What a transaction wants of one participant. veto: it will not be able to prepare, and votes no."""

    participant: str
    reads: tuple[str, ...]
    writes: tuple[str, ...]
    veto: bool


class Begin(NamedTuple):
    """A client submits a transaction."""

    request: int
    parts: tuple[Part, ...]


class Work(NamedTuple):
    """The coordinator instructs a participant to lock and update the transaction's keys."""

    txn: str
    part: Part


class Worked(NamedTuple):
    """The participant holds the locks. branch: the unique ID of its branch of the transaction."""

    txn: str
    branch: int


class Refused(NamedTuple):
    """The participant timed out waiting for a lock and has released the locks it held."""

    txn: str


class Ping(NamedTuple):
    """A participant that holds locks but has not received Prepare checks whether the transaction is still active."""

    txn: str


class Pong(NamedTuple):
    """known: whether the transaction is still active. If it is not, the coordinator will not send Prepare."""

    txn: str
    known: bool


class Outcome(NamedTuple):
    """Returns the transaction's outcome to the client."""

    request: int
    committed: bool


# Two-phase commit


class Prepare(NamedTuple):
    """Phase 1: requests a vote. branches: (participant, branch) for every participant."""

    txn: str
    branches: tuple[tuple[str, int], ...]


class Vote(NamedTuple):
    """A participant's vote. yes: it is prepared to commit or abort, as the coordinator decides. no: it has already aborted. read: it
    made no changes, so it does not need the decision."""

    txn: str
    vote: str


class Commit(NamedTuple):
    """Phase 2: the decision is to commit."""

    txn: str


class Abort(NamedTuple):
    """Phase 2 or earlier: the decision is to abort."""

    txn: str


class Ack(NamedTuple):
    """The participant has logged the decision and will not request it again."""

    txn: str


class Inquiry(NamedTuple):
    """An in-doubt participant queries a coordinator for the decision."""

    txn: str
    branches: tuple[tuple[str, int], ...]


class DecisionRequest(NamedTuple):
    """Cooperative termination: an in-doubt participant queries another participant about its `branch`."""

    txn: str
    branch: int


class DecisionReply(NamedTuple):
    """The other participant's state: commit, abort or uncertain."""

    txn: str
    decision: str


# Three-phase commit


class PreCommit(NamedTuple):
    """Notifies every participant that all votes were yes."""

    txn: str


class PreAck(NamedTuple):
    """The participant acknowledges PreCommit."""

    txn: str


class StateRequest(NamedTuple):
    """Termination protocol: a node waiting for a decision requests the other nodes' states."""

    txn: str


class StateReply(NamedTuple):
    """A node's state: commit, abort, precommitted, waiting, or nothing (no record of the transaction). recovered: whether the node has
    crashed and restarted in the meantime."""

    txn: str
    state: str
    recovered: bool


# Paxos commit


class Phase2a(NamedTuple):
    """Proposes votes to the acceptors, one Paxos instance per participant. Ballot 0 belongs to the participant itself."""

    txn: str
    ballot: Ballot
    votes: tuple[tuple[str, str], ...]
    branches: tuple[tuple[str, int], ...]
    leader: str


class Phase2b(NamedTuple):
    """The acceptor has accepted these votes at this ballot."""

    txn: str
    ballot: Ballot
    votes: tuple[tuple[str, str], ...]


class Phase1a(NamedTuple):
    """A coordinator taking over the transaction starts a ballot for all its Paxos instances at once."""

    txn: str
    ballot: Ballot


class Phase1b(NamedTuple):
    """The acceptor promises to reject ballots below `ballot`. accepted: the (participant, ballot, vote) triples it has accepted."""

    txn: str
    ballot: Ballot
    accepted: tuple[tuple[str, Ballot, str], ...]


class Forget(NamedTuple):
    """All nodes know the decision, so the acceptors can discard the votes."""

    txn: str


CLIENT = (Begin, Work, Worked, Refused, Ping, Pong, Outcome)
"""Messages of the transaction, not of its commit: they are not counted as the papers count."""

TWO_PHASE = (Prepare, Vote, Commit, Abort, Ack, Inquiry, DecisionRequest, DecisionReply)
THREE_PHASE = (PreCommit, PreAck, StateRequest, StateReply)
PAXOS_COMMIT = (Phase1a, Phase1b, Phase2a, Phase2b, Forget)
COMMITTING = (*TWO_PHASE, *THREE_PHASE, *PAXOS_COMMIT)
MESSAGES = (*CLIENT, *COMMITTING)
