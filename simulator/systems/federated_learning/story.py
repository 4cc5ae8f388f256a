"""What happens in federated learning, in sentences."""

from simulator.engine.narration import ANY, STARTS, Line
from simulator.engine.words import N_

_DROPS_OUT: Line = ({"doing": "dropped"}, N_("{node} drops out of round {round}."))
_TOO_LATE: Line = ({"stale": ANY}, N_("The answer of {src} to round {round} comes too late, and is dropped."))
_TOO_FEW: Line = ({"repeats": ANY}, N_("{node} has waited long enough, and too few clients are left: the round is given up."))

STORY: dict[str, tuple[Line, ...]] = {
    STARTS: (({"repeats": ANY}, N_("{node} starts again, and repeats the round that it lost.")),
             ({"picked": ANY}, N_("{node} starts, and sends its model to the clients that it picks."))),
    # A round
    "Train": (_DROPS_OUT, ({"doing": "training"}, N_("{node} gets the model, and trains for round {round}.")),
              ({"doing": "keys"}, N_("{node} gets the model, and draws keys for round {round}.")),
              N_("{node} is asked to train for round {round}.")),
    "Update": (_TOO_LATE, ({"curve": ANY}, N_("The answer of {src} is the last one: {node} makes a new model.")),
               N_("{node} gets the answer of {src} to round {round}, from {examples} examples.")),
    # Secure aggregation
    "PublicKeys": (N_("{node} gets the public keys of {src}."),),
    "KeyList": (N_("{node} learns the keys of the others, among whom it shares its secrets."),),
    "Shares": (N_("{node} gets shares from {src}, which it cannot read."),),
    "SharesOfOthers": (_DROPS_OUT, N_("{node} gets shares of the others' secrets for round {round}.")),
    "MaskedUpdate": (_TOO_LATE, N_("{node} gets the masked update of {src} for round {round}.")),
    "Survivors": (N_("{node} hears whose updates have come."),),
    "Reveal": (({"curve": ANY}, N_("With the shares of {src}, {node} takes the masks off the sum and makes a new model.")),
               N_("{src} reveals one share for each client.")),
    # Timers
    "trained": (({"lied_from": ANY}, N_("{node} has trained, and makes up its first lie.")), N_("{node} has trained.")),
    "sent": (N_("{node} has sent its answer."),),
    "deadline": (_TOO_FEW, ({"curve": ANY}, N_("The deadline has come: {node} makes a new model of the answers that it has.")),
                 N_("The deadline has come: {node} goes on without the others.")),
    "rest": (N_("{node} begins a round."),),
    # Actions
    "attack": (({"how": "none"}, N_("{target} is honest from now on.")), N_("{target} lies from now on.")),
    "pace": (N_("{target} now needs {factor} times as long."),),
    "train": (N_("{target} is to train for more rounds."),),
}
