"""The content of the home page, from home.json: a comparison that plays automatically, and the scenarios that come first."""

from functools import cache
from pathlib import Path
from typing import Annotated, Literal

from pydantic import Field

from simulator.scenarios.document import Lines, Part

Picture = Literal[
    "two-leaders",
    "lost-write",
    "in-doubt",
    "overload",
    "lost-rack",
    "two-answers",
    "consumer-lag",
    "straggler",
    "syn-flood",
    "thundering-herd",
    "poisoned-model",
]
"""The illustrations, by their ids in static/distviz/home/moments.svg."""

PLACES = 6
"""The maximum number of featured scenarios."""


class Featured(Part):
    """A featured scenario with its illustration and the question that it answers."""

    scenario: str
    picture: Picture
    question: Lines
    text: Lines


class Choice(Part):
    """The staff's override: the featured scenarios, and the order of the others by key. Unlisted scenarios come last."""

    featured: Annotated[list[Featured], Field(min_length=1, max_length=PLACES)]
    order: Annotated[list[str], Field(max_length=10_000)] = []


class Demonstration(Part):
    """The comparison on the home page. `lanes` are indices into the scenario's suggested lanes; playback ends at `until_s`."""

    scenario: str
    question: Lines
    lanes: Annotated[list[int], Field(min_length=2, max_length=2)]
    until_s: float = Field(gt=0)


class Home(Part):
    """The structure of home.json. `first`: the systems in the order of the page, each with the scenarios that head its list."""

    demonstration: Demonstration
    featured: Annotated[list[Featured], Field(min_length=1)]
    first: dict[str, list[str]]


@cache
def home() -> Home:
    """The parsed home.json."""
    return Home.model_validate_json(Path(__file__).with_suffix(".json").read_bytes())
