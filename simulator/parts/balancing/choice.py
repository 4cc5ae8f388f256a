"""The `strategy` option: a union of the configs of all registered strategies, rebuilt when strategies are added or removed."""

from typing import TYPE_CHECKING, Annotated, TypeVar, Union, cast

from pydantic import Field

from simulator.parts.balancing.strategies import strategies
from simulator.parts.options import Option

OptionClass = TypeVar("OptionClass", bound=type[Option])

_marked: list[type[Option]] = []
_offered: list[tuple[type, ...]] = []
"""The strategy configs that the union currently contains."""
_first: list[tuple[type, ...]] = []
"""The strategy configs in `Balancing`."""


def has_strategy(option: OptionClass) -> OptionClass:
    """Mark an Option whose `strategy` field is a Balancing. Also mark each Option that contains it, innermost first."""
    _marked.append(option)
    if _offered != _first:  # strategies were added before the module of this Option was imported
        _rebuild(option)
    return option


def refresh_strategy_options() -> None:
    """Rebuild the marked Options if the set of registered strategies has changed."""
    if _offered == [configs := _strategy_configs()]:
        return
    _offered[:] = [configs]
    for option in _marked:
        _rebuild(option)


def _rebuild(option: type[Option]) -> None:
    if "strategy" in option.model_fields:
        option.model_fields["strategy"].annotation = _union(_offered[0])
    option.model_rebuild(force=True)


def _strategy_configs() -> tuple[type, ...]:
    return tuple(strategy.config for strategy in strategies().values())


def _union(configs: tuple[type, ...]) -> type:
    return cast(type, Union[configs])  # noqa: UP007  (the number of members varies)


if TYPE_CHECKING:

    class Balancing(Option):
        """The config of a strategy. At run time this is the union of all of them."""

        name: str

else:
    _first.append(_strategy_configs())
    _offered.extend(_first)
    Balancing = Annotated[_union(_offered[0]), Field(discriminator="name")]
