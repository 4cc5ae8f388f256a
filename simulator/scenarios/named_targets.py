"""Checks the targets of actions in a system whose nodes are not called <role>-<n>."""

from collections.abc import Collection, Mapping

from simulator.engine.action import ActionSpec
from simulator.engine.system import System
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

MAX_LISTED = 8


def check_named_targets(system: System, options: object, spec: ActionSpec, target: str, params: Mapping[str, object], field: str) -> None:
    """Raise Mistake unless the node, link or groups of an action exist. `field` names the action."""
    assert system.actors.cast is not None
    roles = {name: str(kind.role) for name, kind in system.actors.cast(options).items()}
    if spec.role == "link":
        _check_link(target, roles, f"{field}.target")
    elif spec.role not in ("", "message"):
        suitable = [name for name, role in roles.items() if spec.suits(role)]
        _check_node(target, suitable, f"{field}.target")
    groups = params.get("groups")
    if isinstance(groups, str):
        _check_groups(groups, roles, f"{field}.params.groups")


def _check_link(link: str, nodes: Collection[str], field: str) -> None:
    ends = link.split("->")
    if len(ends) != 2 or not _are_distinct_nodes(ends, nodes):
        sentence = N_("{field} must be a link between two different nodes that exist at that time, such as {first}->{last}.")
        raise _refusal_with_example(sentence, nodes, field)


def _check_node(node: str, suitable: list[str], field: str) -> None:
    if node in suitable:
        return
    listed = suitable
    if len(listed) > MAX_LISTED:
        listed = [*suitable[: MAX_LISTED - 2], "…", suitable[-1]]
    sentence = N_("{field} must be a node that exists at that time: {nodes}.")
    raise Mistake(field, Phrase(sentence, field=field, nodes=", ".join(listed)))


def _check_groups(text: str, nodes: Collection[str], field: str) -> None:
    groups = [group.split(",") for group in text.split("|")]
    if not all(_are_distinct_nodes(group, nodes) for group in groups):
        sentence = N_("{field} must be groups of nodes that exist at that time, with no node repeated in a group, such as {first}|{last}.")
        raise _refusal_with_example(sentence, nodes, field)


def _are_distinct_nodes(names: list[str], nodes: Collection[str]) -> bool:
    return len(set(names)) == len(names) and all(name in nodes for name in names)


def _refusal_with_example(sentence: str, nodes: Collection[str], field: str) -> Mistake:
    names = list(nodes)
    return Mistake(field, Phrase(sentence, field=field, first=names[0], last=names[-1]))
