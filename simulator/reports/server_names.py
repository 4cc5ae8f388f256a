"""Replaces `server-2` in a run's report with the user's name for that server."""

from collections.abc import Mapping
from dataclasses import fields, is_dataclass, replace
from typing import TypeVar, cast

from simulator.reports.model import Report, Row
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.server_names import name_servers

Part = TypeVar("Part")


def rename_servers(report: Report, document: ScenarioDocument) -> Report:
    """Only texts change. A finding's evidence keeps the ids, and a table's row shows both, because actions take the id."""
    names = {f"server-{index}": name for index, name in name_servers(document).items()}
    return _rename(report, names) if names else report


def _rename(part: Part, names: Mapping[str, str]) -> Part:
    renamed: object = part
    if isinstance(part, Phrase):
        renamed = type(part)(part.template, **{key: _rename_value(value, names) for key, value in part.values.items()})
    elif isinstance(part, Row) and part.name in names:
        renamed = replace(part, name=f"{names[part.name]} ({part.name})")
    elif isinstance(part, tuple):
        renamed = tuple(_rename(item, names) for item in part)
    elif is_dataclass(part) and not isinstance(part, type):
        renamed = replace(part, **{member.name: _rename(getattr(part, member.name), names) for member in fields(part) if member.init})
    return cast(Part, renamed)


def _rename_value(value: object, names: Mapping[str, str]) -> object:
    return names[value] if isinstance(value, str) and value in names else _rename(value, names)
