"""The REST requests about stress tests, on a server and on an interactive site. A server's search for a fix takes them too."""

from collections.abc import Collection

from pydantic import BaseModel, Field

from simulator.engine.words import N_
from simulator.routes.fields import ExactText, Id, JsonObject, Key, Omittable, QueryNumber, Text
from simulator.routes.request import Request
from simulator.routes.runs import SCENARIO_DOCUMENT
from simulator.scenarios.mistake import Mistake
from simulator.studies.stress.request import StressRequest

_BESIDE_SOURCE = {"traffic", "upstream"}


class StressSource(Request):
    """The scenario to test."""

    scenario: Omittable[Key] = Field(None, description=N_("The key of a stored scenario."))
    document: Omittable[JsonObject] = Field(None, description=SCENARIO_DOCUMENT)
    run: Omittable[Id] = Field(None, description=N_("The id of a run. Its actions become the test of your own faults."))
    comparison: Omittable[Id] = Field(None, description=N_("The id of a comparison. Its first lane is your setup."))
    recording: Omittable[Key] = Field(None, description=N_("The key of a recording to replay."))
    stress_test: Omittable[Id] = Field(None, description=N_("The id of a stress test, whose scenario is tested again."))
    fix: Omittable[Id] = Field(None, description=N_("The id of a search for a fix, whose scenario is tested without the fix."))
    pool: Omittable[JsonObject] = None
    traffic: Omittable[JsonObject] = None
    upstream: Omittable[Text] = Field(
        None, min_length=1, max_length=1000, description=N_("The only pool of the scenario to test: its name, or the key of its row.")
    )

    example = {"pool": {"servers": 3, "rate_per_s": 10, "service_ms": 50}, "tests": ["crash"], "seeds": 2, "fault_s": 5}

    @property
    def kind(self) -> str:
        """The field that names the scenario."""
        (name,) = self.model_fields_set - _BESIDE_SOURCE
        return name

    @classmethod
    def check_combination(cls, given: Collection[str]) -> None:
        """There is exactly one source."""
        if len({*given} - _BESIDE_SOURCE) != 1:
            raise Mistake("scenario", N_("Give exactly one of scenario, document, run, comparison, recording, stress_test, fix and pool."))

    @classmethod
    def load_other_fields(cls) -> type[BaseModel]:
        """The choices of a stress test."""
        return StressRequest


class TableParts(Request):
    """What a response includes."""

    document: QueryNumber = Field(1, ge=0, le=1, description=N_("0 omits the scenario, which does not change and can be large."))

    example = {"document": 0}

    def select(self, table: JsonObject) -> JsonObject:
        """Those parts of a whole response."""
        return {name: value for name, value in table.items() if self.document or name != "document"}


class StressPosition(Request):
    """The keys of a cell's row and test."""

    row: ExactText = Field(min_length=1, max_length=300)
    test: Text = Field(min_length=1, max_length=100)

    example = {"row": "random", "test": "crash"}
