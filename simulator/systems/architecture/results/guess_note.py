"""Adds a note to each verdict that rests on a value which an import had to guess, or on a limit that it could not find."""

from collections.abc import Collection, Mapping, Sequence
from typing import TypedDict

from simulator.engine.words import N_
from simulator.systems.architecture.bottlenecks.bottleneck import FAULTS, Bottleneck
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.options.unknown_limits import NAMES, Limit
from simulator.systems.architecture.results.result_types import NotedVerdict, Verdicts

NOTE = N_("This rests on guessed values: {guesses}.")
LIMIT_NOTE = N_("This rests on an unknown limit: {limit}. The traces show at least {bound} per instance, and this run may need more.")
BOTH_NOTES = N_(
    "This rests on an unknown limit: {limit}. The traces show at least {bound} per instance, and this run may need more. It also "
    "rests on guessed values: {guesses}."
)
WITH_NOTE = N_("{verdict} {note}")
_BOTH = N_("{first}; {rest}")
_TIME, _POOL = N_("the service time of {names}"), N_("the pool size of {names}")
_OPTIONS = {
    "cores": N_("the cores of {names}"),
    "instances": N_("the instances of {names}"),
    "arrivals": N_("the load from {names}"),
    "speed": N_("the CPU time of {names}, which its spans show only in part"),
    **dict.fromkeys(("threads", "connections", "at_once"), _POOL),
    **dict.fromkeys(("endpoints", "steps", "work", "read", "write"), _TIME),
}
_OTHER = N_("other settings of {names}")
_MAX_NAMES, _SAFE_UTILISATION = 3, 0.7


class Sentence(TypedDict):
    """A template, marked with N_, and its values."""

    template: str
    values: dict[str, "Sentence | str"]


def with_guess_note(verdicts: Verdicts, parts: Sequence[Drawn], limit: Bottleneck | None, exceeded: Limit | None = None) -> Verdicts:
    """`verdicts` with the note after the bottleneck and after each negative verdict. A fault, such as a crash, needs no note.

    The guesses that count are those of the bottleneck and of the clients. Unless something is saturated, a negative verdict is a matter of
    latency, to which every component contributes. If the run `exceeded` the lower bound of a limit, positive verdicts get the note too.
    """
    objective = verdicts["objective"]
    passed: dict[NotedVerdict, bool] = {"stability": verdicts["stable"], "service": verdicts["served"]}
    if objective:
        passed["objective"] = bool(objective["met"])
    values: dict[str, Sentence | str] = {}
    affected: set[str] = set()
    has_cause = limit is not None and limit.resource not in (*FAULTS, "errors")
    if limit and has_cause:
        is_general = not all(passed.values()) and not limit.saturated
        if found := guesses([*_causes(parts, limit), *(part for part in parts if is_general or part.kind == "clients")]):
            values["guesses"] = found
            is_close = _may_be_nearly_full(parts[limit.component], limit)
            affected |= {name for name, is_positive in passed.items() if is_close or not is_positive}
    if exceeded and (verdicts["served"] or (verdicts["stable"] and has_cause)):
        named: Sentence = {"template": NAMES[exceeded.option], "values": {"name": exceeded.name, "target": exceeded.target}}
        values |= {"limit": named, "bound": f"{exceeded.value:,}"}
        affected |= {name for name, is_positive in passed.items() if is_positive}
    if not values:
        return verdicts
    noted = [name for name in passed if name in affected]
    if has_cause:
        noted.append("bottleneck_sentence")
    return _noted(verdicts, values, noted)


def _may_be_nearly_full(part: Drawn, limit: Bottleneck) -> bool:
    """Whether the bottleneck would be so busy at its lowest speed that the traces cannot vouch for a positive verdict."""
    return part.kind == "service" and "speed" in part.guessed and limit.utilisation > _SAFE_UTILISATION * (part.min_speed or 1.0)


def _causes(parts: Sequence[Drawn], limit: Bottleneck) -> list[Drawn]:
    """The components whose guesses decide the bottleneck. Threads and connections fill up however many cores there are."""
    if limit.resource not in ("threads", "connection_pool", "max_connections"):
        return [parts[limit.component]]
    ends = [parts[number] for number in (limit.target, limit.component) if number >= 0]
    return [part.model_copy(update={"guessed": [option for option in part.guessed if option != "cores"]}) for part in ends]


def _noted(verdicts: Verdicts, values: dict[str, Sentence | str], noted: list[NotedVerdict]) -> Verdicts:
    template = NOTE if "limit" not in values else BOTH_NOTES if "guesses" in values else LIMIT_NOTE
    note, objective = _english({"template": template, "values": values}), verdicts["objective"]
    changed: Verdicts = {
        **verdicts,
        "guess_note": note,
        "guess_note_template": template,
        "guess_note_values": {**values},
        "guess_note_on": noted,
    }
    for name in noted:
        if name != "objective":
            changed[name] = WITH_NOTE.format(verdict=changed[name], note=note)
        elif objective:
            changed["objective"] = objective | {"sentence": WITH_NOTE.format(verdict=objective["sentence"], note=note)}
    return changed


def guesses(parts: Sequence[Drawn]) -> Sentence | None:
    """What is guessed about these components, by kind of option; None if nothing is."""
    names: dict[str, dict[str, None]] = {}
    for part in parts:
        for option in part.guessed:
            names.setdefault(_OPTIONS.get(option, _OTHER), {})[part.name] = None
    return grouped(names)


def grouped(names: Mapping[str, Collection[str]]) -> Sentence | None:
    """The first few names in each template, one template after the other."""
    found: Sentence | None = None
    for template, listed in reversed([*names.items()]):
        shown = [*listed][:_MAX_NAMES] + ["…"] * (len(listed) > _MAX_NAMES)
        first: Sentence = {"template": template, "values": {"names": ", ".join(shown)}}
        found = {"template": _BOTH, "values": {"first": first, "rest": found}} if found else first
    return found


def _english(sentence: Sentence) -> str:
    texts = {name: text if isinstance(text, str) else _english(text) for name, text in sentence["values"].items()}
    return sentence["template"].format(**texts)
