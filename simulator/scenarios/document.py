"""The Scenario document: what a Scenario is as JSON, and the one door through which it comes in."""

from typing import Any, Literal

from pydantic import BaseModel, Field, PrivateAttr

from simulator.engine.action import Action
from simulator.engine.clock import MAX_NS, S, ns_from_s, text_s
from simulator.engine.system import System, find_system, registered, system_named
from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.scenarios.action_validation import check_action, check_actions, same_cast
from simulator.scenarios.checked import check_stored_size, checked, dotted, load_checked
from simulator.scenarios.content import (  # noqa: F401  some are only passed on
    Beat, Hints, Label, Lane, Line, Lines, Part, Points, Prose, Proses, ScheduledAction, Turn, in_language, localized_lanes)
from simulator.scenarios.import_report import ImportEntries
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.option_paths import wrong_choice
from simulator.scenarios.pools import Pools
from simulator.scenarios.positions import Positions
from simulator.scenarios.proxy_origin import ProxyOrigin
from simulator.scenarios.size import check_size
from simulator.scenarios.stories import borrowed
from simulator.scenarios.trace_calibration import TraceCalibration
from simulator.scenarios.wants import one_of

import simulator.systems  # noqa: F401  makes every system available

FORMAT = "distviz-scenario/1"
MAX_ACTIONS = 1000
MAX_BEATS = 5
MAX_SEED = 2**53 - 1


class ScenarioDocument(Part):
    """A Scenario as JSON. Made by `parse`, which also checks Config and Actions and fills in defaults.

    `summary` is its line in the gallery, `concepts` its tags for the search (keys of the glossary, or any words).
    `order` is the place in the gallery, `compare` the lanes of a Comparison that the Scenario suggests, `objective` its
    SLO, against which its load is checked. `beats` tell its story, in order of time; the last may ask for something.
    `compare_by_default`: it was saved from a comparison, so its form begins with those lanes.
    `keep_beats` keeps the beats of a built-in Scenario although the setup differs from the one that they were written for.
    `proxy` describes the proxy configuration that the options were read from. `positions` places a diagram's components.
    `pools` has the other pools of that configuration.
    `calibration` compares the latencies of a diagram, as it was imported, with those in its traces.
    `import_report` lists what became of each field of those traces, or of a Compose file or manifests.
    After `parse`, `config` is canonical: every default is spelled out, so equal set-ups are equal.
    """

    format: Literal["distviz-scenario/1"]
    system: str = Field(max_length=100)
    title: Line | Lines = "Untitled"
    summary: Line | Lines | None = None
    concepts: list[Label] | None = Field(default=None, max_length=20)
    text: Prose | Proses = ""
    watch_for: Prose | Points | Hints = ""
    config: dict[str, Any] = Field(default_factory=dict)
    seed: int = Field(default=1, ge=0, le=MAX_SEED)
    duration_s: float = Field(default=60, ge=0.001, le=MAX_NS / S)
    warm_up_s: float = Field(default=0, ge=0, le=MAX_NS / S)
    actions: list[ScheduledAction] = Field(default_factory=list, max_length=MAX_ACTIONS)
    order: int = Field(default=1000, ge=0, le=1000)
    compare: list[Lane] | None = Field(default=None, min_length=2, max_length=4)
    compare_by_default: bool | None = None
    objective: Objective | None = None
    beats: list[Beat] | None = Field(default=None, min_length=1, max_length=MAX_BEATS)
    keep_beats: bool | None = None
    proxy: ProxyOrigin | None = None
    pools: Pools | None = None
    positions: Positions | None = None
    calibration: TraceCalibration | None = None
    import_report: ImportEntries | None = None
    _options: Any = PrivateAttr(default=None)
    _replays: Any = PrivateAttr(default=None)
    _deeds: Any = PrivateAttr(default=None)

    @property
    def options(self) -> BaseModel:
        """The Config as the system's own model."""
        return self._options

    @property
    def duration_ns(self) -> int:
        """How long the Run lasts, in simulated ns."""
        return ns_from_s(self.duration_s)

    @property
    def warm_up_ns(self) -> int:
        """How much of the beginning the statistics leave out, in ns."""
        return ns_from_s(self.warm_up_s)

    @property
    def facts(self) -> System:
        """The System as it registered itself."""
        return system_named(self.system)

    def deeds(self) -> list[Action]:
        """The scheduled Actions as the engine takes them, in the order given."""
        if self._deeds is None or self._deeds[0] is not self.actions:  # the cells of an experiment share theirs
            self._deeds = self.actions, [Action(item.at_ns, item.kind, item.target, item.params) for item in self.actions]
        return list(self._deeds[1])

    def document(self) -> dict:
        """The JSON that `parse` turns into an equal ScenarioDocument. It is a copy, which the caller may change."""
        return self.model_dump(mode="json", by_alias=True, exclude_none=True)

    def first_pool(self) -> "ScenarioDocument":
        """The same without the other pools of its proxy."""
        return self.model_copy(update={"pools": None}) if self.pools else self

    def recordings(self) -> list[str]:
        """The keys of the Recordings that the Config names."""
        return sorted(self.replays())

    def replays(self) -> dict[str, dict]:
        """By the key of each Recording what of the Config names it, and says how it is to be replayed."""
        found = self._replays
        if found is None:
            found = self._replays = {}
            _find_naming(self.config, "recording", found)
        return found

    def told(self, language: str) -> dict:
        """title, text and watch_for (a list) in `language` ("en", "zh-hans"), English where it has no other.

        Where nothing is said of what to look for, the beats say it.
        """
        points = in_language(self.watch_for, language)
        points = [points] if isinstance(points, str) else list(points)
        return {"title": in_language(self.title, language), "text": in_language(self.text, language),
                "watch_for": [p for p in points if p] or [beat["text"] for beat in self.story(language)]}

    def story(self, language: str) -> list[dict[str, Any]]:
        """The beats in `language` as plain data, in order of time: {"at_ns", "title", "text", "turn": what the last one asks for | null}."""
        return [beat.localized(language) for beat in self.beats or ()]

    def lanes(self, language: str) -> list[dict]:
        """The suggested lanes as {"title", "config"}, titles in `language`; empty where none are suggested."""
        return localized_lanes(self.compare, language)


