"""The scenario with which a run of a lesson's playground opens on the full stage."""

from itertools import product

from simulator.course.built import BuiltLesson
from simulator.scenarios.content import MAX_TITLE


def playground_scenario(built: BuiltLesson, index: int) -> dict[str, object]:
    """The scenario of the run `index`, titled after the lesson and the controls' values."""
    step, colon = built["playground"], ": " if built["language"] == "en" else "\uff1a"
    values = ([f"{control['label']}{colon}{label}" for label in control["labels"]] for control in step["controls"])
    title = " · ".join([built["title"], *list(product(*values))[index]])
    return step["runs"][index]["scenario"] | {"title": title if len(title) <= MAX_TITLE else f"{title[: MAX_TITLE - 1]}…"}
