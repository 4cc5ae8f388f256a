"""What a patch changes, for display: from the stored directives, so documentation addresses stand for the servers."""

from collections.abc import Iterator, Mapping
from textwrap import dedent
from typing import Literal, NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.plan import Edit
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.read_back import origin_of, plan_patch
from simulator.importers.proxies.scenario import config_of
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase

_INDENT = "    "


class Line(NamedTuple):
    """A line of a change as it is shown. A gap stands for lines that are left out."""

    kind: Literal["context", "add", "remove", "gap"]
    text: str = ""


def list_lines(document: ScenarioDocument, config: Mapping[str, object]) -> list[Line]:
    """The lines that a patch towards `config` removes and adds, below the headers of their blocks."""
    plan, _goal = plan_patch(document, config_of(config))
    edits = PRODUCTS[origin_of(document).product].edits(plan)
    blocks: dict[str, list[Edit]] = {}
    for edit in sorted(edits, key=lambda edit: (edit.line is None, edit.file, edit.line)):
        blocks.setdefault(edit.block or edit.after, []).append(edit)
    lines = [line for header, own in blocks.items() for line in (Line("gap"), *_list_block(header, own))]
    return lines[1:]


def _list_block(header: str, edits: list[Edit]) -> Iterator[Line]:
    indent = _INDENT if header else ""
    yield from (Line("context", text) for text in header.splitlines())
    for edit in edits:
        yield from (Line("remove", indent + text) for text in edit.remove.expandtabs(4).splitlines())
        yield from (Line("add", indent + text) for text in dedent(edit.add.expandtabs(4)).splitlines())


def list_notes(document: ScenarioDocument, config: Mapping[str, object]) -> list[Phrase]:
    """What the user must know or edit before applying a patch towards `config`."""
    origin = origin_of(document)
    plan, goal = plan_patch(document, config_of(config))
    PRODUCTS[origin.product].edits(plan)  # it adds notes
    notes = list(plan.notes)
    has_new_servers = any(fate[1:] for fate in goal.fates)
    if has_new_servers and not origin.servers:
        notes.append(Phrase(N_("The configuration does not list its servers, so the patch adds none. Register the new ones yourself.")))
    elif has_new_servers and plan.find("server", "endpoint")[-1].directive.words[0] == "server-template":
        notes.append(Phrase(N_("A server template gets only as many servers as DNS returns.")))
    elif has_new_servers:
        notes.append(Phrase(N_("Replace 192.0.2.x with the addresses of the new servers.")))
    return list(dict.fromkeys(notes))
