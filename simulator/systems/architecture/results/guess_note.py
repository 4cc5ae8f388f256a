"""Adds a note to each verdict that rests on a value which an import had to guess."""

from collections.abc import Sequence
from typing import cast

from simulator.engine.words import N_
from simulator.systems.architecture.bottlenecks.bottleneck import FAULTS, Bottleneck
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.results.result_types import Verdicts

NOTE = N_("This rests on guessed values: {guesses}.")
WITH_NOTE = N_("{verdict} {note}")
_BOTH = N_("{first}; {rest}")
_TIME, _POOL = N_("the service time of {names}"), N_("the pool size of {names}")
_OPTIONS = {
    "cores": N_("the cores of {names}"),
    "instances": N_("the instances of {names}"),
    "arrivals": N_("the load from {names}"),
    **dict.fromkeys(("threads", "connections", "at_once"), _POOL),
    **dict.fromkeys(("endpoints", "steps", "work", "read", "write"), _TIME),
}
_OTHER = N_("other settings of {names}")
_MAX_NAMES = 3

Sentence = dict[str, object]
"""{"template", "values"}, where a value is text or another Sentence."""


def with_guess_note(verdicts: Verdicts, parts: Sequence[Drawn], limit: Bottleneck | None) -> Verdicts:
    """`verdicts` with the note after the bottleneck and after each negative verdict. A fault, such as a crash, needs no note.

    The guesses that count are those of the bottleneck and of the clients. Unless something is saturated, a negative verdict is a matter of
    latency, to which every component contributes.
    """
    if limit is None or limit.resource in (*FAULTS, "errors"):
        return verdicts
    objective = verdicts["objective"]
    failed = {"stability": not verdicts["stable"], "service": not verdicts["served"], "objective": objective and not objective["met"]}
    is_general = any(failed.values()) and not limit.saturated
    found = guesses([parts[limit.component], *(part for part in parts if is_general or part.kind == "clients")])
    if found is None:
        return verdicts
    note = NOTE.format(guesses=_english(found))
    noted = [name for name, applies in failed.items() if applies] + ["bottleneck_sentence"]
    changed: dict[str, object] = {
        **verdicts,
        "guess_note": note,
        "guess_note_template": NOTE,
        "guess_note_values": {"guesses": found},
        "guess_note_on": noted,
    }
    changed |= {name: WITH_NOTE.format(verdict=changed[name], note=note) for name in noted if name != "objective"}
    if objective and failed["objective"]:
        changed["objective"] = objective | {"sentence": WITH_NOTE.format(verdict=objective["sentence"], note=note)}
    return cast(Verdicts, changed)


def guesses(parts: Sequence[Drawn]) -> Sentence | None:
    """What is guessed about these components, by kind of option; None if nothing is."""
    names: dict[str, dict[str, None]] = {}
    for part in parts:
        for option in part.guessed:
            names.setdefault(_OPTIONS.get(option, _OTHER), {})[part.name] = None
    found: Sentence | None = None
    for template, listed in reversed(names.items()):
        shown = [*listed][:_MAX_NAMES] + ["…"] * (len(listed) > _MAX_NAMES)
        first: Sentence = {"template": template, "values": {"names": ", ".join(shown)}}
        found = {"template": _BOTH, "values": {"first": first, "rest": found}} if found else first
    return found


def _english(sentence: Sentence) -> str:
    values = cast(dict[str, Sentence | str], sentence["values"])
    return str(sentence["template"]).format(**{name: text if isinstance(text, str) else _english(text) for name, text in values.items()})
