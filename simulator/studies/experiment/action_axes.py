"""The numbers of a scenario's scheduled actions that an experiment can vary: actions.0.at_s and actions.0.params.factor."""

from collections.abc import Iterator, Mapping
from math import isfinite
from typing import NamedTuple

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.mistake import Mistake, Phrase


class ActionField(NamedTuple):
    """schema: a JSON Schema, like that of an option. value: the scenario's own."""

    title: Phrase
    schema: dict[str, str | float]
    value: float


def action_fields(document: ScenarioDocument) -> dict[str, ActionField]:
    """By path. There are none if the system has an option that is called `actions`."""
    indices = () if "actions" in document.config else range(len(document.actions))
    return {f"actions.{index}.{path}": field for index in indices for path, field in _list_fields(document, index)}


def find_action_field(document: ScenarioDocument, path: str) -> ActionField | None:
    """None for any other path."""
    return action_fields(document).get(path) if path.startswith("actions.") else None


def with_action_values(document: ScenarioDocument, values: Mapping[str, object]) -> ScenarioDocument:
    """`document` with these values, by the paths of `action_fields`. Raises Mistake."""
    raw = document.document()
    for path, value in values.items():
        _actions, index, *names = path.split(".")
        action = raw["actions"][int(index)]
        if names[0] == "params":
            action["params"] = action["params"] | {names[1]: value}
        elif isinstance(value, int | float) and not isinstance(value, bool) and isfinite(value) and 0 <= value < document.duration_s:
            action["at_ns"] = round(value * S)
        else:
            template = N_("{field} must be a time in seconds, at least 0 and before the end of the run.")
            raise Mistake(path, Phrase(template, field=path))
    return parse(raw)


def _list_fields(document: ScenarioDocument, index: int) -> Iterator[tuple[str, ActionField]]:
    action = document.actions[index]
    spec = next(spec for spec in document.facts.actions if spec.kind == action.kind)
    has_namesake = sum((other.kind, other.target) == (action.kind, action.target) for other in document.actions) > 1

    def describe(title: Phrase, value: float, **schema: str | float) -> ActionField:
        title = Phrase(N_("{name}: {title}"), name=action.target, title=title) if action.target else title
        title = Phrase(N_("{title} (action {number})"), title=title, number=index + 1) if has_namesake else title
        return ActionField(title, schema, value)

    time = Phrase(N_("Time of “{action}”"), action=Phrase(spec.title))
    yield "at_s", describe(time, action.at_ns / S, type="number", unit="s", minimum=0, maximum=document.duration_s)
    for param in spec.params:
        if not (param.choices or param.pattern):
            kind = "integer" if param.integer else "number"
            bounds = {"minimum": param.minimum, "maximum": param.maximum}
            yield f"params.{param.name}", describe(Phrase(param.title), action.params[param.name], type=kind, unit=param.unit, **bounds)
