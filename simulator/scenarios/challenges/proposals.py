"""Derives a draft challenge from a run: goals that it meets and the unmodified scenario does not, and the options that were changed."""

from collections.abc import Iterator
from math import ceil, floor, log10
from typing import Any

from pydantic import JsonValue

from simulator.engine.action import Action
from simulator.engine.system import System
from simulator.scenarios.challenges.evidence import Evidence, run_locally
from simulator.scenarios.challenges.goal_checks import check_goal, metrics_of
from simulator.scenarios.challenges.goals import (
    BugGoal,
    ConsistencyGoal,
    EventGoal,
    FailuresGoal,
    GaugeGoal,
    Goal,
    InvariantGoal,
    MeasureGoal,
    ObjectiveGoal,
    ServersGoal,
)
from simulator.scenarios.challenges.grading import require_short_run
from simulator.scenarios.challenges.options import TAGS, Choice, EditableOption, Value, value_at
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.wants import at, chosen, followed, schema_of

MIN_CHANGE = 0.1
"""A metric becomes a goal only if it differs from the baseline by more than this fraction."""


def propose_goals(document: ScenarioDocument, journal: tuple[Action, ...], base: ScenarioDocument) -> list[Goal]:
    """The goals that `document` meets with `journal` and the unmodified `base` does not. Runs both in this process."""
    require_short_run(document, journal)
    require_short_run(base)
    return proposals(run_locally(document, journal), run_locally(base))


def proposals(evidence: Evidence, untouched: Evidence) -> list[Goal]:
    """Goals that `evidence` meets and `untouched` does not, most informative first, followed by optional constraints."""
    goals = [goal for goal in _candidates(evidence, untouched) if check_goal(goal, evidence).met and not check_goal(goal, untouched).met]
    return [*goals, *(goal for goal in _constraints(evidence) if check_goal(goal, evidence).met)]


def _candidates(evidence: Evidence, untouched: Evidence) -> Iterator[Goal]:
    system, options = evidence.document.facts, evidence.document.options
    if system.kernel == "actors":
        applicable = [prop for prop in system.actors.properties if prop.applies(options)]
        yield from (InvariantGoal(kind="promise", property=prop.key) for prop in applicable if prop.always)
        events = [prop.key for prop in applicable if not prop.always]
        yield from (EventGoal(kind="event", property=key, happens=happens) for key in events for happens in (True, False))
        yield from (GaugeGoal(kind="gauge", gauge=name, at_least=2) for name in system.reporting.gauges)
        if not system.reporting.unjudged:
            yield from (ConsistencyGoal(kind="consistency", model="linearizable", broken=broken) for broken in (True, False))
    else:
        yield ObjectiveGoal(kind="objective")
    yield from _metric_goals(system, evidence, untouched)
    yield from (FailuresGoal(kind="failures", at_most=share) for share in (0.001, 0.01, 0.05, 0.2))


def _metric_goals(system: System, evidence: Evidence, untouched: Evidence) -> Iterator[Goal]:
    before = metrics_of(system, untouched.results)
    for key, row in metrics_of(system, evidence.results).items():
        value, baseline = row["after"], before[key]["after"] if key in before else None
        if value is None or isinstance(value, bool) or row["unit"] == "yes":
            continue
        if baseline is None or value < baseline * (1 - MIN_CHANGE):
            yield MeasureGoal(kind="measure", measure=key, title=row["title"][:80], at_most=_rounded(value, up=True))
        elif value > baseline * (1 + MIN_CHANGE):
            yield MeasureGoal(kind="measure", measure=key, title=row["title"][:80], at_least=_rounded(value, up=False))


def _constraints(evidence: Evidence) -> Iterator[Goal]:
    """Goals that are trivial on their own but constrain a solution."""
    if evidence.document.facts.kernel == "actors":
        yield InvariantGoal(kind="promise", broken=False)
    else:
        yield ServersGoal(kind="servers", at_most=len(evidence.results["servers"]))


def _rounded(number: float, up: bool) -> float:
    """Round `number` up or down to two significant digits, for a readable goal."""
    if not number:
        return 0.0
    unit = 10.0 ** (floor(log10(abs(number))) - 1)
    return round((ceil if up else floor)(number / unit) * unit, 9)


def bug_goal(config: dict[str, JsonValue]) -> list[Goal]:
    """The goal of identifying the planted bug, if the config has one."""
    return [BugGoal(kind="bug")] if config.get("faulty", "none") != "none" else []


# Options


def editable_options(system: System, base: dict[str, JsonValue], config: dict[str, JsonValue]) -> list[EditableOption]:
    """The options in which `config` differs from `base`, with bounds taken from their schemas."""
    root = schema_of(system.config)
    options = []
    for path in _differing(base, config):
        steps = tuple(int(step) if step.isdecimal() else step for step in path.split("."))
        schema = at(root, root, steps, base)
        titled = _union(root, steps[:-1], base) if steps[-1] in TAGS and len(steps) > 1 else schema
        title = str(titled.get("title") or path)[:40]
        choices = _choices(root, steps, base, schema)
        if choices:
            options.append(EditableOption(path=path, title=title, choices=choices))
        elif "minimum" in schema and "maximum" in schema:
            values = [float(value) for side in (base, config) if isinstance(value := value_at(side, path), int | float)]
            least, most = max(schema["minimum"], min(values) / 2), min(schema["maximum"], max(values) * 2)
            options.append(EditableOption(path=path, title=title, least=floor(least) if least >= 1 else least, most=ceil(most)))
    return options


def _differing(base: JsonValue, config: JsonValue, path: str = "") -> Iterator[str]:
    """The paths of scalar values that differ. If a discriminator differs, the other fields of its object are not compared."""
    if isinstance(base, dict) and isinstance(config, dict):
        tag = next((name for name in TAGS if name in base and base[name] != config.get(name)), None)
        for name in [tag] if tag else base:
            yield from _differing(base[name], config.get(name), f"{path}.{name}" if path else name)
    elif isinstance(base, list) and isinstance(config, list) and len(base) == len(config):
        for index, (item, other) in enumerate(zip(base, config, strict=True)):
            yield from _differing(item, other, f"{path}.{index}")
    elif base != config and base is not None and config is not None:
        yield path


def _choices(root: dict[str, Any], steps: tuple[str | int, ...], base: dict[str, JsonValue], schema: dict[str, Any]) -> list[Choice]:
    if steps[-1] in TAGS and len(steps) > 1:
        union = _union(root, steps[:-1], base)
        mapping = union.get("discriminator", {}).get("mapping", {})
        return [_choice(value, followed({"$ref": reference}, root)["title"]) for value, reference in mapping.items()]
    return [_choice(value, schema.get("labels", {}).get(value, str(value))) for value in schema.get("enum", ())]


def _union(root: dict[str, Any], steps: tuple[str | int, ...], base: dict[str, JsonValue]) -> dict[str, Any]:
    """The schema of a discriminated union, with all its alternatives."""
    parent = at(root, root, steps[:-1], base) if len(steps) > 1 else chosen(root, root, base)
    below = parent.get("items", {}) if isinstance(steps[-1], int) else parent.get("properties", {}).get(steps[-1], {})
    return followed(below, root)


def _choice(value: Value, title: str) -> Choice:
    return Choice(value=value, title=str(title)[:40])
