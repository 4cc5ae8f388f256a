"""Reads, sets and validates config options by dotted path, such as "strategy.name" or "servers.0.count"."""

from typing import TypeGuard

from pydantic import Field, JsonValue

from simulator.engine.words import N_
from simulator.scenarios.challenges.finding import figure
from simulator.scenarios.content import Label, Labels, Part, in_language
from simulator.scenarios.mistake import Mistake, Phrase

TAGS = ("law", "name")
"""Discriminator fields. Changing one resets the other fields of its object to their defaults."""

Value = bool | int | float | str


class Choice(Part):
    """An allowed value of an option, with its label."""

    value: Value
    title: Label | Labels


class EditableOption(Part):
    """An option that the player may change: to one of `choices`, or to a number from `least` to `most`."""

    path: str = Field(max_length=100)
    title: Label | Labels
    choices: list[Choice] | None = Field(default=None, min_length=2, max_length=30)
    least: float | None = None
    most: float | None = None

    def allows(self, value: object) -> TypeGuard[Value]:
        """Whether the option may be set to `value`."""
        if self.choices is not None:
            return any(type(choice.value) is type(value) and choice.value == value for choice in self.choices)
        if isinstance(value, bool) or not isinstance(value, (int, float)) or self.least is None or self.most is None:
            return False
        return self.least <= value <= self.most


def value_at(config: JsonValue, path: str) -> JsonValue:
    """The value at `path` in `config`. Raises KeyError if there is none."""
    for step in path.split("."):
        if isinstance(config, list) and step.isdecimal() and int(step) < len(config):
            config = config[int(step)]
        elif isinstance(config, dict) and step in config:
            config = config[step]
        else:
            raise KeyError(path)
    return config


def placed(config: dict[str, JsonValue], path: str, value: Value) -> dict[str, JsonValue]:
    """A copy of `config` with `value` at `path`."""
    step, _dot, rest = path.partition(".")
    if not rest and step in TAGS and config.get(step) != value:
        return {step: value}
    return {**config, step: _replaced(config.get(step), rest, value)}


def _replaced(node: JsonValue, path: str, value: Value) -> JsonValue:
    if not path:
        return value
    if isinstance(node, list):
        step, _dot, rest = path.partition(".")
        return [_replaced(item, rest, value) if str(index) == step else item for index, item in enumerate(node)]
    return placed(node if isinstance(node, dict) else {}, path, value)


def validated(option: EditableOption, value: object, field: str, language: str = "en") -> Value:
    """Return `value` if the player may set the option to it. Otherwise raise Mistake for `field`."""
    if option.allows(value):
        return value
    title = in_language(option.title, language)
    if option.choices is not None:
        raise Mistake(field, Phrase(N_("{title} must be one of the listed values."), title=title))
    raise Mistake(
        field,
        Phrase(
            N_("{title} must be a number from {least} to {most}."),
            title=title,
            least=figure(option.least or 0),
            most=figure(option.most or 0),
        ),
    )
