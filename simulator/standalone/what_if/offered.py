"""The questions that a diagram offers, and errors that list the valid names. plan.py decides which question applies to what."""

from collections.abc import Sequence
from typing import NamedTuple, cast

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.questions import plan
from simulator.scenarios.questions.mitigations import MITIGATIONS
from simulator.scenarios.questions.plan import Question
from simulator.scenarios.spelling import did_you_mean
from simulator.systems.architecture.config import Config

ANSWERS = {
    "capacity": "the highest load that meets the SLO, and what saturates first",
    plan.RECOVERY: "the time to recover from a disturbance, by load and by its length",
    "slower": "p99, errors and cost when its work and pauses take twice as long",
    "down": "p99, errors and cost with all its instances crashed, and with one",
    "size": "the fewest instances, cores or connections that meet the SLO",
    "warm": "the provisioned concurrency that avoids cold starts, and its cost",
}
"""What each question finds."""


class Offer(NamedTuple):
    """A question that applies to a diagram, with the values that its parameters may have."""

    question: str
    title: str
    answer: str
    needs_component: bool
    components: list[str]
    mitigations: list[str]


def list_offers(document: ScenarioDocument) -> list[Offer]:
    """The questions that apply. Raises Mistake if the scenario allows none."""
    if not isinstance(document.options, Config):
        raise Mistake(
            "scenario",
            f"Questions apply only to the diagram of an architecture, and this scenario's system is {document.system}. "
            "Use a scenario of the system architecture, or traces, a Compose file or Kubernetes manifests.",
        )
    plan.checked(document, "capacity")  # what rules this one out rules out all
    offers = [_make_offer(document, key) for key in ANSWERS]
    return [offer for offer in offers if offer.components or not offer.needs_component]


def choose_question(document: ScenarioDocument, key: str, component: str | None, mitigation: str | None) -> Question:
    """The question with these names. Raises Mistake, with the names that are valid."""
    offers = {offer.question: offer for offer in list_offers(document)}
    if key not in offers:
        problem = f"The question {key} applies to no component of this diagram." if key in ANSWERS else f"There is no question {key}."
        raise _refuse("question", f"{problem} The questions are", key, [*offers])
    offer = offers[key]
    if component is None and offer.needs_component:
        raise _refuse("component", f"The question {key} needs a component. Name one of", "", offer.components)
    if component is not None and not offer.components:
        raise Mistake("component", f"The question {key} is about the whole system, so it takes no component.")
    if component is not None and component not in offer.components:
        raise _refuse("component", f"The question {key} cannot be asked about {component}. Name one of", component, offer.components)
    if mitigation is not None and not offer.mitigations:
        raise Mistake("mitigation", f"Only the question {plan.RECOVERY} takes a mitigation.")
    if mitigation is not None and mitigation not in MITIGATIONS:
        raise _refuse("mitigation", f"There is no mitigation {mitigation}. This diagram allows", mitigation, offer.mitigations)
    return plan.checked(document, key, component or "", mitigation or "")


def _make_offer(document: ScenarioDocument, key: str) -> Offer:
    names = [part.name for part in cast(Config, document.options).parts]
    return Offer(
        question=key,
        title=plan.TITLES[key].format(name="COMPONENT"),
        answer=ANSWERS[key],
        needs_component=not _applies(document, key),
        components=[name for name in names if _applies(document, key, name)],
        mitigations=[mitigation for mitigation in MITIGATIONS if _applies(document, key, "", mitigation)],
    )


def _applies(document: ScenarioDocument, key: str, component: str = "", mitigation: str = "") -> bool:
    try:
        plan.checked(document, key, component, mitigation)
    except Mistake:
        return False
    return True


def _refuse(field: str, opening: str, given: str, valid: Sequence[str]) -> Mistake:
    return Mistake(field, f"{opening}: {', '.join(valid)}. {did_you_mean(given, valid)}".rstrip())
