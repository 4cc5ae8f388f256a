"""Which lanes a new Comparison is offered with."""

from simulator.runs import service
from simulator.runs.access import Who, can_see
from simulator.runs.models import Run
from simulator.runs.program_runs.storage import is_recorded
from simulator.web.sheet import resolved
from simulator.web.shown import language

LANES_AT_MOST = 4
TITLE_AT_MOST = 100


def proposed(document: dict, system: dict) -> list[dict]:
    """[{"title", "config": overrides}, ...]: those that the scenario suggests, else its first choice by name, varied.

    A system without such a choice varies its first option that is one of some words: the protocol's variant,
    say, or the bug. The scenario's own choice comes first, the others in the schema's order.
    """
    return _suggested(document) or _first_choice(document, system)


def _suggested(document: dict) -> list[dict]:
    """The scenario's lanes. A scenario allows longer titles than a comparison."""
    return [lane | {"title": _shortened(lane["title"])} for lane in service.parsed(document).lanes(language())]


def _shortened(title: str) -> str:
    return title if len(title) <= TITLE_AT_MOST else f"{title[:TITLE_AT_MOST - 1].rstrip()}…"


def _first_choice(document: dict, system: dict) -> list[dict]:
    schema = system["schema"]
    for name, raw in schema.get("properties", {}).items():
        node = resolved(raw, schema)
        if node.get("discriminator", {}).get("propertyName") == "name":
            return _varied(name, document["config"].get(name, {}), node, schema)
    for name, raw in schema.get("properties", {}).items():
        node = resolved(raw, schema)
        if len(node.get("enum", ())) > 1:
            return _worded(name, document["config"].get(name), node)
    return []


def trial(run: Run, system: dict, who: Who) -> dict | None:
    """What the stage of a Run begins a Comparison with, for `who`; None where that would reveal the bug of a challenge, and for a recorded program.

    scenario: the key of the one that it ran as it is, else None; document: what it ran; lanes: as `proposed` gives them;
    suggested: whether the scenario itself names them, its best choice last.
    """
    if service.hides_bug(run, who) or is_recorded(run):
        return None
    document = run.document
    known = run.scenario is not None and can_see(who, run.scenario)
    unchanged = known and _but_seed(run.scenario.document) == _but_seed(document)
    suggested = _suggested(document)
    lanes = service.redact({"lanes": suggested or _first_choice(document, system)}, run, who)
    return {"scenario": run.scenario.key if unchanged else None, "document": service.redacted_document(run, who),
            **lanes, "suggested": bool(suggested)}


def _but_seed(document: dict) -> dict:
    return {name: value for name, value in document.items() if name != "seed"}


def _worded(name: str, own: str, node: dict) -> list[dict]:
    values = sorted(node["enum"], key=lambda value: value != own)  # stable: the others in the schema's order
    labels = node.get("labels", {})
    titles = {value: str(labels.get(value) or str(value).replace("_", " "))[:TITLE_AT_MOST] for value in values}
    return [{"title": titles[value], "config": {name: value}} for value in values][:LANES_AT_MOST]


def _varied(name: str, own: dict, node: dict, schema: dict) -> list[dict]:
    lanes = []
    for choice in node["oneOf"]:
        variant = resolved(choice, schema)
        value = variant["properties"]["name"]["const"]
        chosen = value == own.get("name")
        lanes.append((not chosen, {"title": _shortened(variant.get("title", value)),
                                   "config": {name: own if chosen else {"name": value}}}))
    lanes.sort(key=lambda lane: lane[0])
    return [lane for _order, lane in lanes][:LANES_AT_MOST]
