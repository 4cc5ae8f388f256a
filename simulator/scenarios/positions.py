"""The positions of a diagram's components on the canvas. They do not affect a run."""

from typing import Annotated

from pydantic import Field

MAX_COORDINATE, MAX_POSITIONS = 1_000_000, 200

Coordinate = Annotated[int, Field(ge=-MAX_COORDINATE, le=MAX_COORDINATE)]
Point = Annotated[list[Coordinate], Field(min_length=2, max_length=2)]
Positions = Annotated[dict[Annotated[str, Field(max_length=40)], Point], Field(max_length=MAX_POSITIONS)]
"""[x, y] of the top left corner of each card, in CSS pixels at 100 % zoom, by the component's name."""
