"""The requests that only the workbench sends."""

from pydantic import Field

from simulator.engine.words import N_
from simulator.routes.fields import JsonObject, Omittable, Text
from simulator.routes.request import Request


class LayoutChange(Request):
    """A new title, new positions, or both."""

    title: Omittable[Text] = Field(None, min_length=1, max_length=200)
    positions: Omittable[JsonObject] = Field(None, description=N_("The position [x, y] of each component on the canvas, by name."))
    replaces: Omittable[JsonObject] = Field(
        None, description=N_("The title and positions that you read. If others are stored, the response is 409 and nothing changes.")
    )

    example = {"title": "Another title"}
