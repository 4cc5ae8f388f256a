"""The JSON document of a challenge, and its parser."""

from collections.abc import Mapping
from typing import Annotated, Any, Literal, TypedDict

from pydantic import Field, PrivateAttr

from simulator.engine.action import Action
from simulator.engine.system import System
from simulator.engine.words import N_
from simulator.scenarios.action_validation import check_action
from simulator.scenarios.challenges.goals import (
    BugGoal,
    ConsistencyGoal,
    EventGoal,
    GaugeGoal,
    Goal,
    InvariantGoal,
    MeasureGoal,
    ObjectiveGoal,
    ServersGoal,
)
from simulator.scenarios.challenges.options import Value, placed, validated, value_at
from simulator.scenarios.challenges.rules import Rules
from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.content import Line, Lines, Part, Prose, Proses, ScheduledAction, Sentence, Sentences, in_language
from simulator.scenarios.document import ScenarioDocument, bare, configured
from simulator.scenarios.document import parse as parse_scenario
from simulator.scenarios.library import builtin_scenario
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.program_replay import refuse_program
from simulator.scenarios.wants import one_of

FORMAT = "distviz-challenge/1"
NO_RECORDING = N_("A challenge cannot use a recording, because players may not have access to it.")
MAX_HINTS = 6


class Attempt(Part):
    """An attempt to solve a challenge.

    options: changed options by path. journal: manual actions. answer: the planted bug that the player identifies. why: an explanation of
    the attempt, or of why it fails.
    """

    options: dict[str, Value] = Field(default_factory=dict)
    journal: list[ScheduledAction] = Field(default_factory=list, max_length=200)
    answer: str = Field(default="", max_length=80)
    why: Prose | Proses = ""

    def actions(self) -> tuple[Action, ...]:
        """The journal as engine actions."""
        return tuple(Action(item.at_ns, item.kind, item.target, item.params) for item in self.journal)


class ChallengeTexts(TypedDict):
    """The texts of a challenge in one language."""

    title: str
    text: str
    lesson: str
    hints: list[str]


class ChallengeDocument(Part):
    """A challenge document. Create it with `parse`.

    level: from 1 (introductory) to 3 (hard). scenario: the key of a built-in scenario, or a document; after `parse` it is the document,
    with the challenge's title. goals: all must be met. lesson: shown once the challenge is solved. solution: an attempt that passes.
    failures: instructive attempts that do not.
    """

    format: Literal["distviz-challenge/1"]
    title: Line | Lines
    text: Prose | Proses = ""
    level: int = Field(default=1, ge=1, le=3)
    order: int = Field(default=1000, ge=0, le=1000)
    hints: list[Sentence | Sentences] = Field(default_factory=list, max_length=MAX_HINTS)
    lesson: Prose | Proses = ""
    scenario: str | dict[str, object]
    rules: Rules = Field(default_factory=Rules)
    goals: Annotated[list[Goal], Field(min_length=1, max_length=8)]
    solution: Attempt
    failures: list[Attempt] = Field(default_factory=list, max_length=5)
    _played: ScenarioDocument = PrivateAttr()

    @property
    def played(self) -> ScenarioDocument:
        """The scenario that every player starts from."""
        return self._played

    @property
    def facts(self) -> System:
        """The scenario's system."""
        return self._played.facts

    def document(self) -> dict[str, Any]:
        """The JSON that `parse` turns into an equal challenge."""
        return self.model_dump(mode="json", by_alias=True, exclude_none=True) | {"scenario": self._played.document()}

    def localized(self, language: str) -> ChallengeTexts:
        """The title, text, lesson and hints in `language`."""
        return {
            "title": in_language(self.title, language),
            "text": in_language(self.text, language),
            "lesson": in_language(self.lesson, language),
            "hints": [in_language(hint, language) for hint in self.hints],
        }

    def with_options(self, options: Mapping[str, object], field: str = "options") -> ScenarioDocument:
        """The scenario with a player's options applied. Raises Mistake, with a path below `field`, if a change is not allowed."""
        editable = {option.path: option for option in self.rules.options}
        config = self._played.config
        for path, value in options.items():
            if path not in editable:
                raise Mistake(f"{field}.{path}", Phrase(N_("{path} cannot be changed in this challenge."), path=path))
            config = placed(config, path, validated(editable[path], value, f"{field}.{path}"))
        return configured(self._played, config) if options else self._played


