"""Narration templates for Paxos events."""

from simulator.engine.tracing.narration import ANY, Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    "client": (N_("{node} sends Prepare with ballot {ballot} in order to propose {wanted}."),),
    "propose": (N_("{node} receives a request to propose {value}."),),
    "retry": (N_("{node} has not learned a chosen value and retries with ballot {ballot}."),),
    "Prepare": (
        ({"promised": ANY}, N_("{node} promises {src} not to accept ballots below {ballot}.")),
        N_("{node} rejects the request from {src} because it has already promised a ballot higher than {ballot}."),
    ),
    "Promise": (
        ({"phase": "accepting"}, N_("The promise from {src} completes a quorum, so {node} proposes {value} in ballot {ballot}.")),
        ({"promises": ANY}, N_("{node} receives a promise from {src} for ballot {ballot}.")),
        N_("{node} no longer needs the promise from {src}."),
    ),
    "Accept": (
        ({"accepted": ANY}, N_("{node} accepts {value} in ballot {ballot}.")),
        N_("{node} rejects {value} from {src} because it has already promised a higher ballot."),
    ),
    "Accepted": (
        ({"learned": ANY}, N_("{node} learns that {value} is chosen: the vote from {src} completes a quorum.")),
        N_("{node} learns that {src} has accepted {value} in ballot {ballot}."),
    ),
    "Preempted": (N_("{node} abandons ballot {ballot} because {src} has promised ballot {promised}."),),
    "ask": (N_("{node} has not learned the chosen value and polls for it."),),
    "Ask": (N_("{src} queries {node} for its accepted proposal."),),
    "Urge": (N_("To learn the chosen value, {src} requests a new proposal from {node}."),),
    "Chosen": (N_("{node} learns from {src} that {value} is chosen."),),
}
