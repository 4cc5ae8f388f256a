"""Makes the scenario of one run from a figure's `scenario`."""

from dataclasses import replace

from simulator.course.document import Template
from simulator.course.errors import Place
from simulator.course.expressions import unknown
from simulator.course.scope import Scope
from simulator.engine.words import N_
from simulator.scenarios.checked import loaded
from simulator.scenarios.document import FORMAT, ScenarioDocument, merged
from simulator.scenarios.library import builtin_index, builtin_scenario

INHERITED = ("system", "config", "seed", "duration_s", "warm_up_s", "actions", "objective", "positions")
"""The fields taken from a built-in scenario. Its texts describe another run."""


def scenario_of(template: Template, scope: Scope, place: Place) -> tuple[Template, Place]:
    """The scenario as JSON, not validated yet, and a place that also knows the lines of its inherited fields."""
    scenario, place = _resolved(template, scope, place, ())
    with place.reporting(scope.context):
        scenario = loaded(scenario)
    duration_s = scenario.get("duration_s", ScenarioDocument.model_fields["duration_s"].default)
    if isinstance(actions := scenario.get("actions"), list):
        scenario["actions"] = [_in_ns(action, duration_s, place / "actions" / index) for index, action in enumerate(actions)]
    return {"format": FORMAT} | scenario, place


def inheriting(place: Place, base: Place) -> Place:
    """`place`, with the lines of `base` for the fields that it does not have itself."""
    depth = len(base.path)
    lines, files = dict(place.lines), dict(place.files)
    for base_path, line in base.lines.items():
        path = place.path + base_path[depth:]
        if base_path[:depth] == base.path and path not in lines:
            lines[path], files[path] = line, base.files.get(base_path, base.file)
    return replace(place, lines=lines, files=files)


def _resolved(template: Template, scope: Scope, place: Place, visited: tuple[str, ...]) -> tuple[Template, Place]:
    own = {field: scope.expand(value, place / field, {}) for field, value in template.items()}
    if "from" not in own:
        return own, place
    name, shared = str(own.pop("from")), scope.lesson.header.scenarios
    if name in visited:
        raise (place / "from").error(N_("The scenario {name} is based on itself."), name=name)
    if name in shared:
        base, base_place = _resolved(shared[name], scope, scope.lesson.place / "scenarios" / name, (*visited, name))
        return merged(base, own), inheriting(place, base_place)
    document = builtin_scenario(name)
    if document is None:
        raise (place / "from").error(unknown(N_("Unknown scenario {name}."), name, [*shared, *builtin_index()]).sentence)
    return merged({field: value for field, value in document.document().items() if field in INHERITED}, own), place


def _in_ns(action: object, duration_s: object, place: Place) -> object:
    if not isinstance(action, dict) or ("at_ns" in action and "at_ms" not in action):
        return action
    if not isinstance(action.get("at_ms"), int | float) or "at_ns" in action:
        raise place.error(N_("An action needs its time as one number, at_ms."))
    if isinstance(duration_s, int | float) and duration_s > 0 and not 0 <= action["at_ms"] < duration_s * 1000:
        raise place.error(N_("at_ms must be at least 0 and less than {end}."), end=f"{duration_s * 1000:.12g}")
    return {"at_ns": round(action["at_ms"] * 1_000_000)} | {field: value for field, value in action.items() if field != "at_ms"}
