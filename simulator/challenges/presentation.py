"""JSON representations of challenges and verdicts, in the active language."""

from simulator.challenges.types import AnswerJson, ChallengeJson, ChoiceJson, OptionJson, VerdictJson
from simulator.reports.language import get_language, gettext
from simulator.scenarios.challenges.document import ChallengeDocument
from simulator.scenarios.challenges.goal_checks import describe_goal
from simulator.scenarios.challenges.grading import Grade
from simulator.scenarios.challenges.library import challenges
from simulator.scenarios.challenges.options import EditableOption, value_at
from simulator.scenarios.challenges.rules import free_kinds
from simulator.scenarios.content import in_language


def challenge_json(key: str, document: ChallengeDocument, builtin: bool = True, mine: bool = False) -> ChallengeJson:
    """A challenge as players see it."""
    language = get_language()
    texts = document.localized(language)
    facts = document.facts
    titles = {spec.kind: gettext(spec.title) for spec in facts.actions}
    return {
        "key": key,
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
        "builtin": builtin,
        "mine": mine,
    }


def builtin_challenges() -> list[tuple[ChallengeJson, str]]:
    """Every built-in challenge with its lesson, easiest first."""
    return [(challenge_json(key, document), lesson(document)) for key, document in challenges().items()]


def action_kinds(document: ChallengeDocument) -> dict[str, list[str]]:
    """The kinds of action that a challenge allows, and the kinds that do not count as faults."""
    return {"allowed_kinds": list(document.rules.actions), "free_kinds": sorted(free_kinds(document.facts))}


def lesson(document: ChallengeDocument) -> str:
    """The explanation that is shown once the challenge is solved."""
    return document.localized(get_language())["lesson"]


def verdict_json(judgement: Grade, document: ChallengeDocument) -> VerdictJson:
    """A verdict. It includes the lesson only if the challenge is solved."""
    return {
        "met": judgement.met,
        "faults": judgement.faults,
        "untouched": judgement.untouched,
        "findings": [
            {"about": finding.about, "met": finding.met, "sentence": finding.sentence.say(gettext)} for finding in judgement.findings
        ],
        "lesson": lesson(document) if judgement.met else "",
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
    return [{"key": key, "sentence": gettext(sentence)} for key, sentence in sorted(document.facts.actors.twins.items())]
