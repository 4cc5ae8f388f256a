"""What happens in an architecture, in sentences."""

from simulator.engine.narration import Line
from simulator.engine.words import N_

STORY: dict[str, tuple[Line, ...]] = {
    "Call": (({"attempt": 1}, N_("{src} asks {node} for {endpoint}.")),
             N_("{src} has got no good answer, and asks {node} for {endpoint} once more: attempt {attempt}.")),
    "Answer": (({"outcome": "ok"}, N_("{src} answers {node}.")),
               ({"outcome": "late"}, N_("{src} tells {node} that it is too late: nobody waits any more.")),
               ({"outcome": "rejected"}, N_("{src} turns {node} away: it is full.")),
               ({"outcome": "limited"}, N_("{src} turns {node} away: there are too many requests.")),
               ({"outcome": "refused"}, N_("{node} cannot reach {src}: it is down.")),
               ({"outcome": "crashed"}, N_("{node} loses its call, for {src} has crashed.")),
               N_("{src} tells {node} that it has failed.")),
    "slower": (N_("{target} now takes {factor} times as long."),),
    "flush": (N_("All caches are emptied."),),
    "hand_over": (N_("The leaders of the stores hand over to other instances."),),
    "attack": (N_("Attackers now send {factor} times as much as at first."),),
    "rate": (N_("Clients now send {factor} times as much as at first."),),
    "zone_fails": (N_("All of zone {zone} crashes."),),
    "zone_returns": (N_("Zone {zone} runs again."),),
}
