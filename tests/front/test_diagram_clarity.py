"""A diagram misleads nobody: caches stand beside their callers, and cards show their cores and the handle that the hint names."""

import pytest

from simulator.scenarios.library import builtin
from tests.front.architecture_picture import KEYS, PICTURE, call, evaluate, service

pytestmark = pytest.mark.slow

ENTRY = [
    {"kind": "clients", "name": "users", "asks": [{"part": "gateway"}]},
    {"kind": "gateway", "name": "gateway", "routes": [{"target": "booking"}, {"target": "search"}]},
    service("search", call("events", cache="cache")),
    {"kind": "cache", "name": "cache"},
    {"kind": "store", "name": "events"},
    {"kind": "store", "name": "seats"},
]
TICKETS = [
    *ENTRY,
    service("booking", call("seats"), call("payments"), call("tickets")),
    service("payments"),
    {"kind": "queue", "name": "tickets", "target": "mailer"},
    {"kind": "function", "name": "mailer"},
]
MISPLACED_CACHES = f"""
  const {{ tidy }} = await import("{PICTURE}/auto_layout.js");
  const rooms = [["LR", 1030, 570], ["LR", 880, 400], ["TB", 366, 480]];
  return Object.entries(argument).flatMap(([key, parts]) => rooms.flatMap(([direction, width, height]) => {{
    const places = tidy(parts, {{ direction, room: {{ width, height }} }});
    const [along, across] = direction === "LR" ? [0, 1] : [1, 0];
    return parts.filter(({{ kind }}) => kind === "cache").flatMap(({{ name }}) => {{
      const gap = (other, axis) => places[name][axis] - places[other][axis];
      const callers = arrowsOf(parts).filter(({{ target }}) => target === name).map(({{ source }}) => source);
      const before = Object.keys(places).filter((other) => gap(other, along) > 0 && gap(other, along) < 380);
      const inLine = before.filter((other) => Math.abs(gap(other, across)) < 40);
      const isBeside = callers.some((caller) => gap(caller, along) === 0 || inLine.includes(caller));
      return inLine.length && !isBeside ? [`${{key}} at ${{width}} px: ${{name}} follows ${{inLine}}`] : [];
    }});
  }}));"""


@pytest.mark.proof
def test_tidy_up_puts_no_cache_in_line_with_a_card_that_does_not_call_it(page, site):
    diagrams = {key: builtin()[key].document()["config"]["parts"] for key in KEYS}
    diagrams |= {"tickets": TICKETS, "reversed": TICKETS[::-1], "small": [*ENTRY, service("booking", call("seats"))]}
    assert evaluate(page, site, None, MISPLACED_CACHES, diagrams) == []


def test_notes_of_a_card_keep_clear_of_the_panel_below_it(page, site):
    body = f"""
      const {{ badgeBoxes }} = await import("{PICTURE}/card.js");
      const card = {{ box: {{ x: 0, y: 0, width: 176, height: 112 }}, notes: [{{ text: "8 in progress" }}], part: {{}} }};
      return argument.map((box) => Math.round(badgeBoxes({{ pillWidth: () => 80 }}, {{ ...card, panels: [{{ box }}] }})[0].y));"""
    below, beside = {"x": -40, "y": 102, "width": 216, "height": 110}, {"x": 166, "y": 0, "width": 216, "height": 160}
    assert evaluate(page, site, None, body, [below, beside]) == [207, 107]