def parse(raw: dict | str | bytes) -> ScenarioDocument:
    """The Scenario in `raw`, checked to the last field. Mistake names the first that is wrong.

    The story of a built-in Scenario is left out where the set-up is another: it might not be true here. `keep_beats` prevents that.
    """
    document = load_checked(ScenarioDocument, raw)
    if find_system(document.system) is None:
        raise Mistake("system", Phrase(N_("The system {name} is neither built in nor loaded: {said}"), name=document.system,
                                       said=wrong_choice("system", document.system, registered())))
    _check_warm_up(document)
    if document.objective is not None and document.facts.kernel != "traffic" and document.facts.experiments.replicate is None:
        raise Mistake("objective", Phrase(N_("objective must be omitted: {system} has no request load to measure against an SLO."), system=document.system))
    made = _configured(document, document.config)
    if made.config != document.config:  # validators skip defaults, which may contradict what was given: a minimum above the default maximum
        checked(document.facts.config, made.config, "config")
    check_stored_size(made.first_pool().document())
    _check_lanes("compare", made, made.compare)
    return _with_story(made)


def configured(document: ScenarioDocument, config: dict) -> ScenarioDocument:
    """`document` with `config`, tidy JSON, in place of its own, and without lanes and story. Mistake as `parse` says it.

    A thousand cells of an experiment differ in their Configs alone, so nothing else is read again.
    """
    return _configured(document.model_copy(update={"compare": None, "beats": None, "pools": None}), config, document.options)


def rescheduled(document: ScenarioDocument, duration_s: float, warm_up_s: float, actions: list[dict]) -> ScenarioDocument:
    """`document`, which has no story, with other times and Actions. Mistake as `parse` says it, but the Config is not read again."""
    given = {"format": FORMAT, "system": document.system, "duration_s": duration_s, "warm_up_s": warm_up_s, "actions": actions}
    timed = load_checked(ScenarioDocument, given)
    _check_warm_up(timed)
    made = document.model_copy(update={"duration_s": timed.duration_s, "warm_up_s": timed.warm_up_s,
                                       "actions": _checked_actions(timed, document.options)})
    _check_size(made)
    return made


def _check_warm_up(document: ScenarioDocument) -> None:
    if document.warm_up_ns >= document.duration_ns:
        sentence = N_("warm_up_s must be shorter than duration_s: the scenario's warm-up is {warm_up} s and its duration is {duration} s. "
                      "Shorten the warm-up, for example with warm_up_s={shorter}.")
        raise Mistake("warm_up_s", Phrase(sentence, warm_up=f"{document.warm_up_s:.12g}", duration=f"{document.duration_s:.12g}",
                                          shorter=f"{document.duration_s / 5:.6g}"))


def _checked_actions(document: ScenarioDocument, options: BaseModel) -> list[ScheduledAction]:
    actions = check_actions(document.facts, options, [item.model_dump() for item in document.actions], document.duration_ns)
    return [ScheduledAction(**action.document()) for action in actions]


def _check_size(document: ScenarioDocument) -> None:
    if not document.recordings():  # what they hold is known only when they are at hand: play.prepare looks
        check_size(document, document.deeds(), {})


def _configured(document: ScenarioDocument, config: dict, before: BaseModel | None = None) -> ScenarioDocument:
    """`document` with all that a Config decides; before: the Config for which its actions were checked already."""
    options = checked(document.facts.config, config, "config")
    actions = document.actions
    if before is None or not same_cast(document.facts, options, before):
        actions = _checked_actions(document, options)
    made = document.model_copy(update={"config": options.model_dump(mode="json"), "actions": actions})
    made._options, made._replays = options, None
    _check_size(made)
    return made


def merged(config: dict, overrides: dict) -> dict:
    """`config` with `overrides` laid over it, object by object.

    Where an override names another "law" or "name" than the config has, its object replaces the
    old one, for the two have different fields. Lists are replaced whole.
    """
    result = dict(config)
    for name, value in overrides.items():
        old = result.get(name)
        both = isinstance(old, dict) and isinstance(value, dict)
        result[name] = merged(old, value) if both and is_same_kind(old, value) else value
    return result


