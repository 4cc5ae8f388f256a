"""What happens in multi-Paxos, in sentences."""

from simulator.engine.narration import ANY, Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    "think": (({"f": "write"}, N_("{node} wants to write {key} = {value}.")), N_("{node} wants to read {key}.")),
    "answer": (N_("{node} has got no answer, and asks again."),),
    "election": (N_("{node} has heard from no leader, and wants to lead with number {ballot}."),),
    "heartbeat": (N_("{node} tells all that it leads."),),
    "Request": (({"proposals": ANY, "f": "write"}, N_("{node} proposes {key} = {value} from {src} for slot {entry}.")),
                ({"proposals": ANY}, N_("{node} proposes the read of {src} for slot {entry}.")),
                ({"f": "write"}, N_("{src} asks {node} to write {key} = {value}.")),
                N_("{src} asks {node} for {key}.")),
    "Response": (({"result": ANY}, N_("{node} hears from {src}: {result}.")), N_("{node} hears from {src} that it is done.")),
    "Redirect": (N_("{src} does not lead, so {node} asks another one."),),
    "Prepare": (({"promised": ANY}, N_("{node} promises {src} to accept nothing below number {ballot}.")),
                N_("{node} has already promised a number above {ballot}, and refuses {src}.")),
    "Promise": (({"phase": "leading"}, N_("{node} leads with the promise of {src}.")),
                N_("{node} has the promise of {src} for number {ballot}.")),
    "Accept": (({"accepted": ANY, "f": "write"}, N_("{node} accepts {key} = {value} from {src} for slot {slot}.")),
               ({"accepted": ANY}, N_("{node} accepts what {src} proposes for slot {slot}.")),
               N_("{node} hears what {src} proposes for slot {slot}.")),
    "Accepted": (({"log": ANY}, N_("{node} learns that slot {slot} is decided: {src} makes the quorum.")),
                 N_("{src} has accepted what {node} proposes for slot {slot}.")),
    "Preempted": (N_("{node} gives up number {ballot}: {src} has promised {promised}."),),
    "Decided": (({"applied": ANY}, N_("{node} learns from {src} what slot {slot} holds, and executes up to slot {applied}.")),
                N_("{node} learns from {src} what slot {slot} holds.")),
    "Heartbeat": (N_("{node} hears that {src} leads."),),
    "Ask": (N_("{src} asks {node} for the slots after {applied}."),),
    "State": (N_("{node} takes a copy of the state of {src}, up to slot {applied}."),),
    "request": (({"f": "write"}, N_("{node} wants to write {key} = {value}.")), N_("{node} wants to read {key}.")),
}
