"""What the verdict on an edit rests on."""

from dataclasses import replace
from typing import NamedTuple, cast
from weakref import WeakKeyDictionary

from simulator.engine.words import N_
from simulator.importers.proxies.redaction import write_name
from simulator.reports.sentences import shortlist
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Fact
from simulator.studies.edit.variants import PoolVariant, Variant
from simulator.studies.edit.verdict.table import build_grid
from simulator.studies.stress.balancer.plan import Details
from simulator.studies.stress.verdict import guesses
from simulator.studies.stress.verdict.balancer import conditions
from simulator.studies.stress.verdict.model import Input

_GUESS = N_("{value} (a guess)")
_MOVED = N_("Requests to {routes} move from {old} to {new}, and are assumed to need the same work there.")
_STATED = N_("Poisson arrivals and exponential service times")
_NOT_REPRODUCED = N_("a replay that does not reproduce the log")


class Conditions(NamedTuple):
    """general: the assumptions that the headline has to mark. misses_log: the replay of the base does not reproduce its log."""

    general: list[str]
    assumptions: list[str]
    warnings: list[str]
    misses_log: bool


_described: WeakKeyDictionary[PoolVariant, Conditions] = WeakKeyDictionary()


def describe_conditions(base: PoolVariant) -> Conditions:
    """They are worded once for all edits."""
    if base not in _described:
        _described[base] = _build_conditions(base)
    return _described[base]


def describe_moves(edited: Variant) -> list[str]:
    """A sentence for each pair of pools between which the edit moves requests."""
    endpoints: dict[tuple[str, str], list[str]] = {}
    for source, move in edited.moves:
        endpoints.setdefault((source.name, write_name(move.pool)), []).extend(move.endpoints)
    return [Phrase(_MOVED, routes=shortlist(list(dict.fromkeys(names))), old=old, new=new) for (old, new), names in endpoints.items()]


def describe_inputs(details: Details) -> tuple[Input, ...]:
    """Unlike a stress test, a comparison does not vary its guesses."""
    inputs = []
    for item in guesses.describe_inputs(details.get("guesses")):
        text = guesses.format_fact(cast(Fact, item.key), item.value)
        inputs.append(replace(item, low=item.value, high=item.value, text=Phrase(_GUESS, value=text) if item.is_guessed else text))
    return tuple(inputs)


def _build_conditions(base: PoolVariant) -> Conditions:
    certain, log = base.details.copy(), base.planned.pilot["log"]
    certain.pop("guesses", None)
    grid = replace(build_grid(base), details=certain)
    is_stated = base.planned.is_stated
    misses_log = bool(log and log["withheld"])
    return Conditions(
        [*([] if is_stated else conditions.list_general(grid)), *[Phrase(_NOT_REPRODUCED)] * misses_log],
        [*[Phrase(_STATED)] * is_stated, *(item.text for item in describe_inputs(base.details)), *conditions.list_setup_assumptions(grid)],
        [*conditions.list_setup_warnings(grid), *conditions.list_input_warnings(grid)],
        misses_log,
    )
