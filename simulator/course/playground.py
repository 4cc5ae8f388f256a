"""The scenario with which a run of a lesson's playground opens on the full stage."""

from itertools import product

from simulator.course.built import BuiltLesson
from simulator.scenarios.content import MAX_TITLE


def playground_scenario(built: BuiltLesson, index: int) -> dict[str, object]:
    """The scenario of the run `index`, with its title."""
    return built["playground"]["runs"][index]["scenario"] | {"title": playground_title(built, index)}


def playground_title(built: BuiltLesson, index: int) -> str:
    """The title of the run `index`: that of the lesson, and the controls' values."""
    step, colon = built["playground"], ": " if built["language"] == "en" else "\uff1a"
    values = ([f"{control['label']}{colon}{label}" for label in control["labels"]] for control in step["controls"])
    title = " · ".join([built["title"], *list(product(*values))[index]])
    return title if len(title) <= MAX_TITLE else f"{title[: MAX_TITLE - 1]}…"
