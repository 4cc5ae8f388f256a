"""The questions that can be asked, and which diagrams they apply to."""

from typing import Literal, TypedDict

from pydantic import Field

from simulator.engine.words import N_
from simulator.scenarios.content import Part
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.question import mitigations
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies.links import unbudgeted

RECOVERY = "recovery"
FAULTS = ("slower", "down")
"""The questions that add a fault of their own."""
TITLES = {
    "slower": N_("What if {name} is 2× slower?"),
    "down": N_("What if {name} is down?"),
    "size": N_("What size does {name} need?"),
    "warm": N_("What if {name} is kept warm?"),
    "capacity": N_("How much load can it take?"),
    RECOVERY: N_("Will it recover?"),
}


class QuestionRequest(Part):
    """key: one of TITLES. component: the name of the one that it is about. mitigation: the remedy in the second recovery map."""

    key: Literal["slower", "down", "size", "warm", "capacity", "recovery"]
    component: str = Field("", max_length=100)
    mitigation: Literal["", "retry_budget", "load_shedding"] = ""


class Question(TypedDict):
    """`component` and `mitigation` are empty if they do not apply or are to be chosen automatically."""

    key: str
    component: str
    mitigation: str


def checked(document: ScenarioDocument, key: str, component: str = "", mitigation: str = "") -> Question:
    """Raises Mistake if the question does not apply to the scenario."""
    config = document.options
    if not isinstance(config, Config):
        raise Mistake("document", N_("Questions apply only to scenarios whose system is architecture."))
    if all(clients.hostile for clients in config.clients):
        raise Mistake("document", N_("The diagram needs clients that are not malicious."))
    kind = next((part.kind for part in config.parts if part.name == component), None)
    if key == "capacity" and component:
        raise Mistake("component", N_("component must be omitted: this question is about the whole system."))
    if (component or key not in ("capacity", RECOVERY)) and kind in (None, "clients"):
        raise Mistake("component", N_("component must be the name of a component other than clients."))
    if key == "warm" and kind != "function":
        raise Mistake("component", N_("component must be a function: nothing else has cold starts."))
    if mitigation and key != RECOVERY:
        raise Mistake("mitigation", N_("mitigation must be omitted: only a recovery map has one."))
    if mitigation == mitigations.RETRY_BUDGET and not unbudgeted(config):
        raise Mistake("mitigation", N_("No link retries without a retry budget, so adding one would change nothing."))
    return Question(key=key, component=component, mitigation=mitigation)


def title(question: Question) -> Phrase:
    """The question in words."""
    return Phrase(TITLES[question["key"]], name=question["component"])
