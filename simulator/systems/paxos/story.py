"""What happens in Paxos, in sentences."""

from simulator.engine.narration import ANY, Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    "client": (N_("{node} wants to propose {wanted}, and asks for promises under number {ballot}."),),
    "propose": (N_("{node} is asked to propose {value}."),),
    "retry": (N_("{node} does not know yet whether a value was chosen, and tries again under number {ballot}."),),
    "Prepare": (({"promised": ANY}, N_("{node} promises {src} to accept nothing below number {ballot}.")),
                N_("{node} has already promised a number above {ballot}, and refuses {src}.")),
    "Promise": (({"phase": "accepting"},
                 N_("{node} has the promises of a quorum, {src} the last, and proposes {value} under number {ballot}.")),
                ({"promises": ANY}, N_("{node} has the promise of {src} for number {ballot}.")),
                N_("{node} no longer needs the promise of {src}.")),
    "Accept": (({"accepted": ANY}, N_("{node} accepts {value} under number {ballot}.")),
               N_("{node} has promised a higher number, and does not accept {value} from {src}.")),
    "Accepted": (({"learned": ANY}, N_("{node} learns that {value} is chosen: {src} makes the quorum.")),
                 N_("{node} hears that {src} has accepted {value} under number {ballot}.")),
    "Preempted": (N_("{node} gives up number {ballot}: {src} has promised {promised}."),),
    "ask": (N_("{node} does not know what was chosen, and asks."),),
    "Ask": (N_("{src} asks {node} what it has accepted."),),
    "Urge": (N_("{src} asks {node} for a proposal, to learn what was chosen."),),
    "Chosen": (N_("{node} hears from {src} that {value} is chosen."),),
}
