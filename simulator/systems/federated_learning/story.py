"""Narration of federated learning's events."""

from simulator.engine.tracing.narration import ANY, STARTS, Line
from simulator.engine.words import N_

_DROPS_OUT: Line = ({"doing": "dropped"}, N_("{node} drops out of round {round}."))
_TOO_LATE: Line = ({"stale": ANY}, N_("The update from {src} for round {round} arrives too late and is dropped."))
_TOO_FEW: Line = ({"repeats": ANY}, N_("{node} reaches the deadline with too few clients and aborts the round."))

STORY: dict[str, tuple[Line, ...]] = {
    STARTS: (
        ({"repeats": ANY}, N_("{node} restarts and repeats the interrupted round.")),
        ({"picked": ANY}, N_("{node} starts and sends the model to the selected clients.")),
    ),
    # Training
    "Train": (
        _DROPS_OUT,
        ({"doing": "training"}, N_("{node} receives the model and starts training for round {round}.")),
        ({"doing": "keys"}, N_("{node} receives the model and generates keys for round {round}.")),
        N_("{node} receives a training request for round {round}."),
    ),
    "Update": (
        _TOO_LATE,
        ({"curve": ANY}, N_("{node} receives the round's last update from {src} and computes the new model.")),
        N_("{node} receives the update from {src} for round {round} (examples: {examples})."),
    ),
    # Secure aggregation
    "PublicKeys": (N_("{node} receives the public keys of {src}."),),
    "KeyList": (N_("{node} receives the other clients' public keys and sends them shares of its secrets."),),
    "Shares": (N_("{node} receives encrypted shares from {src}, which it cannot read."),),
    "SharesOfOthers": (_DROPS_OUT, N_("{node} receives shares of the other clients' secrets for round {round}.")),
    "MaskedUpdate": (_TOO_LATE, N_("{node} receives the masked update from {src} for round {round}.")),
    "Survivors": (N_("{node} receives the list of surviving clients."),),
    "Reveal": (
        ({"curve": ANY}, N_("With the shares from {src}, {node} unmasks the sum and computes the new model.")),
        N_("{src} reveals one secret share per client so that the sum can be unmasked."),
    ),
    # Timers
    "trained": (
        ({"lied_from": ANY}, N_("{node} finishes training and produces its first poisoned update.")),
        N_("{node} finishes training."),
    ),
    "sent": (N_("{node} has sent its update."),),
    "deadline": (
        _TOO_FEW,
        ({"curve": ANY}, N_("The deadline expires: {node} computes the new model from the updates it has.")),
        N_("The deadline expires: {node} continues without the missing clients."),
    ),
    "rest": (N_("{node} starts a round."),),
    # Actions
    "attack": (({"how": "none"}, N_("{target} now sends honest updates.")), N_("{target} starts sending poisoned updates.")),
    "pace": (N_("The slowdown factor of {target} is now {factor}."),),
    "train": (N_("{target} schedules more training rounds."),),
}
