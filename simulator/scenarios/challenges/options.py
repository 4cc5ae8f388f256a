"""Reads, sets and validates config options by dotted path, such as "strategy.name" or "servers.0.count"."""

from typing import Any

from pydantic import Field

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


class Freedom(Part):
    """An option that the player may change: to one of `choices`, or to a number from `least` to `most`."""

    path: str = Field(max_length=100)
    title: Label | Labels
    choices: list[Choice] | None = Field(default=None, min_length=2, max_length=30)
    least: float | None = None
    most: float | None = None

    def allows(self, value: Any) -> bool:
        """Whether the option may be set to `value`."""
        if self.choices is not None:
            return any(type(choice.value) is type(value) and choice.value == value for choice in self.choices)
        if isinstance(value, bool) or not isinstance(value, (int, float)) or self.least is None or self.most is None:
            return False
        return self.least <= value <= self.most


def value_at(config: Any, path: str) -> Any:
    """The value at `path` in `config`. Raises KeyError if there is none."""
    for step in path.split("."):
        if isinstance(config, list) and step.isdecimal() and int(step) < len(config):
            config = config[int(step)]
        elif isinstance(config, dict) and step in config:
            config = config[step]
        else:
            raise KeyError(path)
    return config


def placed(config: Any, path: str, value: Value) -> Any:
    """A copy of `config` with `value` at `path`."""
    step, _dot, rest = path.partition(".")
    if isinstance(config, list):
        return [placed(item, rest, value) if rest and str(place) == step else value if str(place) == step else item
                for place, item in enumerate(config)]
    if rest:
        return {**config, step: placed(config.get(step, {}), rest, value)}
    if step in TAGS and config.get(step) != value:
        return {step: value}
    return {**config, step: value}


def check(freedom: Freedom, value: Any, field: str, language: str = "en") -> None:
    """Raise Mistake for `field` if the player may not set the option to `value`."""
    if freedom.allows(value):
        return
    title = in_language(freedom.title, language)
    if freedom.choices is not None:
        raise Mistake(field, Phrase(N_("{title} must be one of the listed values."), title=title))
    raise Mistake(field, Phrase(N_("{title} must be a number from {least} to {most}."), title=title, least=figure(freedom.least or 0),
                                most=figure(freedom.most or 0)))
