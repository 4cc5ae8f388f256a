"""Narrates events in a system's own terms: "server-2 wins term 1 with the vote of server-1" instead of a list of changed fields.

For each kind of event (a message class, a timer name, an action kind, STARTS or STORED) a system gives lines, and the first that matches
is used. A line is a template or (conditions, template). A condition maps a field of the message, or a field that the event changed, to the
required value; ANY matches every non-empty value.

A template can use {node}, a message's {src}, an action's {target}, the message's fields, the new values of changed fields, and the parts
of whatever was added to them, such as the {index} of a new log entry. {entry} is the key that was added to a dict.
"""

from collections.abc import Mapping
from string import Formatter

from simulator.engine.chronicle import Event
from simulator.engine.news import SHOWN, entries, told
from simulator.engine.words import N_

ANY = ...
Line = str | tuple[dict[str, object], str]

STARTS, STORED = "@starts", "@stored"
"""The event kinds "a node starts" and "a disk write completes"."""

DEFAULT_LINES: dict[str, str] = {
    STARTS: N_("{node} starts."),
    STORED: N_("{node} completes a disk write."),
    "crash": N_("{target} crashes."),
    "restart": N_("{target} restarts."),
    "restart_wiped": N_("{target} restarts with an empty disk."),
    "pause": N_("{target} pauses."),
    "resume": N_("{target} resumes."),
    "isolate": N_("{target} is isolated from all other nodes."),
    "partition": N_("The network is partitioned: {groups}."),
    "heal": N_("The network heals."),
    "cut": N_("The link {target} goes down."),
    "mend": N_("The link {target} is restored."),
    "remove": N_("{target} is removed."),
    "crash_at": N_("A crash point is set on {target}."),
    "slow": N_("{target} now takes {handling_ms} ms to process each message."),
    "slow_disk": N_("An fsync on {target} now takes {fsync_ms} ms."),
    "skew": N_("The clock on {target} jumps by {ms} ms."),
    "drift": N_("The clock on {target} now drifts by {ppm} ppm."),
    "delay_link": N_("Messages on {target} now take {ms} ms longer."),
    "lose": N_("{target} now drops {share} of its messages."),
    "duplicate_link": N_("{target} now duplicates {share} of its messages."),
    "drop": N_("A message is dropped manually."),
    "duplicate": N_("A message is duplicated manually."),
    "delay": N_("A message is delayed manually."),
    "deliver": N_("A message is delivered manually."),
}
"""Default lines for the events that all systems have."""


def narrate(
    event: Event, target: str, changes: list[tuple[str, object, object]], lines: Mapping[str, tuple[Line, ...]], times: tuple[str, ...]
) -> tuple[str, dict[str, str]] | None:
    """(template, values), or None if the system has no line for the event.

    changes: (field, value before, value after). lines: the system's lines. times: its fields that hold times.
    """
    variables = _variables(event, target, changes)
    kind = {"start": STARTS, "write": STORED}.get(event.what, event.kind)
    for line in lines.get(kind, ()):
        conditions, template = line if isinstance(line, tuple) else ({}, line)
        if all(_matches(variables, name, wanted) for name, wanted in conditions.items()):
            return _fill(template, variables, times)
    return _fill(DEFAULT_LINES[kind], variables, times) if event.what not in ("deliver", "timer") and kind in DEFAULT_LINES else None


def _variables(event: Event, target: str, changes: list[tuple[str, object, object]]) -> dict[str, object]:
    parts: dict[str, object] = {}
    for _name, before, after in changes:
        new = entries(before, after)
        if new:
            key, value = list(new.items())[-1]
            _flatten(value[-1] if isinstance(value, list) and value else value, parts)
            if key:
                parts.setdefault("entry", key)
    for value in event.body.values():
        _flatten(value[-1] if isinstance(value, list) and value else value, parts)
    changed = {name: after for name, _before, after in changes}
    return {**parts, **changed, **event.body, "node": event.node, "src": event.src, "target": target}


def _flatten(value: object, into: dict[str, object]) -> None:
    if isinstance(value, dict):
        for name, part in value.items():
            into.setdefault(name, part)
            _flatten(part, into)


def _matches(variables: dict[str, object], name: str, wanted: object) -> bool:
    if wanted is ANY:
        return variables.get(name) not in (None, "", [], {})
    return name in variables and variables[name] == wanted


def _fill(template: str, variables: dict[str, object], times: tuple[str, ...]) -> tuple[str, dict[str, str]]:
    names = [name for _text, name, _spec, _conversion in Formatter().parse(template) if name]
    return template, {name: _format(variables.get(name), name, times) for name in names}


def _format(value: object, name: str, times: tuple[str, ...]) -> str:
    if isinstance(value, dict) and list(value) == ["number", "node"]:  # a ballot, in the notation of the node's card
        return f"{value['number']}.{str(value['node']).rpartition('-')[2]}".rstrip(".")
    text = told(value, name, times)
    return text if len(text) <= SHOWN else text[: SHOWN - 1] + "…"
