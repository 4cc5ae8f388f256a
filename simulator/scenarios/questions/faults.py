"""The faults of a scenario that have not been repaired by its end."""

from collections.abc import Iterable
from dataclasses import replace

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.questions.wording import number

RESTARTS = ("restart", "restart_wiped")
ON_INSTANCES = ("crash", "pause", "slower", "isolate", *RESTARTS)
NETWORK = ("isolate", "cut", "mend", "delay_link", "lose", "partition")
LOADS = ("rate", "attack")
LASTING = ("crash", "pause", "slower", "deploy", "zone_fails", *LOADS, "isolate", "cut", "delay_link", "lose", "partition")
"""Other actions either repair one of these or, like a cache flush, have only a temporary effect."""

REPAIRS = {
    "restart": ("crash",),
    "restart_wiped": ("crash",),
    "resume": ("pause",),
    "crash": ("pause",),
    "slower": ("slower",),
    "mend": ("cut", "delay_link", "lose"),
    "rate": ("rate",),
    "attack": ("attack",),
}
"""The kinds of action that an action on the same target ends or replaces."""

TEXTS = {
    "crash": N_("{target} is down"),
    "pause": N_("{target} is paused"),
    "slower": N_("{target} is {factor}× slower"),
    "zone_fails": N_("zone {zone} is down"),
    "isolate": N_("{target} is isolated"),
    "partition": N_("a network partition"),
    "cut": N_("link {target} is down"),
    "delay_link": N_("link {target} is delayed"),
    "lose": N_("link {target} drops messages"),
    "deploy": N_("the new version of {name} is {factor}× slower"),
}


def in_force(actions: Iterable[Action]) -> list[Action]:
    """Actions at time 0 that lead to the state in which `actions` leave the system."""
    kept: list[Action] = []
    for action in sorted(actions, key=lambda action: action.at_ns):
        kept = [earlier for earlier in kept if not _ends(action, earlier)]
        if _repairs_a_part(action, kept) or (action.kind in LASTING and action.params.get("factor") != 1):
            kept.append(action)
    return [replace(action, at_ns=0) for action in kept]


def component_of(action: Action) -> str:
    """The name of the component whose instance is the action's target."""
    return action.target.rpartition("-")[0]


def _ends(action: Action, earlier: Action) -> bool:
    if action.kind == "heal":
        return earlier.kind in NETWORK
    if action.kind == "deploy":
        return earlier.kind == "deploy" and component_of(earlier) == component_of(action)
    if action.kind == "zone_returns":
        return (earlier.kind == "zone_fails" and earlier.params == action.params) or earlier.kind in RESTARTS
    return earlier.kind in REPAIRS.get(action.kind, ()) and earlier.target == action.target


def _repairs_a_part(action: Action, earlier: list[Action]) -> bool:
    """Whether it may undo only a part of a wider fault: one instance of a zone, or one link of a partition."""
    kinds = {fault.kind for fault in earlier}
    return (action.kind in RESTARTS and "zone_fails" in kinds) or (action.kind == "mend" and bool({"isolate", "partition"} & kinds))


def describe(faults: Iterable[Action]) -> list[Phrase]:
    """A phrase for each fault."""
    return [
        Phrase(
            TEXTS[fault.kind],
            target=fault.target,
            name=component_of(fault),
            zone=fault.params.get("zone", 0),
            factor=number(fault.params.get("factor", 1)),
        )
        for fault in faults
        if fault.kind in TEXTS
    ]