def bare(raw: dict[str, Any]) -> dict[str, Any]:
    """A Scenario as JSON without what holds for it alone, and for nothing that is made from it: its lanes, story and other pools."""
    return {name: value for name, value in raw.items() if name not in ("compare", "compare_by_default", "beats", "keep_beats", "summary", "pools")}


def without_pools(raw: dict[str, Any]) -> dict[str, Any]:
    """A Scenario as JSON without the other pools of its proxy. Only a stress test and a search for a fix use them."""
    return {name: value for name, value in raw.items() if name != "pools"}


def with_config(document: ScenarioDocument, overrides: dict, prefix: str = "config", actions: list[dict] | None = None) -> ScenarioDocument:
    """`document` with `overrides` laid over its Config: a lane of a Comparison. Mistake below `prefix`. actions: replace its own."""
    raw = bare(document.first_pool().document()) | {"config": merged(document.config, overrides)}
    if actions is not None:
        raw["actions"] = actions
    try:
        return parse(raw)
    except Mistake as mistake:
        raise _elsewhere(mistake, prefix) from None


def _elsewhere(mistake: Mistake, prefix: str) -> Mistake:
    """The same Mistake, with "config" at the head of its field replaced by `prefix`."""
    head, _dot, rest = mistake.field.partition(".")
    if head != "config" or prefix == "config":
        return mistake
    field = dotted((rest,) if rest else (), prefix)
    values = mistake.sentence.values | ({"field": field} if "field" in mistake.sentence.values else {})
    return Mistake(field, Phrase(mistake.sentence.template, **values), mistake.status)


def _check_lanes(field: str, document: ScenarioDocument, lanes: list[Lane] | None) -> None:
    document = document.model_copy(update={"proxy": None, "pools": None}) if document.proxy else document  # large, and checked already
    for index, lane in enumerate(lanes or ()):
        with_config(document, lane.config, f"{field}.{index}.config")


def _with_story(document: ScenarioDocument) -> ScenarioDocument:
    told = document.model_dump(mode="json", by_alias=True, include={"beats", "system", "seed", "duration_s", "actions"})
    beats = told.pop("beats")
    if beats and not document.keep_beats and borrowed(beats, told | {"config": document.config}):
        return document.model_copy(update={"beats": None})
    _check_beats(document)
    return document


def _check_beats(document: ScenarioDocument) -> None:
    """Beats are in order and within the run, and only the last one asks for something, which can be done at that time."""
    beats = document.beats or []
    for index, beat in enumerate(beats):
        field = f"beats.{index}"
        if beat.at_ns >= document.duration_ns:
            raise Mistake(f"{field}.at_ns", Phrase(N_("{field} must be within the run: at least 0 and less than {end_ns} ({end})."),
                                                   field=f"{field}.at_ns", end_ns=document.duration_ns, end=text_s(document.duration_ns)))
        if index and beat.at_ns <= beats[index - 1].at_ns:
            raise Mistake(f"{field}.at_ns", Phrase(N_("{field} must be later than the previous beat."), field=f"{field}.at_ns"))
        if beat.turn is not None and index < len(beats) - 1:
            raise Mistake(f"{field}.turn", Phrase(N_("{field} must be omitted: only the last beat can prompt the viewer to act."), field=f"{field}.turn"))
    if beats and beats[-1].turn is not None:
        _check_turn(document, beats[-1].at_ns, beats[-1].turn, f"beats.{len(beats) - 1}.turn")


def _check_turn(document: ScenarioDocument, at_ns: int, turn: Turn, field: str) -> None:
    if sum(wish is not None for wish in (turn.action, turn.compare, turn.view)) != 1:
        raise Mistake(field, Phrase(N_("{field} must have exactly one of: action, compare, view."), field=field))
    if turn.action is not None:
        others = [item.model_dump() for item in document.actions]
        wish = {"at_ns": at_ns} | turn.action.model_dump(exclude_none=True)
        check_action(document.facts, document.options, wish, document.duration_ns, others, f"{field}.action")
    if turn.view not in (None, "results") and document.facts.kernel != "actors":
        raise Mistake(f"{field}.view", Phrase(N_("{field} must be {wanted}."), field=f"{field}.view", wanted=one_of(["results"])))
    _check_lanes(f"{field}.compare", document, turn.compare)


def is_same_kind(old: dict, new: dict) -> bool:
    """Whether `merged` lays `new` over `old`, rather than replacing it."""
    return all(tag not in new or new[tag] == old.get(tag) for tag in ("law", "name"))


def _find_naming(value: dict | list, name: str, found: dict[str, dict]) -> None:
    """Into `found`, every object below `value` that has a text called `name`, by that text."""
    if isinstance(value, dict):
        if isinstance(value.get(name), str):
            found[value[name]] = value
        value = value.values()
    for one in value:
        if one.__class__ is dict or one.__class__ is list:  # this is asked of each option of each cell of an experiment
            _find_naming(one, name, found)
