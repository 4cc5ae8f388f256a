"""The requests of a player in a challenge."""

from pydantic import Field

from simulator.engine.words import N_
from simulator.routes.fields import Id, JsonObject, Omittable, Text
from simulator.routes.request import Request


class Begin(Request):
    """The player's options for a new run."""

    options: Omittable[JsonObject] = Field(None, description=N_("Option values, keyed by the option paths listed in the challenge."))
    assignment: Omittable[Id] = None

    example = {"options": {}}


class Judging(Request):
    """A run to check."""

    run: Id
    answer: Text = Field("", max_length=80, description=N_("The key of the missing rule."))

    example = {"run": "{attempt}"}
