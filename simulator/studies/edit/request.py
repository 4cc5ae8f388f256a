"""What a user can choose in the stress test of an edit. Everything is optional, and applies to both versions."""

from collections.abc import Mapping

from pydantic import Field, JsonValue

from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.traffic_facts import StatedTraffic
from simulator.studies.stress.request import SHARED, Conditions, StressRequest


class EditRequest(Conditions):
    """traffic: with a log, only `workers`. upstream: the only pool to test. mapping: the columns of the log."""

    traffic: StatedTraffic = StatedTraffic.model_validate({})
    upstream: str | None = Field(None, max_length=200)
    mapping: dict[str, JsonValue] | None = None

    def as_stress(self) -> StressRequest:
        """The stress test of the base."""
        return StressRequest(**{name: getattr(self, name) for name in SHARED if name in self.model_fields_set})


def read_request(raw: Mapping[str, object]) -> EditRequest:
    """Raises Mistake, which names the first field that is wrong."""
    return checked(EditRequest, loaded(dict(raw)))
