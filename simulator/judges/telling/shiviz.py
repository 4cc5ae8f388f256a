"""A run as a ShiViz log: two lines for each event, what happened, then its node and its vector time.

ShiViz (Beschastnikh et al., "Visualizing distributed system executions", TOSEM 29(2), 2020; bestchai.bitbucket.io/shiviz)
opens it with the parser that it shows first, `(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})`. An arrow is drawn where a
node's clock first holds an event of another node, so a message is seen once it has arrived.
"""

import json
import re
from collections.abc import Iterator
from urllib.parse import quote

from simulator.engine.chronicle import Chronicle, Event
from simulator.engine.news import told
from simulator.judges.telling.clocks import clocks

PARSER = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})"
OUTSIDE = "outside"
"""The host of Actions that were done to no single node."""


def lines(story: Chronicle) -> Iterator[str]:
    """The log, a line at a time, each with its line end; oldest first."""
    hosts, known = {node: _host(node) for node in ("", *story.nodes)}, {}
    for number, clock in clocks(story):
        event = story.event(number)
        named = {hosts[node]: count for node, count in clock.items()}
        yield sentence(story, event, known) + "\n"
        yield f"{hosts[event.node]} {json.dumps(named)}\n"


def _host(node: str) -> str:
    """The parser ends a host at a space, so spaces are percent-encoded."""
    return re.sub(r"[\s%]", lambda found: quote(found[0]), node or OUTSIDE)


def sentence(story: Chronicle, event: Event, known: dict) -> str:
    """What happened, in English and in one line: with the time in ms, fields that changed, and what was noted. known: see `told`."""
    called = _called(event, known)
    heads = {"deliver": f"got {called} from {event.src}", "timer": f"timer {called}", "start": "starts",
             "action": f"Action {called}", "write": "disk write completed" if story.has_disks else "scheduled step"}
    parts = [f"{event.at_ns / 1e6:.3f} ms {heads[event.what]}"]
    parts += [f"{name} = {told(value, known=known)}" for name, value in story.changes.get(event.id, ())]
    parts += [note["template"].format(**note["values"]) for note in story.notes.get(event.id, ())]
    return "; ".join(map(_one_line, parts))


def _one_line(text: str) -> str:
    """With single spaces between the words. Splitting is slow, and most texts need none: other blanks are not printable."""
    is_tidy = text.isprintable() and "  " not in f" {text} "
    return text if is_tidy else " ".join(text.split())


def _called(event: Event, known: dict) -> str:
    values = ", ".join(f"{name} {told(value, known=known)}" for name, value in event.body.items())
    return f"{event.kind} ({values})" if values else event.kind
