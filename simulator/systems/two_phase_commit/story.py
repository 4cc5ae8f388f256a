"""Narration templates for atomic commit events."""

from simulator.engine.tracing.narration import ANY, STARTS, STORED, Line
from simulator.engine.words import N_

AGAIN = N_("{node} resends a message.")

STORY: dict[str, tuple[Line, ...]] = {
    STARTS: (({"in_doubt": ANY}, N_("{node} recovers its yes vote on {entry} from its log and is in doubt again.")), N_("{node} starts.")),
    "restart": (({"in_doubt": ANY}, N_("{node} restarts and recovers its prepared transactions from its log.")), N_("{node} restarts.")),
    STORED: (
        ({"in_doubt": ANY}, N_("{node} has logged its yes vote on {entry} and is now in doubt.")),
        ({"told": ANY, "decision": "commit"}, N_("{node} has logged the commit and now announces it.")),
        ({"told": ANY}, N_("{node} has logged the abort and now announces it.")),
        N_("{node} completes a disk write."),
    ),
    "next": (N_("{node} submits a transaction."),),
    "patience": (N_("{node} times out waiting for the outcome."),),
    "work": (N_("{node} aborts a transaction: execution timed out."),),
    "again": (AGAIN,),
    "resend": (AGAIN,),
    "vote": (N_("{node} times out waiting for votes."),),
    "idle": (
        ({"decided": ANY}, N_("{node} received no Prepare for {entry} and aborts it.")),
        N_("{node} has received no Prepare yet and checks with the coordinator."),
    ),
    "lock": (N_("{node} times out waiting for a lock and aborts the transaction."),),
    "doubt": (
        ({"decided": ANY}, N_("{node} is in doubt about {entry} and decides unilaterally: {decision}.")),
        N_("{node} is in doubt and requests the decision."),
    ),
    "precommit": (N_("{node} times out and commits."),),
    "ask": (N_("{node} requests the state of all other nodes."),),
    "gather": (N_("{node} evaluates the other nodes' responses."),),
    "lead": (N_("{node} takes over as the transaction's coordinator."),),
    "Begin": (N_("{node} starts transaction {entry} for {src}."),),
    "Work": (({"locks": ANY}, N_("{node} acquires the locks for {txn}.")), N_("{txn} requests locks on {node}.")),
    "Worked": (
        ({"state": "voting"}, N_("All participants in {txn} hold their locks, so {node} sends Prepare.")),
        N_("{src} holds its locks for {txn}."),
    ),
    "Refused": (N_("{src} has aborted {txn}, so {node} aborts it too."),),
    "Ping": (N_("{src} checks with {node} whether {txn} is still active."),),
    "Pong": (({"known": True}, N_("{node} learns that {txn} is still active.")), N_("{node} learns that {txn} is no longer active.")),
    "Outcome": (
        ({"committed": True}, N_("{node} learns that its transaction committed.")),
        N_("{node} learns that its transaction aborted."),
    ),
    "Prepare": (
        ({"kind": "prepared"}, N_("{node} logs its yes vote on {txn}.")),
        ({"decided": ANY, "decision": "abort"}, N_("{node} votes no on {txn}.")),
        N_("{node} receives Prepare for {txn} from {src}."),
    ),
    "Vote": (
        ({"kind": "commit"}, N_("{src} votes {vote} on {txn}, and {node} decides to commit.")),
        ({"kind": "abort"}, N_("{src} votes {vote} on {txn}, and {node} decides to abort.")),
        N_("{src} votes {vote} on {txn}."),
    ),
    "Commit": (
        ({"decided": ANY}, N_("{node} receives the commit decision for {txn} from {src} and commits.")),
        N_("{node} receives a duplicate commit decision for {txn} from {src}."),
    ),
    "Abort": (
        ({"decided": ANY}, N_("{node} receives the abort decision for {txn} from {src} and aborts.")),
        N_("{node} receives the abort decision for {txn} from {src}."),
    ),
    "Ack": (N_("{src} acknowledges the decision on {txn}."),),
    "Inquiry": (N_("{src} is in doubt about {txn} and queries {node}."),),
    "DecisionRequest": (N_("{src} is in doubt about {txn} and queries {node}."),),
    "DecisionReply": (
        ({"decision": "uncertain"}, N_("{src} does not know the outcome of {txn} either.")),
        N_("{node} learns the outcome of {txn} from {src}: {decision}."),
    ),
    "PreCommit": (N_("{node} receives PreCommit for {txn}: all votes were yes."),),
    "PreAck": (N_("{src} acknowledges PreCommit for {txn}."),),
    "StateRequest": (N_("{src} requests {node}'s state for {txn}."),),
    "StateReply": (N_("{src} reports its state for {txn} to {node}: {state}."),),
    "Phase1a": (N_("{src} takes over {txn} and requests a promise from {node}."),),
    "Phase1b": (N_("{node} receives a promise from {src} for {txn}."),),
    "Phase2a": (N_("{node} accepts a vote on {txn} from {src}."),),
    "Phase2b": (N_("{node} learns which votes {src} has accepted for {txn}."),),
    "Forget": (N_("{node} can discard its state for {txn}."),),
    "veto": (N_("{node} will vote no."),),
    "heuristic_commit": (N_("The operator force-commits an in-doubt transaction on {node}."),),
    "heuristic_abort": (N_("The operator force-aborts an in-doubt transaction on {node}."),),
}
