"""Checks that a diagram can be shown. It need not be a valid scenario."""

from pydantic import BaseModel, ConfigDict

from simulator.scenarios.checked import checked
from simulator.scenarios.content import Line


def check_drawn(document: dict[str, object]) -> None:
    """Raise Mistake if no canvas could show `document`."""
    checked(_Drawn, document, "document")


class _Open(BaseModel):
    model_config = ConfigDict(extra="allow")


class _Component(_Open):
    name: str
    kind: str


class _Config(_Open):
    parts: list[_Component]


class _Action(_Open):
    kind: str
    target: str = ""


class _Drawn(_Open):
    """The least that lets a canvas and a thumbnail be drawn. Any setting may be invalid."""

    title: Line
    config: _Config
    actions: list[_Action]
    positions: dict[str, tuple[float, float]] = {}
