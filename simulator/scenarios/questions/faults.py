"""The faults of a scenario that have not been repaired by its end."""

from collections.abc import Iterable
from dataclasses import replace

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.questions.wording import number

NETWORK = ("isolate", "cut", "mend", "delay_link", "lose", "partition")
LOADS = ("rate", "attack")
LASTING = ("crash", "pause", "slower", "zone_fails", *LOADS, *NETWORK)
"""Other actions either repair one of these or, like a cache flush, have only a temporary effect."""

REPAIRS = {"restart": ("crash",), "restart_wiped": ("crash",), "resume": ("pause",), "crash": ("pause",), "slower": ("slower",),
           "mend": ("cut", "delay_link", "lose"), "rate": ("rate",), "attack": ("attack",)}
"""The kinds of action that an action on the same target ends or replaces."""

TEXTS = {"crash": N_("{target} is down"), "pause": N_("{target} is paused"), "slower": N_("{target} is {factor}× slower"),
         "zone_fails": N_("zone {zone} is down"), "isolate": N_("{target} is isolated"), "partition": N_("a network partition"),
         "cut": N_("link {target} is down"), "delay_link": N_("link {target} is delayed"), "lose": N_("link {target} drops messages")}


def in_force(actions: Iterable[Action]) -> list[Action]:
    """Actions at time 0 that lead to the state in which `actions` leave the system."""
    kept: list[Action] = []
    for action in sorted(actions, key=lambda action: action.at_ns):
        remaining = [earlier for earlier in kept if not _ends(action, earlier)]
        if _lasts(action, remaining, ended_another=len(remaining) < len(kept)):
            remaining.append(replace(action, at_ns=0))
        kept = remaining
    return kept


def _ends(action: Action, earlier: Action) -> bool:
    if action.kind == "heal":
        return earlier.kind in NETWORK
    if action.kind == "zone_returns":
        return earlier.kind == "zone_fails" and earlier.params == action.params
    return earlier.kind in REPAIRS.get(action.kind, ()) and earlier.target == action.target


def _lasts(action: Action, earlier: list[Action], ended_another: bool) -> bool:
    """A repair is kept if it undoes only a part of a wider fault: one instance of a zone, or one link of a partition."""
    kinds = {fault.kind for fault in earlier}
    if action.kind in ("restart", "restart_wiped"):
        return "zone_fails" in kinds and not ended_another
    if action.kind == "mend":
        return bool({"isolate", "partition"} & kinds) and not ended_another
    return action.kind in LASTING and action.params.get("factor") != 1


def describe(faults: Iterable[Action]) -> list[Phrase]:
    """A phrase for each fault."""
    return [Phrase(TEXTS[fault.kind], target=fault.target, zone=fault.params.get("zone", 0), factor=number(fault.params.get("factor", 1)))
            for fault in faults if fault.kind in TEXTS]
