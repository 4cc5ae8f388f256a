"""Narration templates for Multi-Paxos events."""

from simulator.engine.tracing.narration import ANY, Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    "think": (({"f": "write"}, N_("{node} starts a write: {key} = {value}.")), N_("{node} starts a read of {key}.")),
    "answer": (N_("{node} gets no response and retries."),),
    "election": (N_("{node} times out waiting for a leader and starts an election with ballot {ballot}."),),
    "heartbeat": (N_("{node}, the leader, sends heartbeats."),),
    "Request": (
        ({"proposals": ANY, "f": "write"}, N_("{node} proposes {key} = {value} from {src} for slot {entry}.")),
        ({"proposals": ANY}, N_("{node} proposes a read from {src} for slot {entry}.")),
        ({"f": "write"}, N_("{node} receives a write request from {src}: {key} = {value}.")),
        N_("{node} receives a read request for {key} from {src}."),
    ),
    "Response": (
        ({"result": ANY}, N_("{node} receives the result from {src}: {result}.")),
        N_("{node} receives a success response from {src}."),
    ),
    "Redirect": (N_("{src} is not the leader, so {node} retries on another server."),),
    "Prepare": (
        ({"promised": ANY}, N_("{node} promises {src} not to accept ballots below {ballot}.")),
        N_("{node} rejects the request from {src} because it has already promised a ballot higher than {ballot}."),
    ),
    "Promise": (
        ({"phase": "leading"}, N_("{node} becomes leader: the promise from {src} completes a quorum.")),
        N_("{node} receives a promise from {src} for ballot {ballot}."),
    ),
    "Accept": (
        ({"accepted": ANY, "f": "write"}, N_("{node} accepts {key} = {value} from {src} for slot {slot}.")),
        ({"accepted": ANY}, N_("{node} accepts the proposal from {src} for slot {slot}.")),
        N_("{node} receives a proposal from {src} for slot {slot}."),
    ),
    "Accepted": (
        ({"log": ANY}, N_("{node} learns that slot {slot} is decided: the vote from {src} completes a quorum.")),
        N_("{src} has accepted {node}'s proposal for slot {slot}."),
    ),
    "Preempted": (N_("{node} abandons ballot {ballot} because {src} has promised ballot {promised}."),),
    "Decided": (
        ({"applied": ANY}, N_("{node} learns the decision for slot {slot} from {src} and executes up to slot {applied}.")),
        N_("{node} learns the decision for slot {slot} from {src}."),
    ),
    "Heartbeat": (N_("{node} receives a heartbeat from the leader, {src}."),),
    "Ask": (N_("{src} sends {node} a catch-up request for the slots after slot {applied}."),),
    "State": (N_("{node} receives a snapshot from {src} up to slot {applied}."),),
    "request": (({"f": "write"}, N_("{node} starts a write: {key} = {value}.")), N_("{node} starts a read of {key}.")),
}
