"""The REST request that starts any study, on a server and on an interactive site."""

from pydantic import Field

from simulator.engine.words import N_
from simulator.routes.fields import JsonObject, Key
from simulator.routes.request import Request
from simulator.routes.runs import SCENARIO_DOCUMENT
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.registry import STUDIES, AnyStudy, load_study
from simulator.studies.study import TaskStudy


class NewStudy(Request):
    """`study` is `experiment`, `hunt`, `stress`, `fix` or `question`. The scenario is studied exactly as `document` has it."""

    study: Key
    document: JsonObject = Field(description=SCENARIO_DOCUMENT)
    request: JsonObject = Field(default_factory=dict)

    example = {
        "study": "stress",
        "document": {"format": "distviz-scenario/1", "system": "load_balancer", "config": {"servers": [{"count": 3}]}},
        "request": {"tests": ["crash"], "seeds": 2, "fault_s": 2, "proxy": "traefik"},
    }


def load_requested_study(key: str) -> type[AnyStudy]:
    """The class of a study that a client names. Raises Mistake unless a client may start it."""
    if key not in STUDIES:
        raise Mistake("study", Phrase(N_("There is no study {key} in this version of distviz."), key=key[:100]))
    kind = load_study(key)
    if issubclass(kind, TaskStudy) and kind.trusts_request:
        raise Mistake("study", Phrase(N_("The study {key} starts from stored results, so it needs its own route."), key=key))
    return kind
