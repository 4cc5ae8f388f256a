"""Atomic commit: all participants of a transaction commit, or all abort, although nodes crash and messages are lost.

J. Gray, "Notes on data base operating systems", 1978; C. Mohan, B. Lindsay, R. Obermarck, "Transaction management
in the R* distributed database management system", ACM TODS 11(4), 1986; D. Skeen, "Nonblocking commit protocols",
1981; J. Gray, L. Lamport, "Consensus on transaction commit", ACM TODS 31(1), 2006.

Read worker.py and coordinator.py, participant.py first: two-phase commit. three_phase.py and paxos_commit.py change
what they must. What is in doubt holds its locks, and what waits for them waits: that is what blocking means.
"""

from simulator.engine.action import ActionSpec, Param
from simulator.engine.clock import S
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.systems.two_phase_commit.client import Client
from simulator.systems.two_phase_commit.comparison import CLIENT_MEASURES
from simulator.systems.two_phase_commit.config import R_STAR, TWINS, Config
from simulator.systems.two_phase_commit.coordinator import Coordinator
from simulator.systems.two_phase_commit.costs import costs
from simulator.systems.two_phase_commit.findings import FINDINGS
from simulator.systems.two_phase_commit.measures import GAUGES, MEASURES, metrics
from simulator.systems.two_phase_commit.messages import MESSAGES
from simulator.systems.two_phase_commit.participant import Participant
from simulator.systems.two_phase_commit.paxos_commit import Acceptor, Leader, ResourceManager
from simulator.systems.two_phase_commit.properties import PROPERTIES
from simulator.systems.two_phase_commit.story import STORY
from simulator.systems.two_phase_commit.three_phase import StagedCoordinator, StagedParticipant

ROLES = {"two_phase": (Coordinator, Participant), "three_phase": (StagedCoordinator, StagedParticipant), "paxos_commit": (Leader, ResourceManager)}

_UP = N_("{target} is {state} and cannot take this action.")
_TXN = Param("txn", N_("Transaction (empty: the oldest in doubt)"), "", pattern=r"[a-z]?[0-9.]{0,20}")

ACTIONS = (
    ActionSpec("heuristic_commit", N_("Force-commit an in-doubt transaction"), "participant", ("up",), _UP, (_TXN,),
               done=N_("the operator force-committed {txn} on {target}")),
    ActionSpec("heuristic_abort", N_("Force-abort an in-doubt transaction"), "participant", ("up",), _UP, (_TXN,),
               done=N_("the operator force-aborted {txn} on {target}")),
    ActionSpec("veto", N_("Vote no on the next transaction"), "participant", ("up",), _UP, done=N_("{target} will vote no next time")),
)

POINTS = {
    "before_prepare": N_("coordinator: before sending Prepare"),
    "all_voted_yes": N_("coordinator: after all yes votes, before logging the decision"),
    "decision_logged": N_("coordinator: after logging the decision, before sending it"),
    "some_told": N_("coordinator: after notifying only the first participant"),
    "vote_logged": N_("participant: after logging its yes vote, before sending it"),
    "decision_heard": N_("participant: after receiving the decision, before logging it"),
}


def estimate(config: Config, duration_ns: int, inputs: dict) -> float:
    """Events of a Run in which nothing waits."""
    clients = config.clients
    if clients.law == "open":
        count = clients.rate_per_s * duration_ns / S
    else:
        count = clients.clients * duration_ns / S * 1000 / (clients.think_ms + 10)
    if config.transactions is not None:
        count = min(count, config.transactions * (clients.clients if clients.law == "closed" else 1))
    return count * (2 + 10 * min(config.participants, config.participants_per_transaction))


@actors(
    title=N_("Two-phase commit"),
    summary=N_("With 2PC, a distributed transaction commits on all nodes or on none. A participant that has voted yes holds its locks "
               "until it learns the decision."),
    config=Config,
    actions=ACTIONS,
    estimate=estimate,
    costs=costs,
    roles={"client": N_("Client"), "coordinator": N_("Coordinator"), "participant": N_("Participant"), "acceptor": N_("Acceptor")},
    sources=(
        "J. Gray, Notes on data base operating systems, 1978",
        R_STAR,
        "D. Skeen, Nonblocking commit protocols, ACM SIGMOD, 1981",
        "P. Bernstein, V. Hadzilacos, N. Goodman, Concurrency Control and Recovery in Database Systems, 1987, chapter 7",
        "J. Gray, L. Lamport, Consensus on transaction commit, ACM TODS 31(1), 2006",
        "X/Open, Distributed transaction processing: the XA specification, 1991",
    ),
    modelled=(
        N_("Two-phase commit with presumed nothing, presumed abort and presumed commit, and the read-only optimisation."),
        N_("Logs with forced and lazy writes, checkpoints where the protocol allows them, and recovery from the log."),
        N_("Strict two-phase locking with FIFO queues; deadlocks are prevented by lock ordering or broken by a timeout."),
        N_("In-doubt transactions: inquiries, cooperative termination and heuristic decisions by an operator."),
        N_("Four crash points for coordinators, triggered by an action or at random, and two for participants."),
        N_("Three-phase commit with its termination protocol, and Paxos Commit with 2F + 1 acceptors, on the same transactions."),
    ),
    left_out=(
        N_("The data itself: only locks and transaction outcomes are modelled."),
        N_("Hierarchical commit: here every participant reports directly to the coordinator."),
        N_("A coordinator that also acts as a participant, which would save some messages and one log write."),
        N_("Deadlock detection: here deadlocks are either prevented or inferred from a timeout."),
        N_("The read-only optimisation in three-phase commit and Paxos Commit: here every participant receives the decision."),
        N_("Garbage collection in Paxos Commit: acceptors keep the votes of a transaction that another coordinator took over."),
        N_("Client retries: here an aborted transaction is not retried."),
    ),
    messages=MESSAGES,
    story=STORY,
    timers=("next", "patience", "work", "again", "vote", "resend", "idle", "lock", "doubt", "precommit", "ask", "gather", "lead"),
    properties=PROPERTIES,
    twins=TWINS,
    times=("pending", "in_doubt", "number", "branch", "branches", "among"),  # a branch is named after the moment it began
    hue=("ballot",),
    status=(),
    committed=(),
    cards={"client": ("submitted", "pending"), "coordinator": ("open", "told", "log"), "participant": ("in_doubt", "locks", "log"),
           "acceptor": ("promised", "accepted")},
    points=POINTS,
    findings=FINDINGS,
    gauges=GAUGES,
    metrics=metrics,
    client_measures=CLIENT_MEASURES,
    measures=MEASURES,
    refuses={"restart_wiped": N_("Atomic commit requires a durable log: a node that loses its disk cannot honour its votes and counts "
                                 "as a new node.")},
    check_nodes=False, plain_values=True,
)
def cast(config: Config) -> dict:
    """The nodes, in order: clients, coordinators, participants, and acceptors where the protocol has any."""
    coordinator, participant = ROLES[config.protocol.name]
    clients = config.clients.clients if config.clients.law == "closed" else 1
    acceptors = 2 * config.protocol.faults + 1 if config.protocol.name == "paxos_commit" else 0
    counts = ((Client, clients), (coordinator, config.coordinators), (participant, config.participants), (Acceptor, acceptors))
    return {f"{role.role}-{n}": role for role, count in counts for n in range(count)}
