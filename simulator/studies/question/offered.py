"""The questions that a diagram offers, and errors that list the valid names. request.py decides which question applies to what."""

from collections.abc import Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.option_paths import suggesting
from simulator.scenarios.spelling import similar
from simulator.studies.question import request as questions
from simulator.studies.question.mitigations import MITIGATIONS
from simulator.studies.question.request import RECOVERY, TITLES, Question
from simulator.studies.question.trials import get_diagram
from simulator.systems.architecture.config import Config

ANSWERS = {
    "capacity": "the highest load that meets the SLO, and what saturates first",
    RECOVERY: "the time to recover from a disturbance, by load and by its length",
    "slower": "p99, errors and cost when its work and pauses take twice as long",
    "down": "p99, errors and cost with all its instances crashed, and with one",
    "size": "the fewest instances, cores or connections that meet the SLO",
    "warm": "the provisioned concurrency that avoids cold starts, and its cost",
}
"""What each question finds."""
NO_DIAGRAM = N_(
    "Questions apply only to the diagram of an architecture, and this scenario's system is {system}. Use a scenario of the system "
    "architecture, or traces, a Compose file or Kubernetes manifests."
)
NO_QUESTION = N_("There is no question {name}. The questions are: {names}.")
INAPPLICABLE = N_("The question {name} applies to no component of this diagram. The questions are: {names}.")
NEEDS_COMPONENT = N_("The question {question} needs a component. Name one of: {names}.")
TAKES_NO_COMPONENT = N_("The question {question} is about the whole system, so it takes no component.")
WRONG_COMPONENT = N_("The question {question} cannot be asked about {name}. Name one of: {names}.")
NO_MITIGATION = N_("There is no mitigation {name}. This diagram allows: {names}.")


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
        raise Mistake("scenario", Phrase(NO_DIAGRAM, system=document.system))
    questions.checked(document, "capacity")  # what rules this one out rules out all
    offers = [_make_offer(document, key) for key in ANSWERS]
    return [offer for offer in offers if offer.components or not offer.needs_component]


def choose_question(document: ScenarioDocument, key: str, component: str | None, mitigation: str | None) -> Question:
    """The question with these names. Raises Mistake, with the names that are valid."""
    offers = {offer.question: offer for offer in list_offers(document)}
    if key not in offers:
        raise _refuse("question", INAPPLICABLE if key in ANSWERS else NO_QUESTION, key, key, [*offers])
    offer = offers[key]
    if component is None and offer.needs_component:
        raise _refuse("component", NEEDS_COMPONENT, key, "", offer.components)
    if component is not None and not offer.components:
        raise Mistake("component", Phrase(TAKES_NO_COMPONENT, question=key))
    if component is not None and component not in offer.components:
        raise _refuse("component", WRONG_COMPONENT, key, component, offer.components)
    if mitigation is not None and not offer.mitigations:
        raise Mistake("mitigation", N_("Only the question recovery takes a mitigation."))
    if mitigation is not None and mitigation not in MITIGATIONS:
        raise _refuse("mitigation", NO_MITIGATION, key, mitigation, offer.mitigations)
    return questions.checked(document, key, component or "", mitigation or "")


def _make_offer(document: ScenarioDocument, key: str) -> Offer:
    names = [part.name for part in get_diagram(document).parts]
    return Offer(
        question=key,
        title=TITLES[key].format(name="COMPONENT"),
        answer=ANSWERS[key],
        needs_component=not _applies(document, key),
        components=[name for name in names if _applies(document, key, name)],
        mitigations=[mitigation for mitigation in MITIGATIONS if _applies(document, key, "", mitigation)],
    )


def _applies(document: ScenarioDocument, key: str, component: str = "", mitigation: str = "") -> bool:
    try:
        questions.checked(document, key, component, mitigation)
    except Mistake:
        return False
    return True


def _refuse(field: str, template: str, key: str, given: str, valid: Sequence[str]) -> Mistake:
    sentence = Phrase(template, question=key, name=given, names=", ".join(valid))
    return Mistake(field, suggesting(sentence, similar(given, valid)))
