"""The requests about the results of a run."""

from pydantic import Field

from simulator.engine.words import N_
from simulator.routes.fields import QueryNumber, Text
from simulator.routes.request import Request


class ChosenAlternative(Request):
    """One of the alternatives in a run's causes."""

    key: Text = Field(min_length=1, max_length=100)

    example = {"key": "fault_0"}


class ChosenEvent(Request):
    """The query of "Why?"."""

    event: QueryNumber = Field(description=N_("The event number of a message, timer, node start or action."))

    example = {"event": "40"}
    sentences = {"event": N_("event must be an event number (a non-negative integer).")}
