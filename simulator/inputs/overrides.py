"""KEY=VALUE as it is typed on a command line, laid over a Scenario."""

import json
from collections.abc import Iterable

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.document import ScenarioDocument, bare, merged, parse
from simulator.scenarios.option_paths import suggesting, unknown_field
from simulator.scenarios.spelling import similar

WHOLE = ("duration_s", "warm_up_s", "seed", "title", "objective")
"""Names that stand for the Scenario itself; every other one is an option of the Config."""


def overridden(document: ScenarioDocument, pairs: Iterable[str]) -> ScenarioDocument:
    """`document` with every KEY=VALUE of `pairs` laid over it, checked again.

    KEY is a dotted path (servers.0.count); VALUE is JSON, or a text where it is none.
    """
    raw = bare(document.document())
    changes: dict = {}
    for pair in pairs:
        key, equals, text = pair.partition("=")
        if not equals or not key or key == "config":
            raise Mistake("set", Phrase(N_("--set expects KEY=VALUE (e.g. arrivals.rate_per_s=200), not {pair}."), pair=pair))
        path = key.split(".")
        if path[0] in WHOLE:
            raw = merged(raw, _nested(path, _value(text), raw))
        else:
            check_option_name(document, path[0])
            now = merged(raw["config"], changes)
            changes = merged(changes, _nested(path[path[0] == "config":], _value(text), now))
    return parse(raw | {"config": merged(raw["config"], changes)})


def check_option_name(document: ScenarioDocument, name: str) -> None:
    """Mistake if `name` is a misspelling of one in WHOLE. The validation of the Config suggests only its own options."""
    valid = [*document.facts.config.model_fields, *WHOLE]
    if name != "config" and name not in valid and set(similar(name, valid)) & set(WHOLE):
        raise Mistake(f"config.{name}", unknown_field(f"config.{name}", [name], valid, ()))


def _value(text: str):
    try:
        return json.loads(text)
    except ValueError:
        return text


def _nested(path: list[str], value, old, above: tuple[str, ...] = ()):
    """{a: {b: value}} for a.b; where the old value is a list, a copy of it with one item changed."""
    if not path:
        return value
    step, rest = path[0], path[1:]
    if not isinstance(old, list):
        return {step: _nested(rest, value, old.get(step) if isinstance(old, dict) else None, (*above, step))}
    if not step.isdigit() or int(step) >= len(old):
        sentence = Phrase(N_("--set: {step} must be a number from 0 to {most}."), step=step, most=len(old) - 1)
        known = _in_items(old)
        meant = [step] if step in known else similar(step, known)
        raise Mistake("set", suggesting(sentence, [".".join((*above, known[name], *rest)) for name in meant]))
    item = old[int(step)]
    inner = _nested(rest, value, item, (*above, step))
    new = merged(item, inner) if isinstance(item, dict) and isinstance(inner, dict) else inner
    return [*old[: int(step)], new, *old[int(step) + 1:]]


def _in_items(items: list) -> dict[str, str]:
    """The right path for each name that may be given in place of an index: a field of the items, or the name of one."""
    first = items[0] if items and isinstance(items[0], dict) else {}
    named = {item["name"]: str(index) for index, item in enumerate(items) if isinstance(item, dict) and isinstance(item.get("name"), str)}
    return {name: f"0.{name}" for name in first} | named