def parse(raw: dict[str, Any] | str | bytes) -> ChallengeDocument:
    """Parse and validate a challenge. Raises Mistake for the first invalid field.

    The stored solution is not run here; see grading.py.
    """
    document = checked(ChallengeDocument, loaded(raw))
    scenario = _scenario(document)
    challenge = document.model_copy(update={"scenario": scenario.document()})
    challenge._played = scenario
    _check_rules(challenge)
    for number, goal in enumerate(challenge.goals):
        _check_goal(goal, scenario, f"goals.{number}")
    for field, attempt in [
        ("solution", challenge.solution),
        *((f"failures.{number}", failure) for number, failure in enumerate(challenge.failures)),
    ]:
        _check_attempt(challenge, attempt, field)
    return challenge


def _scenario(document: ChallengeDocument) -> ScenarioDocument:
    """The challenge's scenario without its text and story, which would give away the solution."""
    raw = document.scenario
    if isinstance(raw, str):
        named = builtin_scenario(raw)
        if named is None:
            raise Mistake("scenario", Phrase(N_("scenario: there is no built-in scenario {key}."), key=raw))
        raw = named.document()
    title = document.title if isinstance(document.title, str) else document.title.model_dump(by_alias=True)
    texts = {"title": title, "text": "", "watch_for": ""}
    try:
        scenario = parse_scenario(bare({"format": "distviz-scenario/1"} | raw) | texts)
    except Mistake as mistake:
        raise Mistake(f"scenario.{mistake.field}", Phrase(N_("Invalid scenario: {said}"), said=mistake.sentence), mistake.status) from None
    refuse_program(scenario)
    if scenario.recordings():
        raise Mistake("scenario", NO_RECORDING)
    return scenario


def _check_rules(document: ChallengeDocument) -> None:
    kinds = [spec.kind for spec in document.facts.actions]
    for number, kind in enumerate(document.rules.actions):
        _require_one_of(f"rules.actions.{number}", kind, kinds)
    for number, option in enumerate(document.rules.options):
        field = f"rules.options.{number}"
        try:
            value = value_at(document.played.config, option.path)
        except KeyError:
            sentence = N_("{field}: the scenario has no option {path}.")
            raise Mistake(f"{field}.path", Phrase(sentence, field=f"{field}.path", path=option.path)) from None
        if not option.allows(value):
            raise Mistake(field, Phrase(N_("{field} must allow the scenario's initial value: {value}."), field=field, value=str(value)))


def _check_goal(goal: Goal, scenario: ScenarioDocument, field: str) -> None:
    """Check that the property, gauge, metric or feature that a goal refers to exists in the scenario."""
    system, traffic = scenario.facts, scenario.facts.kernel == "traffic"
    applicable = [prop for prop in system.actors.properties if prop.applies(scenario.options)]
    keys = {always: [prop.key for prop in applicable if prop.always == always] for always in (True, False)}
    if isinstance(goal, InvariantGoal) and (goal.property or not keys[True]):
        _require_one_of(f"{field}.property", goal.property, keys[True])
    elif isinstance(goal, EventGoal):
        _require_one_of(f"{field}.property", goal.property, keys[False])
    elif isinstance(goal, GaugeGoal):
        _require_one_of(f"{field}.gauge", goal.gauge, list(system.reporting.gauges))
    elif isinstance(goal, MeasureGoal):
        _require_one_of(f"{field}.measure", goal.measure, [measure.at for measure in system.reporting.measures])
    elif isinstance(goal, BugGoal) and scenario.config.get("faulty", "none") == "none":
        raise Mistake(field, Phrase(N_("{field}: the scenario has no planted bug."), field=field))
    elif isinstance(goal, ObjectiveGoal) and scenario.objective is None:
        raise Mistake(field, Phrase(N_("{field}: the scenario has no SLO."), field=field))
    elif (isinstance(goal, ServersGoal) and not traffic) or (isinstance(goal, ConsistencyGoal) and (traffic or system.reporting.unjudged)):
        raise Mistake(field, Phrase(N_("{field}: not available in this system."), field=field))
    if isinstance(goal, GaugeGoal | MeasureGoal) and goal.at_least is None and goal.at_most is None:
        raise Mistake(field, Phrase(N_("{field} must have at_least or at_most."), field=field))


def _check_attempt(document: ChallengeDocument, attempt: Attempt, field: str) -> None:
    scenario = document.with_options(attempt.options, f"{field}.options")
    rows = [item.model_dump() for item in attempt.journal]
    others = [*(item.model_dump() for item in scenario.actions), *rows]
    for number, row in enumerate(rows):
        check_action(scenario.facts, scenario.options, row, scenario.duration_ns, others, f"{field}.journal.{number}")


def _require_one_of(field: str, value: str, known: list[str]) -> None:
    if value not in known:
        raise Mistake(field, Phrase(N_("{field} must be {wanted}."), field=field, wanted=one_of(known or ["-"])))
