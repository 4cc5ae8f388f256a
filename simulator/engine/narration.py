"""What happened, in a system's own words: "server-2 wins term 1 with the vote of server-1" instead of the fields that changed.

A system tells of a kind of event (a message's class, a timer's name, an Action's kind, STARTS or STORED) in lines, of
which the first that fits is said. A line is a template, or (conditions, template). A condition names a field of the
message, or one that the event changed, and the value that it must have; ANY is any but an empty one.

In a template stand {node}, {src} of a message, {target} of an Action, the message's fields, the fields that changed and what
they now hold, and parts of whatever is new in them: after an entry was added to a log, its {index}. {entry} is the key
of what is new in a dict.
"""

from collections.abc import Mapping
from string import Formatter
from typing import Any

from simulator.engine.chronicle import Event
from simulator.engine.news import SHOWN, entries, told
from simulator.engine.words import N_

ANY = ...
Line = str | tuple[dict[str, Any], str]

STARTS, STORED = "@starts", "@stored"
"""A node starts; what it wrote is on its disk."""

USUAL: dict[str, str] = {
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
    "slow": N_("{target} now takes {handling_ms} ms per message."),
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
"""What every system has."""


def retold(event: Event, target: str, changes: list[tuple[str, Any, Any]], lines: Mapping[str, tuple[Line, ...]],
           times: tuple[str, ...]) -> tuple[str, dict[str, str]] | None:
    """(template, values), or None where the system has no words for it.

    changes: (field, value before, value after). lines: the system's. times: its fields that hold times.
    """
    known = _known(event, target, changes)
    kind = {"start": STARTS, "write": STORED}.get(event.what, event.kind)
    for line in lines.get(kind, ()):
        conditions, template = line if isinstance(line, tuple) else ({}, line)
        if all(_fits(known, name, wanted) for name, wanted in conditions.items()):
            return _said(template, known, times)
    return _said(USUAL[kind], known, times) if event.what not in ("deliver", "timer") and kind in USUAL else None


def _known(event: Event, target: str, changes: list[tuple[str, Any, Any]]) -> dict[str, Any]:
    parts: dict[str, Any] = {}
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


def _flatten(value: object, into: dict[str, Any]) -> None:
    if isinstance(value, dict):
        for name, part in value.items():
            into.setdefault(name, part)
            _flatten(part, into)


def _fits(known: dict[str, Any], name: str, wanted: object) -> bool:
    if wanted is ANY:
        return known.get(name) not in (None, "", [], {})
    return name in known and known[name] == wanted


def _said(template: str, known: dict[str, Any], times: tuple[str, ...]) -> tuple[str, dict[str, str]]:
    names = [name for _text, name, _spec, _conversion in Formatter().parse(template) if name]
    return template, {name: _shown(known.get(name), name, times) for name in names}


def _shown(value: object, name: str, times: tuple[str, ...]) -> str:
    if isinstance(value, dict) and list(value) == ["number", "node"]:  # a ballot, as its node shows it
        return f"{value['number']}.{value['node']}"
    text = told(value, name, times)
    return text if len(text) <= SHOWN else text[:SHOWN - 1] + "…"
