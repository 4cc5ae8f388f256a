"""The `strategy` option: a union of the configs of all registered strategies, rebuilt when strategies are added or removed."""

from typing import TYPE_CHECKING, Annotated, Any, TypeVar, Union

from pydantic import Field

from simulator.parts.balancing.strategies import strategies
from simulator.parts.options import Option

Chooser = TypeVar("Chooser", bound=type[Option])

_choosers: list[type[Option]] = []
_offered: list[tuple[type, ...]] = []
"""The strategy configs that the union currently contains."""


def chooses(option: Chooser) -> Chooser:
    """Mark an Option whose `strategy` field is a Balancing. Also mark each Option that contains it, innermost first."""
    _choosers.append(option)
    return option


def offer_all() -> None:
    """Rebuild the marked Options if the set of registered strategies has changed."""
    if _offered == [known := _known()]:
        return
    _offered[:] = [known]
    for option in _choosers:
        if "strategy" in option.model_fields:
            option.model_fields["strategy"].annotation = _one_of(known)
        option.model_rebuild(force=True)


def _known() -> tuple[type, ...]:
    return tuple(strategy.config for strategy in strategies().values())


def _one_of(configs: tuple[type, ...]) -> Any:
    return Union[configs]  # noqa: UP007  (there may be any number)


if TYPE_CHECKING:
    Balancing = Any
else:
    _offered.append(_known())
    Balancing = Annotated[_one_of(_offered[0]), Field(discriminator="name")]
