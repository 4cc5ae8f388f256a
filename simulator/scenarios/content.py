"""The parts of a scenario document: bilingual texts, scheduled actions, lanes and beats."""

from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field, GetPydanticSchema, JsonValue

from simulator.engine.clock import MAX_NS

MAX_TITLE = 200
Line = Annotated[str, Field(min_length=1, max_length=MAX_TITLE)]
Prose = Annotated[str, Field(max_length=5000)]
Label = Annotated[str, Field(min_length=1, max_length=40)]
Sentence = Annotated[str, Field(min_length=1, max_length=400)]
Points = Annotated[list[Annotated[str, Field(max_length=1000)]], Field(max_length=10)]
UncheckedJson = Annotated[JsonValue, GetPydanticSchema(lambda _type, handler: handler(object))]
"""To check a JsonValue, pydantic would call Python for each value in it whenever the document is read or written."""


class Part(BaseModel):
    """The base of all parts of a document: immutable, and unknown fields are rejected."""

    model_config = ConfigDict(extra="forbid", frozen=True, populate_by_name=True)


class Lines(Part):
    """A title in both languages."""

    en: Line
    zh_hans: Line = Field(alias="zh-hans")


class Labels(Part):
    """A few words in both languages."""

    en: Label
    zh_hans: Label = Field(alias="zh-hans")


class Sentences(Part):
    """One or two sentences in both languages."""

    en: Sentence
    zh_hans: Sentence = Field(alias="zh-hans")


class Proses(Part):
    """A text in both languages."""

    en: Prose
    zh_hans: Prose = Field(alias="zh-hans")


class Hints(Part):
    """What to look for, in both languages."""

    en: Prose | Points
    zh_hans: Prose | Points = Field(alias="zh-hans")


class ScheduledAction(Part):
    """An action that is scheduled in a document."""

    at_ns: int = Field(ge=0, le=MAX_NS)
    kind: str = Field(max_length=50)
    target: str = Field(default="", max_length=100)
    params: dict[str, Any] = Field(default_factory=dict)


class Lane(Part):
    """A lane of the comparison that the scenario suggests: its title and its overrides of the config."""

    title: Line | Lines
    config: dict[str, Any]


class TurnAction(Part):
    """An action that a beat offers. It is applied at the beat's time, or at `at_ns` to rewind and try the alternative."""

    at_ns: int | None = Field(default=None, ge=0, le=MAX_NS)
    kind: str = Field(max_length=50)
    target: str = Field(default="", max_length=100)
    params: dict[str, Any] = Field(default_factory=dict)


class Turn(Part):
    """The task that the last beat gives the viewer, and the label of its button.

    It has exactly one of `action`, `compare` (the lanes of a comparison) and `view` (a tab of the stage, or "hunt" for that page).
    """

    label: Label | Labels
    action: TurnAction | None = None
    compare: list[Lane] | None = Field(default=None, min_length=2, max_length=4)
    view: Literal["history", "hunt", "results", "spacetime"] | None = None

    def localized(self, language: str) -> dict[str, object]:
        """Plain data in `language`: {"label", "action" | "compare" | "view"}."""
        task = self.model_dump(include={"action", "view"}, exclude_none=True)
        if self.compare:
            task["compare"] = localized_lanes(self.compare, language)
        return {"label": in_language(self.label, language), **task}


class Beat(Part):
    """A step of the story. `title` labels its mark on the timeline in a few words."""

    at_ns: int = Field(ge=0, le=MAX_NS)
    title: Label | Labels
    text: Sentence | Sentences
    turn: Turn | None = None

    def localized(self, language: str) -> dict[str, object]:
        """The beat in `language`, as plain data."""
        return {
            "at_ns": self.at_ns,
            "title": in_language(self.title, language),
            "text": in_language(self.text, language),
            "turn": self.turn and self.turn.localized(language),
        }


def localized_lanes(lanes: list[Lane] | None, language: str) -> list[dict[str, object]]:
    """Lanes as {"title", "config"}, titles in `language`."""
    return [{"title": in_language(lane.title, language), "config": lane.config} for lane in lanes or ()]


def in_language(text: Any, language: str) -> Any:
    """A bilingual text in `language`; any other value unchanged."""
    if not isinstance(text, Part):
        return text
    return getattr(text, "zh_hans" if language.lower().startswith("zh") else "en")
