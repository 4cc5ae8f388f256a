"""Creates a challenge from a run: its actions become the stored solution, and its outcomes become candidate goals."""

import json
from collections.abc import Mapping, Sequence

import orjson
from django.utils.translation import gettext

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.challenges.evidence import evidence_of
from simulator.runs.challenges.repository import save_challenge
from simulator.runs.challenges.types import Draft
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Challenge, Run
from simulator.runs.my_work.grouping import find_base
from simulator.runs.privacy.redaction import needs_known_bug
from simulator.scenarios.challenges.document import FORMAT, NO_RECORDING
from simulator.scenarios.challenges.goal_checks import describe_goal
from simulator.scenarios.challenges.goals import Goal
from simulator.scenarios.challenges.options import EditableOption, value_at
from simulator.scenarios.challenges.proposals import bug_goal, editable_options, propose_goals
from simulator.scenarios.challenges.rules import REPAIRS, faults
from simulator.scenarios.document import ScenarioDocument, bare, configured, parse
from simulator.scenarios.program_replay import refuse_program
from simulator.scenarios.proxy_names import anonymise

DEFAULT_FAULTS = ("crash", "isolate", "partition", "pause")
"""Faults offered in addition to those of the solution, so that a player has to choose."""

MAX_GOALS = 14


def draft(run: Run, who: Who) -> Draft:
    """The candidate goals, actions and options for a challenge. Raises Mistake (409) if the run has not finished."""
    needs_known_bug(run, who)
    refuse_program(parse(run.document))
    evidence = evidence_of(run)
    document, facts = evidence.document, evidence.document.facts
    if document.recordings():
        raise Mistake("run", NO_RECORDING)
    base, free = _base(run, document, who)
    goals: list[Goal] = [*bug_goal(document.config), *web_jobs.call(propose_goals, document, evidence.journal, base)][:MAX_GOALS]
    applied = {action.kind for action in evidence.journal}
    bugs = sorted(facts.actors.twins.items()) if bug_goal(document.config) else []
    return {
        "goals": [
            {"value": _text(goal.model_dump(exclude_none=True)), "sentence": describe_goal(goal, facts).say(gettext)} for goal in goals
        ],
        "actions": [
            {
                "kind": spec.kind,
                "title": gettext(spec.title),
                "chosen": bool(applied) and spec.kind in {*applied, *DEFAULT_FAULTS, *REPAIRS},
            }
            for spec in facts.actions
            if spec.role != "message" or spec.kind in applied
        ],
        "faults": faults(facts, evidence.journal),
        "options": [{"value": _text(option.model_dump(exclude_none=True)), "title": gettext(option.title)} for option in free],
        "answers": [{"key": key, "sentence": gettext(sentence)} for key, sentence in bugs],
    }


def challenge_of(run: Run, who: Who, texts: Mapping[str, object], goals: Sequence[str], actions: Sequence[str], most: int) -> Challenge:
    """Save a challenge whose solution is `run`. `goals` are values from `draft`. Raises Mistake if the solution does not pass."""
    needs_known_bug(run, who)  # its author can export the challenge, bug included
    refuse_program(parse(run.document))
    if not goals:
        raise Mistake("goals", N_("Choose at least one goal."))
    document = evidence_of(run).document
    base, free = _base(run, document, who)
    solution = {"journal": run.journal, "options": {option.path: value_at(document.config, option.path) for option in free}}
    if document.config.get("faulty", "none") != "none":
        solution["answer"] = document.config["faulty"]
    content = {
        "format": FORMAT,
        **texts,
        "scenario": bare(anonymise(base.document())) | {"seed": run.seed},
        "goals": [_read(goal) for goal in goals],
        "rules": {"actions": list(actions), "faults": most, "options": [option.model_dump(exclude_none=True) for option in free]},
        "solution": solution,
    }
    return save_challenge(content, who, solved_by=run)


def _base(run: Run, document: ScenarioDocument, who: Who) -> tuple[ScenarioDocument, list[EditableOption]]:
    """The initial setup, and the options that players may change: those in which the run differs from its scenario."""
    original = run.scenario or find_base(run, who)
    if original is None or original.document["system"] != document.system:
        return document, []
    before = parse(original.document).config
    free = editable_options(document.facts, before, document.config)
    return (configured(document, before), list(free)) if free else (document, [])


def _read(goal: str) -> object:
    try:
        return json.loads(goal)
    except ValueError:
        raise Mistake("goals", N_("Unknown goal. Choose one from the list.")) from None


def _text(value: object) -> str:
    return orjson.dumps(value).decode()
