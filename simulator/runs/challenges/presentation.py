"""JSON representations of challenges and verdicts, in the active language."""

from django.utils.translation import get_language, gettext

from simulator.runs.access import Who, can_change
from simulator.runs.challenges.repository import parsed
from simulator.runs.challenges.types import AnswerJson, ChallengeJson, ChoiceJson, OptionJson, VerdictJson
from simulator.runs.models import Challenge
from simulator.scenarios.challenges.document import ChallengeDocument
from simulator.scenarios.challenges.goal_checks import describe_goal
from simulator.scenarios.challenges.grading import Grade
from simulator.scenarios.challenges.options import EditableOption, value_at
from simulator.scenarios.challenges.rules import free_kinds
from simulator.scenarios.content import in_language


def challenge_json(row: Challenge, who: Who) -> ChallengeJson:
    """A challenge as players see it."""
    document, language = parsed(row), (get_language() or "en").lower()
    texts = document.localized(language)
    facts = document.facts
    titles = {spec.kind: gettext(spec.title) for spec in facts.actions}
    return {
        "key": row.key,
        "title": texts["title"],
        "text": texts["text"],
        "hints": texts["hints"],
        "level": document.level,
        "system": facts.key,
        "system_title": gettext(facts.title),
        "goals": [describe_goal(goal, facts).say(gettext) for goal in document.goals],
        "actions": [titles[kind] for kind in document.rules.actions],
        "faults": document.rules.faults,
        "until_s": document.rules.until_s,
        "options": [_option(freedom, document, language) for freedom in document.rules.options],
        "answers": _answers(document),
        "builtin": row.builtin,
        "mine": not row.builtin and can_change(who, row),
    }


def action_kinds(row: Challenge) -> dict[str, list[str]]:
    """The kinds of action that a challenge allows, and the kinds that do not count as faults."""
    document = parsed(row)
    return {"allowed_kinds": list(document.rules.actions), "free_kinds": sorted(free_kinds(document.facts))}


def lesson(row: Challenge) -> str:
    """The explanation that is shown once the challenge is solved."""
    return str(parsed(row).localized((get_language() or "en").lower())["lesson"])


def verdict_json(judgement: Grade, document: ChallengeDocument) -> VerdictJson:
    """A verdict. It includes the lesson only if the challenge is solved."""
    language = (get_language() or "en").lower()
    return {
        "met": judgement.met,
        "faults": judgement.faults,
        "untouched": judgement.untouched,
        "findings": [
            {"about": finding.about, "met": finding.met, "sentence": finding.sentence.say(gettext)} for finding in judgement.findings
        ],
        "lesson": document.localized(language)["lesson"] if judgement.met else "",
    }


def _option(freedom: EditableOption, document: ChallengeDocument, language: str) -> OptionJson:
    choices: list[ChoiceJson] = [
        {"value": choice.value, "title": gettext(in_language(choice.title, language))} for choice in freedom.choices or ()
    ]
    value = value_at(document.played.config, freedom.path)
    return {
        "path": freedom.path,
        "title": gettext(in_language(freedom.title, language)),
        "choices": choices,
        "least": freedom.least,
        "most": freedom.most,
        "value": int(value) if isinstance(value, float) and value.is_integer() else value,
    }


def _answers(document: ChallengeDocument) -> list[AnswerJson]:
    """The rules to choose from, if the player has to name the missing one."""
    if not any(goal.kind == "bug" for goal in document.goals):
        return []
    return [{"key": key, "sentence": gettext(sentence)} for key, sentence in sorted(document.facts.twins.items())]
