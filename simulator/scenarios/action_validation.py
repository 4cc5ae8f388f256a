"""Checks Actions, a Scenario's or a click's, before anything runs."""

import re
from collections import Counter
from collections.abc import Container, Iterable, Mapping

from simulator.engine.action import Action, ActionRefused, ActionSpec, check_params
from simulator.engine.clock import text_s
from simulator.engine.faults import joined
from simulator.engine.system import System
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.named_targets import check_named_targets
from simulator.scenarios.option_paths import suggesting, wrong_choice
from simulator.scenarios.spelling import similar

NODE = re.compile(r"(.+)-(0|[1-9]\d{0,8})", re.ASCII)
MESSAGE = re.compile(r"0|[1-9]\d{0,15}", re.ASCII)


def check_actions(facts: System, options, raw: Iterable[dict], duration_ns: int) -> list[Action]:
    """`raw` Actions as Actions with all params, in the order given; Mistake names "actions.3.target"."""
    raw = list(raw)
    additions = [item for item in raw if item["kind"].startswith("add_")]
    return [check_action(facts, options, item, duration_ns, additions, f"actions.{index}") for index, item in enumerate(raw)]


def same_cast(facts: System, options, others) -> bool:
    """Whether Actions that suit one Config suit another: the same nodes are there, under the same names."""
    def cast(one) -> tuple:
        return cast_counts(facts, one), facts.actors.renamed(one)

    return facts.kernel == "traffic" and cast(options) == cast(others)


def check_action(facts: System, options, raw: dict, duration_ns: int, others: Iterable[dict], field: str) -> Action:
    """One Action as an Action with all params.

    `others` are the Actions it stands among (as documents): what they add by then can be its target.
    """
    spec = _spec(facts, raw["kind"], field)
    raw = _renamed(facts, options, raw)
    if not 0 <= raw["at_ns"] < duration_ns:
        sentence = Phrase(N_("{field} must be within the run: at least 0 and less than {end_ns} ({end})."),
                          field=f"{field}.at_ns", end_ns=duration_ns, end=text_s(duration_ns))
        raise Mistake(f"{field}.at_ns", sentence)
    _check_target(facts, spec, options, raw, others, f"{field}.target")
    try:
        params = check_params(spec, raw.get("params", {}))
    except ActionRefused as refused:
        name, known = refused.field.removeprefix("params."), [param.name for param in spec.params]
        said = suggesting(Phrase(refused.template, **refused.values), [] if name in known else similar(name, known))
        raise Mistake(f"{field}.{refused.field}", Phrase("{field}: {said}", field=field, said=said)) from None
    if facts.actors.named_nodes:
        check_named_targets(facts, options, spec, raw.get("target", ""), params, field)
    else:
        _check_groups(facts, options, raw, params, others, f"{field}.params.groups")
    return Action(raw["at_ns"], spec.kind, raw.get("target", ""), params)


def _renamed(facts: System, options, raw: dict) -> dict:
    """`raw` with the names that nodes have today, where it uses those of an earlier version."""
    names = facts.actors.renamed(options)
    if not names:
        return raw
    old = re.compile(rf"\b({'|'.join(names)})-(?=\d)", re.ASCII)

    def today(value):
        return old.sub(lambda found: f"{names[found[1]]}-", value) if isinstance(value, str) else value

    params = raw.get("params", {})
    return {**raw, "target": today(raw.get("target", "")), "params": {name: today(value) for name, value in params.items()}}


def _spec(facts: System, kind: str, field: str) -> ActionSpec:
    kinds = {spec.kind: spec for spec in facts.actions}
    if kind in facts.actors.refuses:
        sentence = N_("{field}: {kind} is not supported here: {reason}")
        raise Mistake(f"{field}.kind", Phrase(sentence, field=f"{field}.kind", kind=kind, reason=Phrase(facts.actors.refuses[kind])))
    if kind not in kinds:
        raise Mistake(f"{field}.kind", wrong_choice(f"{field}.kind", kind, kinds))
    return kinds[kind]


def _check_target(facts: System, spec: ActionSpec, options, raw: dict, others, field: str) -> None:
    target = raw.get("target", "")
    if not spec.role:
        if target:
            raise Mistake(field, Phrase(N_("{field} must be empty: {kind} applies to the whole system."), field=field, kind=spec.kind))
    elif not target and spec.allows_no_target:
        return
    elif spec.role == "message":
        if not MESSAGE.fullmatch(target):
            raise Mistake(field, Phrase(N_("{field} must be a message number, such as 1041."), field=field))
    elif not facts.actors.named_nodes:
        counts = _counts(facts, options, raw, others)
        roles = counts if spec.kind in facts.actors.role_targets else {}
        if spec.role == "link":
            _check_link(counts, target, field, roles)
        elif target not in roles:
            suited = {role: count for role, count in counts.items() if spec.suits(role)}
            _check_node(suited or {spec.role: None}, target, field)


