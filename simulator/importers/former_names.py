"""Keeps the released names of the importers' arguments and fields working beside the current ones."""

from collections.abc import Callable
from functools import wraps
from operator import attrgetter
from typing import ParamSpec, TypeVar, cast

P = ParamSpec("P")
T = TypeVar("T")


def former_arguments(**current_by_former: str) -> Callable[[Callable[P, T]], Callable[P, T]]:
    """Decorate a function so that it also accepts the former names of its keyword arguments."""

    def decorate(function: Callable[..., T]) -> Callable[P, T]:
        @wraps(function)
        def translated(*args: object, **kwargs: object) -> T:
            renamed = {current: kwargs.pop(former) for former, current in current_by_former.items() if former in kwargs}
            return function(*args, **(kwargs | renamed))

        return cast(Callable[P, T], translated)

    return decorate


def former_fields(**current_by_former: str) -> Callable[[type[T]], type[T]]:
    """Decorate a dataclass so that its fields can also be read and passed under their former names."""

    def decorate(cls: type[T]) -> type[T]:
        members = {former: property(attrgetter(current)) for former, current in current_by_former.items()}
        for name, member in {**members, "__init__": former_arguments(**current_by_former)(cls.__init__)}.items():
            setattr(cls, name, member)
        return cls

    return decorate
