"""Replaces `server-2` with the user's name for that server, in a report or any other text that is about to be shown."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields, is_dataclass, replace
from typing import TypeVar, cast

from simulator.reports.model import ReportFinding, Row
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.server_names import label_servers

Part = TypeVar("Part")

_ID = re.compile(r"(?<![\w-])server-[0-9]+(?![\w-])", re.ASCII)
_FOR_PROGRAMS = ("key", "kind", "outcome")


@dataclass(frozen=True, slots=True)
class ServerRow(Row):
    """The row of a server that has a name. id: the target that actions have for it."""

    id: str


def rename_servers(part: Part, *documents: ScenarioDocument) -> Part:
    """`part` is a text or a dataclass about the runs of `documents`. Only texts change: keys, evidence and actions keep the ids.

    Call it once for a text, because the user's name for server-0 may be `server-1`.
    """
    labels = label_servers(documents)
    return _rename(part, labels, documents) if labels else part


def _rename(part: Part, labels: Mapping[str, str], lanes: Sequence[ScenarioDocument]) -> Part:
    if isinstance(part, ReportFinding) and 0 < len(part.lanes) < len(lanes):
        labels = label_servers([lanes[lane] for lane in part.lanes])
    renamed: object = part
    if isinstance(part, str):
        renamed = _rename_text(part, labels)
    elif isinstance(part, Row) and part.name in labels:
        renamed = ServerRow(labels[part.name], part.cells, part.name)
    elif isinstance(part, tuple):
        renamed = tuple(_rename(item, labels, lanes) for item in part)
    elif is_dataclass(part) and not isinstance(part, type):
        shown = [member.name for member in fields(part) if member.init and member.name not in _FOR_PROGRAMS]
        renamed = replace(part, **{name: _rename(getattr(part, name), labels, lanes) for name in shown})
    return cast(Part, renamed)


def _rename_text(text: str, labels: Mapping[str, str]) -> str:
    if not _ID.search(text):
        return text
    if not isinstance(text, Phrase):
        return _ID.sub(lambda found: labels.get(found[0], found[0]), text)
    values = {name: _rename_text(value, labels) if isinstance(value, str) else value for name, value in text.values.items()}
    return type(text)(text.template, **values)
