"""What must always and what must sometimes be so: properties that are looked at while a system runs."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import reduce


@dataclass(frozen=True, slots=True)
class Property:
    """One promise. `check(world)` is asked after every event in which a field of `watch` changed at some node.

    always: the check returns a Breach where the promise is broken, else None. Otherwise ("sometimes") it
    returns whether the thing has come about; it is not asked again once it has.
    watch may hold "operations": asked when a client's operation began or ended, and "health": when a
    node crashed, restarted, paused, resumed, joined or left.
    when: (dotted path of the Config, values): promised only where the option has one of them; None: always.
    started: asked only while no node has yet to start. Otherwise it is asked from the first change on, when the
    fields of others may still be as their `begin` left them (nodes start one by one, and again after a crash).
    ended: of "operations", asked only when one has ended and not when it begins.
    """

    key: str
    sentence: str
    watch: tuple[str, ...]
    check: Callable
    always: bool
    when: tuple[str, tuple[str, ...]] | None = None
    started: bool = False
    ended: bool = False

    def applies(self, options) -> bool:
        """Whether a run with this Config is held to it."""
        return self.when is None or reduce(getattr, self.when[0].split("."), options) in self.when[1]


class Breach:
    """A promise that was broken: a sentence marked with N_ and what stands in its {places}."""

    __slots__ = ("template", "values")

    def __init__(self, template: str, **values):
        self.template, self.values = template, values

    def __str__(self):
        return self.template.format(**self.values)


def always(sentence: str, watch: tuple[str, ...], when: tuple[str, tuple[str, ...]] | None = None,
           started: bool = False, ended: bool = False) -> Callable[[Callable], Property]:
    """Make the decorated function the check of a promise that must never be broken."""
    return lambda check: Property(check.__name__, sentence, watch, check, True, when, started, ended)


def sometimes(sentence: str, watch: tuple[str, ...], when: tuple[str, tuple[str, ...]] | None = None,
              started: bool = False, ended: bool = False) -> Callable[[Callable], Property]:
    """Make the decorated function the check of something that must come about in some run."""
    return lambda check: Property(check.__name__, sentence, watch, check, False, when, started, ended)


def list_properties(namespace: dict[str, object]) -> tuple[Property, ...]:
    """The properties among the globals of a module, in the order of their definition."""
    return tuple(value for value in namespace.values() if isinstance(value, Property))
