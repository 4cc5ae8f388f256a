"""Checks the targets of actions in a system whose nodes are not called <role>-<n>."""

from collections.abc import Mapping

from simulator.engine.action import ActionSpec
from simulator.engine.system import System
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

MAX_LISTED = 8


def check_named_targets(system: System, options: object, spec: ActionSpec, target: str, params: Mapping[str, object], field: str) -> None:
    """Raise Mistake unless the node, link or groups of an action exist. `field` names the action."""
    assert system.cast is not None
    roles = {name: str(kind.role) for name, kind in system.cast(options).items()}
    first, last = next(iter(roles)), next(reversed(roles))
    if spec.role == "link":
        ends = target.split("->")
        if len(ends) != 2 or ends[0] == ends[1] or not all(end in roles for end in ends):
            sentence = N_("{field} must be a link between two different nodes that exist at that time, such as {first}->{last}.")
            raise Mistake(f"{field}.target", Phrase(sentence, field=f"{field}.target", first=first, last=last))
    elif spec.role not in ("", "message") and not (target in roles and spec.suits(roles[target])):
        names = [name for name, role in roles.items() if spec.suits(role)]
        listed = ", ".join(names if len(names) <= MAX_LISTED else [*names[: MAX_LISTED - 2], "…", names[-1]])
        sentence = N_("{field} must be a node that exists at that time: {nodes}.")
        raise Mistake(f"{field}.target", Phrase(sentence, field=f"{field}.target", nodes=listed))
    groups = [group.split(",") for group in text.split("|")] if isinstance(text := params.get("groups"), str) else []
    if any(len(set(group)) < len(group) or not all(name in roles for name in group) for group in groups):
        sentence = N_("{field} must be groups of nodes that exist at that time, with no node repeated in a group, such as {first}|{last}.")
        raise Mistake(f"{field}.params.groups", Phrase(sentence, field=f"{field}.params.groups", first=first, last=last))