def _check_link(counts: Mapping[str, int | None], target: str, field: str, roles: Container[str]) -> None:
    """`roles`: those whose name may stand for all their nodes."""
    ends = target.split("->")
    if len(ends) != 2 or ends[0] == ends[1] or not all(end in roles or _known(counts, end) for end in ends):
        first, *_rest, last = _ends(counts)
        sentence = N_("{field} must be a link between two different nodes that exist at that time, such as {first}->{last}.")
        raise Mistake(field, Phrase(sentence, field=field, first=first, last=last))


def _check_node(counts: Mapping[str, int | None], target: str, field: str) -> None:
    if not _known(counts, target):
        ends = _ends(counts)
        ranges = ", ".join(f"{first} - {last}" if first != last else first for first, last in zip(ends[::2], ends[1::2], strict=True))
        if len(ends) == 2:
            sentence = N_("{field} must be a node that exists at that time: {first} to {last}.")
            raise Mistake(field, Phrase(sentence, field=field, first=ends[0], last=ends[1]))
        raise Mistake(field, Phrase(N_("{field} must be a node that exists at that time: {nodes}."), field=field, nodes=ranges))


def _check_groups(facts: System, options, raw: dict, params: dict, others, field: str) -> None:
    """Groups of nodes, as a partition takes them: "a,b|c,d,e". A node may be in several of them."""
    if facts.kernel != "actors" or not isinstance(params.get("groups"), str):
        return
    counts = _counts(facts, options, raw, others)
    groups = [[name.strip() for name in group.split(",")] for group in params["groups"].split("|")]
    strangers = [name for group in groups for name in group if not _known(counts, name)]
    if strangers and strangers[0].rpartition("-")[0] in counts:  # the form is right, so an example would not help
        sentence = N_("{field} must be groups of nodes that exist at that time, but there is no “{name}”.")
        raise Mistake(field, Phrase(sentence, field=field, name=strangers[0][:40]))
    if strangers or any(len(set(group)) < len(group) for group in groups):
        first, *_rest, last = _ends(counts)
        sentence = N_("{field} must be groups of nodes that exist at that time, with no node repeated in a group, such as {first}|{last}.")
        raise Mistake(field, Phrase(sentence, field=field, first=first, last=last))


def _known(counts: Mapping[str, int | None], name: str) -> bool:
    """Whether `name` is <role>-<n> with n below the role's count; a role whose count nobody knows takes any."""
    match = NODE.fullmatch(name)
    if None in counts.values():
        return True
    return bool(match) and int(match[2]) < counts.get(match[1], 0)


def _ends(counts: Mapping[str, int | None]) -> list[str]:
    """The first and the last node of every role that has any."""
    return [f"{role}-{n}" for role, count in counts.items() if count for n in (0, count - 1)]


def _counts(facts: System, options, raw: dict, others) -> dict[str, int | None]:
    """How many nodes of each role there are when `raw` is due; None where the system does not say."""
    counts = cast_counts(facts, options)
    for kind, added in Counter([other["kind"] for other in others if other["at_ns"] <= raw["at_ns"]]).items():
        if not kind.startswith("add_"):
            continue
        role = kind.removeprefix("add_")
        role = joined(facts, options, role).role if role in facts.actors.joins else role
        if counts.get(role) is not None:
            counts[role] += added
    return counts


def cast_counts(facts: System, options) -> dict[str, int | None]:
    """How many nodes of each role a Run begins with. Their ids are <role>-0, <role>-1, ...; add_<role> makes the next one.

    A system of the traffic kernel says so by what is called <role>s in its Config: a group with a count, or a list of them.
    """
    if facts.kernel == "actors":
        latest = facts.cache.get("cast_counts")  # a thousand Actions ask about the same Config
        if latest is None or latest[0] is not options:
            latest = facts.cache["cast_counts"] = options, _counted(facts, options)
        return dict(latest[1])
    groups = {role: getattr(options, f"{role}s", None) for role in facts.roles}
    return {role: sum(group.count for group in (rows if isinstance(rows, list) else [rows])) if rows else None
            for role, rows in groups.items()}


def _counted(facts: System, options) -> dict[str, int]:
    """Nodes that are too many to run are not listed: any number up to their total passes."""
    roles = [*facts.roles, *(joined(facts, options, role).role for role in facts.actors.joins)]
    if facts.admission.too_many_nodes(options):
        return dict.fromkeys(roles, facts.admission.node_count(options))
    return dict.fromkeys(roles, 0) | Counter(kind.role for kind in facts.actors.cast(options).values())
