"""Checks a step's claims and answers against the run of every control value."""

import re
from collections.abc import Iterator, Sequence
from functools import reduce

from simulator.course.document import CONDITION, Step
from simulator.course.scope import Scope
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase

LINK = re.compile(r"\[([^\[\]]*)\]\([^()]*\)")


def plain_texts(step: Step) -> list[str]:
    """The sentences of a step without their markup, and with their placeholders. A claim quotes from these."""
    figure = step.figure
    texts = [step.title, step.before.text, step.after.text, figure.description]
    texts += [str(item.get(field, "")) for item in (*figure.captions, *figure.outcomes) for field in ("title", "text")]
    if figure.question:
        texts += [figure.question.text, *(text for choice in figure.question.choices for text in (choice.text, choice.feedback))]
    return [" ".join(LINK.sub(r"\1", text).replace("*", "").split()) for text in texts if text]


def check_claims(step: Step, scopes: Sequence[Scope]) -> None:
    """Raises LessonError for the first claim or answer that a run contradicts."""
    texts = ["".join(text.split()) for text in plain_texts(step)]
    for quote, condition in step.figure.claims.items():
        place = step.place / "claims" / quote
        if not any("".join(quote.split()) in text for text in texts):
            raise place.error(N_('A claim must quote its step, which does not contain "{quote}".'), quote=quote)
        place /= CONDITION
        for scope in scopes:
            if not scope.holds(condition, place, {}):
                raise place.error(N_('The run contradicts "{quote}".'), *_evidence(condition, scope), scope.context, quote=quote)
    if question := step.figure.question:
        place = step.place / "question"
        for scope, answer in zip(scopes, question.answers, strict=True):
            choices = enumerate(question.choices)
            right = [choice.key for index, choice in choices if scope.holds(choice.when, place / "choices" / index / "when", {})]
            if right != ([answer] if answer else []):
                found = reduce(_both, right) if right else Phrase(N_("no choice"))
                message = N_("answers has {answer}, but the run makes {found} right.")
                raise (place / "answers").error(message, scope.context, answer=answer or "null", found=found)


def _both(first: str, second: str) -> str:
    return Phrase(N_("{first} and {second}"), first=first, second=second)


def _evidence(condition: str, scope: Scope) -> Iterator[str]:
    for name in dict.fromkeys(re.findall(r"(?<![.\w])\w+", condition)):
        if isinstance(scope.facts.get(name), int | float | str):
            yield Phrase(N_("{name} is {value}."), name=name, value=scope.facts[name])
