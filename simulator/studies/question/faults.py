"""The faults of a scenario: those that have not been repaired by its end, and how to begin and repair one."""

from collections.abc import Iterable
from dataclasses import replace

from simulator.engine.action import Action
from simulator.scenarios.role_targets import covers

RESTARTS = ("restart", "restart_wiped")
ON_INSTANCES = ("crash", "pause", "slower", "isolate", *RESTARTS)
NETWORK = ("isolate", "cut", "mend", "delay_link", "lose", "partition")
LOADS = ("rate", "attack")
SCALINGS = {"scale_out": 1, "scale_in": -1}
IN_CONFIG = (*LOADS, "deploy", *SCALINGS)
"""A trial has these as changed options, not as actions."""
LASTING = ("crash", "pause", "slower", "errors", "zone_fails", *IN_CONFIG, "isolate", "cut", "delay_link", "lose", "partition")
"""Other actions either repair one of these or, like a cache flush, have only a temporary effect."""

REPAIRS = {
    "restart": ("crash",),
    "restart_wiped": ("crash",),
    "resume": ("pause",),
    "crash": ("pause",),
    "slower": ("slower",),
    "errors": ("errors",),
    "mend": ("cut", "delay_link", "lose"),
    "rate": ("rate",),
    "attack": ("attack",),
}
"""The kinds of action that an action on the same target ends or replaces."""

REPAIRED_BY = {
    "crash": "restart",
    "pause": "resume",
    "zone_fails": "zone_returns",
    **dict.fromkeys(("isolate", "partition"), "heal"),
    **dict.fromkeys(("cut", "delay_link", "lose"), "mend"),
    **{kind: kind for kind in ("slower", *LOADS)},
}
ALSO_REPAIRED = {"restart": ("zone_fails",), "zone_returns": ("crash", "pause"), "heal": NETWORK, "mend": NETWORK}
"""The kinds of other faults that a repair may end."""


def in_force(actions: Iterable[Action]) -> list[Action]:
    """Actions at time 0 that lead to the state in which `actions` leave the system."""
    kept: list[Action] = []
    for action in sorted(actions, key=lambda action: action.at_ns):
        kept = [earlier for earlier in kept if not _ends(action, earlier)]
        is_normal = action.params.get("factor") == 1 or (action.kind == "errors" and action.params.get("share") == 0)
        if _repairs_a_part(action, kept) or (action.kind in LASTING and not is_normal):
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
    return earlier.kind in REPAIRS.get(action.kind, ()) and covers(action.target, earlier.target)


def _repairs_a_part(action: Action, earlier: list[Action]) -> bool:
    """Whether it may undo only a part of a wider fault: one instance of a zone or of a component, or one link of a partition."""
    if any(fault.kind in REPAIRS.get(action.kind, ()) and covers(fault.target, action.target) for fault in earlier):
        return True
    kinds = {fault.kind for fault in earlier}
    return (action.kind in RESTARTS and "zone_fails" in kinds) or (action.kind == "mend" and bool({"isolate", "partition"} & kinds))


def is_disturbance(action: Action) -> bool:
    """Whether it harms the system, and can be repaired or passes by itself."""
    return action.kind == "flush" or (action.kind in REPAIRED_BY and action.params.get("factor", 2) > 1 and action.params.get("share") != 0)


def is_same(first: Action, second: Action) -> bool:
    """Whether both are the same fault at the same place, at whatever time and strength."""
    return (first.kind, first.target, first.params.get("zone")) == (second.kind, second.target, second.params.get("zone"))


def length_ns(fault: Action, actions: Iterable[Action]) -> int | None:
    """The time until one of `actions` ends the fault; None if none does."""
    return min((action.at_ns - fault.at_ns for action in actions if action.at_ns > fault.at_ns and _ends(action, fault)), default=None)


def episode(faults: list[Action], lasting: list[Action], from_ns: int, until_ns: int) -> list[Action]:
    """The actions that put `faults` in force for a time, and leave the `lasting` ones as they are."""
    usual = {action.target: action.params["factor"] for action in lasting if action.kind == "slower"}
    starts, repairs = [], []
    for fault in faults:
        normal = {"factor": usual.get(fault.target, 1.0)} if "factor" in fault.params else {}
        stronger = {name: min(1000.0, factor * fault.params[name]) for name, factor in normal.items()}
        starts.append(replace(fault, at_ns=from_ns, params={**fault.params, **stronger}))
        if kind := REPAIRED_BY.get(fault.kind):
            repairs.append(
                Action(until_ns, kind, "" if kind == "heal" else fault.target, fault.params if kind == "zone_returns" else normal)
            )

    def is_ended(fault: Action, repair: Action) -> bool:
        return fault.kind in ALSO_REPAIRED.get(repair.kind, ()) and (fault.target == repair.target or "" in (fault.target, repair.target))

    again = [replace(fault, at_ns=until_ns) for fault in lasting if any(is_ended(fault, repair) for repair in repairs)]
    return [*starts, *repairs, *again]
