"""Derives a draft challenge from a run: goals that it meets and the unmodified scenario does not, and the options that were changed."""

from collections.abc import Iterator
from math import ceil, floor, log10
from typing import Any

from simulator.engine.action import Action
from simulator.engine.system import System
from simulator.scenarios.challenges.evidence import Evidence, played
from simulator.scenarios.challenges.goal_judges import found, measured
from simulator.scenarios.challenges.goals import (
    BugGoal,
    ConsistencyGoal,
    EventGoal,
    FailuresGoal,
    GaugeGoal,
    Goal,
    MeasureGoal,
    ObjectiveGoal,
    PromiseGoal,
    ServersGoal,
)
from simulator.scenarios.challenges.judging import needs_short
from simulator.scenarios.challenges.options import TAGS, Choice, Freedom, Value, value_at
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.wants import at, chosen, followed, schema_of

CHANGED = 0.1
"""A metric becomes a goal only if it differs from the baseline by more than this fraction."""


def proposed(document: ScenarioDocument, journal: tuple[Action, ...], base: ScenarioDocument) -> list[Goal]:
    """The goals that `document` meets with `journal` and the unmodified `base` does not. Runs both in this process."""
    needs_short(document, journal)
    needs_short(base)
    return proposals(played(document, journal), played(base))


def proposals(evidence: Evidence, untouched: Evidence) -> list[Goal]:
    """Goals that `evidence` meets and `untouched` does not, most informative first, followed by optional constraints."""
    goals = [goal for goal in _telling(evidence, untouched) if found(goal, evidence).met and not found(goal, untouched).met]
    return [*goals, *(goal for goal in _on_top(evidence) if found(goal, evidence).met)]


def _telling(evidence: Evidence, untouched: Evidence) -> Iterator[Goal]:
    facts, options = evidence.document.facts, evidence.document.options
    if facts.kernel == "actors":
        held = [prop for prop in facts.properties if prop.applies(options)]
        yield from (PromiseGoal(kind="promise", property=prop.key) for prop in held if prop.always)
        events = [prop.key for prop in held if not prop.always]
        yield from (EventGoal(kind="event", property=key, happens=happens) for key in events for happens in (True, False))
        yield from (GaugeGoal(kind="gauge", gauge=name, at_least=2) for name in facts.gauges)
        if not facts.unjudged:
            yield from (ConsistencyGoal(kind="consistency", model="linearizable", broken=broken) for broken in (True, False))
    else:
        yield ObjectiveGoal(kind="objective")
    yield from _numbers(facts, evidence, untouched)
    yield from (FailuresGoal(kind="failures", at_most=share) for share in (0.001, 0.01, 0.05, 0.2))


def _numbers(facts: System, evidence: Evidence, untouched: Evidence) -> Iterator[Goal]:
    before = measured(facts, untouched.summary)
    for key, row in measured(facts, evidence.summary).items():
        now, then = row["after"], before.get(key, {}).get("after")
        if now is None or isinstance(now, bool) or row["unit"] == "yes":
            continue
        if then is None or now < then * (1 - CHANGED):
            yield MeasureGoal(kind="measure", measure=key, title=row["title"][:80], at_most=_rounded(now, up=True))
        elif now > then * (1 + CHANGED):
            yield MeasureGoal(kind="measure", measure=key, title=row["title"][:80], at_least=_rounded(now, up=False))


def _on_top(evidence: Evidence) -> Iterator[Goal]:
    """Goals that are trivial on their own but constrain a solution."""
    if evidence.document.facts.kernel == "actors":
        yield PromiseGoal(kind="promise", broken=False)
    else:
        yield ServersGoal(kind="servers", at_most=len(evidence.summary["servers"]))


def _rounded(number: float, up: bool) -> float:
    """Round `number` up or down to two significant digits, for a readable goal."""
    if not number:
        return 0.0
    unit = 10.0 ** (floor(log10(abs(number))) - 1)
    return round((ceil if up else floor)(number / unit) * unit, 9)


def bug_goal(config: dict[str, Any]) -> list[Goal]:
    """The goal of identifying the planted bug, if the config has one."""
    return [BugGoal(kind="bug")] if config.get("faulty", "none") != "none" else []


# Options


def freedoms(facts: System, base: dict[str, Any], config: dict[str, Any]) -> list[Freedom]:
    """The options in which `config` differs from `base`, with bounds taken from their schemas."""
    root = schema_of(facts.config)
    made = []
    for path in _differing(base, config):
        steps = tuple(int(step) if step.isdecimal() else step for step in path.split("."))
        schema = at(root, root, steps, base)
        named = _union(root, steps[:-1], base) if steps[-1] in TAGS and len(steps) > 1 else schema
        title = str(named.get("title") or path)[:40]
        choices = _choices(root, steps, base, schema)
        if choices:
            made.append(Freedom(path=path, title=title, choices=choices))
        elif "minimum" in schema and "maximum" in schema:
            values = [float(value_at(side, path)) for side in (base, config)]
            least, most = max(schema["minimum"], min(values) / 2), min(schema["maximum"], max(values) * 2)
            made.append(Freedom(path=path, title=title, least=floor(least) if least >= 1 else least, most=ceil(most)))
    return made


def _differing(base: Any, config: Any, path: str = "") -> Iterator[str]:
    """The paths of scalar values that differ. If a discriminator differs, the other fields of its object are not compared."""
    if isinstance(base, dict) and isinstance(config, dict):
        tag = next((name for name in TAGS if name in base and base[name] != config.get(name)), None)
        for name in [tag] if tag else base:
            yield from _differing(base[name], config.get(name), f"{path}.{name}" if path else name)
    elif isinstance(base, list) and isinstance(config, list) and len(base) == len(config):
        for place, (item, other) in enumerate(zip(base, config, strict=True)):
            yield from _differing(item, other, f"{path}.{place}")
    elif base != config and base is not None and config is not None:
        yield path


def _choices(root: dict[str, Any], steps: tuple[str | int, ...], base: dict[str, Any], schema: dict[str, Any]) -> list[Choice]:
    if steps[-1] in TAGS and len(steps) > 1:
        union = _union(root, steps[:-1], base)
        mapping = union.get("discriminator", {}).get("mapping", {})
        return [_choice(value, followed({"$ref": reference}, root)["title"]) for value, reference in mapping.items()]
    return [_choice(value, schema.get("labels", {}).get(value, str(value))) for value in schema.get("enum", ())]


def _union(root: dict[str, Any], steps: tuple[str | int, ...], base: dict[str, Any]) -> dict[str, Any]:
    """The schema of a discriminated union, with all its alternatives."""
    parent = at(root, root, steps[:-1], base) if len(steps) > 1 else chosen(root, root, base)
    below = parent.get("items", {}) if isinstance(steps[-1], int) else parent.get("properties", {}).get(steps[-1], {})
    return followed(below, root)


def _choice(value: Value, title: str) -> Choice:
    return Choice(value=value, title=str(title)[:40])
