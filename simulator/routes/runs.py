"""The requests about runs and comparisons."""

from collections.abc import Collection
from typing import Annotated

from pydantic import Field

from simulator.engine.words import N_
from simulator.routes.fields import Integer, JsonObject, Key, Nanoseconds, NumberOrText, Omittable, Text, list_length
from simulator.routes.request import Request
from simulator.scenarios.document import MAX_SEED
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import ServerNames

MIN_LANES, MAX_LANES = 2, 4

SCENARIO_KEY = N_("The key of a stored scenario, such as calm; /api/scenarios/ lists them. Give either this or document.")
SCENARIO_DOCUMENT = N_(
    "A whole scenario as JSON: format, system, config, duration_s, seed and actions. The document in /api/scenarios/calm/ is an example."
)
OBJECTIVE = N_("An SLO that overrides the scenario's: percentile, below_ms, failure_share.")

_ACTION = {"kind": "slow", "target": "server-1", "params": {"factor": 2}}
_DOCUMENT = {"format": "distviz-scenario/1", "system": "load_balancer", "title": "Example", "duration_s": 10, "config": {}}


class ActionShape(Request):
    """An action, without its time."""

    kind: Text = Field(min_length=1, max_length=40)
    target: Text = Field("", max_length=100)
    params: dict[str, NumberOrText] = Field(default_factory=dict)


class JournalAction(ActionShape):
    """An action with its time."""

    at_ns: Nanoseconds


class FromScenario(Request):
    """What a new run and a new comparison share."""

    scenario: Omittable[Key] = Field(None, description=SCENARIO_KEY)
    document: Omittable[JsonObject] = Field(None, description=SCENARIO_DOCUMENT)

    @classmethod
    def check_combination(cls, given: Collection[str]) -> None:
        """One of the two, not both."""
        if ("scenario" in given) == ("document" in given):
            raise Mistake("", N_("Provide either scenario (a key) or document (a complete scenario)."))

    def pick_overrides(self, *names: str) -> JsonObject:
        """Those of the fields `names` that were sent, to replace the document's own. A null `objective` removes the SLO."""
        return self.model_dump(include=set(names), exclude_unset=True)


Seed = Annotated[Omittable[Integer], Field(ge=0, le=MAX_SEED, description=N_("Defaults to the value in the document."))]


class NewRun(FromScenario):
    """Exactly one of `scenario` (a key) and `document`."""

    seed: Seed = None
    journal: Omittable[list[JournalAction]] = None
    objective: JsonObject | None = Field(None, description=OBJECTIVE)

    example = {"document": _DOCUMENT, "seed": 7, "journal": [{**_ACTION, "at_ns": 10**9}]}


class Branching(Request):
    """An action at a simulated time."""

    at_ns: Nanoseconds
    action: ActionShape

    example = {"at_ns": 10**9, "action": _ACTION}


class DocumentOnly(Request):
    """A scenario document to validate."""

    document: JsonObject = Field(description=SCENARIO_DOCUMENT)

    example = {"document": _DOCUMENT}


class Lane(Request):
    """One run of a comparison. `config` holds only the options that differ from the scenario."""

    title: Text = Field(min_length=1, max_length=100)
    config: JsonObject = Field(default_factory=dict)
    actions: Omittable[list[JournalAction]] = Field(None, description=N_("Actions that replace those of the scenario in this lane."))
    server_names: Omittable[ServerNames] = Field(None, description=N_("The names of this lane's servers, if it runs an edited file."))


class NewComparison(FromScenario):
    """Two to four lanes based on one scenario."""

    lanes: Annotated[list[Lane], Field(min_length=MIN_LANES, max_length=MAX_LANES), list_length(MIN_LANES, MAX_LANES)]
    seed: Seed = None
    objective: JsonObject | None = Field(None, description=OBJECTIVE)

    example = {"document": _DOCUMENT, "lanes": [{"title": "Default"}, {"title": "Random", "config": {"strategy": {"name": "random"}}}]}


class CopiedLane(Request):
    """A copy of an existing lane. `config` holds only the options that differ from that lane."""

    title: Omittable[Text] = Field(None, min_length=1, max_length=100)
    config: JsonObject = Field(default_factory=dict)
    lane: Integer = Field(description=N_("The number of the lane to copy, starting at 0."))


class NewLanes(Request):
    """Two to four lanes based on those of a comparison."""

    lanes: Annotated[list[CopiedLane], Field(min_length=MIN_LANES, max_length=MAX_LANES), list_length(MIN_LANES, MAX_LANES)]

    example = {"lanes": [{"lane": 1}, {"lane": 0, "title": "Maglev", "config": {"strategy": {"name": "maglev"}}}]}


def check_lane_number(position: int, lane: int, count: int) -> None:
    """Raise Mistake unless the CopiedLane at `position` copies a `lane` that a comparison of `count` lanes has."""
    if not 0 <= lane < count:
        field = f"lanes.{position}.lane"
        raise Mistake(field, Phrase(N_("{field} must be a lane number from 0 to {last}."), field=field, last=count - 1))


def check_journal_length(length: int, most: int) -> None:
    """Raise Mistake if a run would have more than `most` actions. That is the user's quota on a server, and a link's limit on a site."""
    if length > most:
        sentence = N_("A run can have at most {most} actions in addition to the scenario's own.")
        raise Mistake("journal", Phrase(sentence, most=most), status=413)
