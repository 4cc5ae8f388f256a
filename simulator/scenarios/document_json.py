"""The type of a scenario as JSON. Unlike document.py, this module loads no system."""

from typing import TYPE_CHECKING, NotRequired, TypedDict, cast

if TYPE_CHECKING:
    from pydantic import JsonValue

Text = str | dict[str, str]
"""In English, or by language code. English is always among those."""


class PartJson(TypedDict):
    """A component of an architecture's diagram."""

    name: str
    kind: str
    guessed: NotRequired[list[str]]  # the options whose values an import had to guess


class ScenarioJson(TypedDict):
    """The fields of a ScenarioDocument that typed code reads. A file may leave out those with a default."""

    format: str
    system: str
    title: NotRequired[Text]
    summary: NotRequired[Text]
    concepts: NotRequired[list[str]]
    order: NotRequired[int]  # the place in the gallery
    config: NotRequired[dict[str, "JsonValue"]]
    seed: NotRequired[int]
    duration_s: NotRequired[float]
    warm_up_s: NotRequired[float]
    actions: NotRequired[list[dict[str, object]]]
    beats: NotRequired[list[dict[str, object]]]
    calibration: NotRequired[dict[str, object]]  # of a diagram that was imported from traces


def list_parts(document: ScenarioJson) -> list[PartJson]:
    """The components in a stored scenario; none unless it is an architecture."""
    return cast(list[PartJson], document["config"].get("parts", []))
