"""The REST request that starts any study."""

from typing import Literal

from pydantic import Field

from simulator.routes.fields import JsonObject
from simulator.routes.request import Request
from simulator.routes.runs import SCENARIO_DOCUMENT
from simulator.studies.registry import STUDIES


class NewStudy(Request):
    """The study itself validates its `request`."""

    study: Literal[tuple(STUDIES)]  # type: ignore[valid-type]
    document: JsonObject = Field(description=SCENARIO_DOCUMENT)
    request: JsonObject = Field(default_factory=dict)

    example = {"study": "hunt", "document": {"format": "distviz-scenario/1", "system": "paxos"}, "request": {"seeds": 2}}
