"""Judges a Run against a Challenge: the same function for a stored solution in a test and for a student's Run."""

from collections.abc import Iterable
from dataclasses import dataclass

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.scenarios.challenges.document import Attempt, ChallengeDocument
from simulator.scenarios.challenges.evidence import Evidence, played
from simulator.scenarios.challenges.finding import Finding
from simulator.scenarios.challenges.goal_judges import found
from simulator.scenarios.challenges.rules import faults, kept
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.size import expected_work

EVENTS_AT_MOST = {"actors": 400_000, "traffic": 2_000_000}
"""Of a set-up whose stored solution is played while somebody waits."""


@dataclass(frozen=True, slots=True)
class Judgement:
    """met: whether it is solved. faults: how many were used. untouched: whether the player has changed and said nothing."""

    met: bool
    faults: int
    untouched: bool
    findings: tuple[Finding, ...]


def judge(challenge: ChallengeDocument, evidence: Evidence) -> Judgement:
    """Whether the Run solves the Challenge, with a sentence for each goal and each rule that matters."""
    findings = (*(found(goal, evidence) for goal in challenge.goals), *kept(challenge.rules, challenge.played, evidence))
    named = [place for place, goal in enumerate(challenge.goals) if goal.kind == "bug"] if evidence.answer else []
    if not all(one.met for place, one in enumerate(findings) if place not in named):  # or any run would confirm a guess
        withheld = Finding("goal", False, Phrase(N_("Your answer is checked once the run meets all other goals and rules.")))
        findings = tuple(withheld if place in named else one for place, one in enumerate(findings))
    untouched = not evidence.journal and not evidence.answer and evidence.document.config == challenge.played.config
    return Judgement(all(one.met for one in findings), faults(challenge.facts, evidence.journal), untouched, findings)


def attempted(challenge: ChallengeDocument, attempt: Attempt) -> Judgement:
    """Play `attempt` here, and judge it."""
    return judge(challenge, played(challenge.with_options(attempt.options), attempt.deeds(), attempt.answer))


def prove(challenge: ChallengeDocument, solution: bool = True) -> None:
    """Mistake unless the stored solution passes, and doing nothing does not. solution: False where it has been judged already."""
    needs_short(challenge.played)
    if solution:
        needs_short(challenge.with_options(challenge.solution.options), challenge.solution.deeds())
        needs_met(attempted(challenge, challenge.solution))
    if attempted(challenge, Attempt()).met:
        raise Mistake("goals", N_("These goals are trivial: the scenario meets them without any changes."))


def needs_short(document: ScenarioDocument, journal: Iterable[Action] = ()) -> None:
    """Mistake (413) where nobody would wait for a Run of `document` with these Actions."""
    if expected_work(document, [*document.deeds(), *journal], {}) > EVENTS_AT_MOST[document.facts.kernel]:
        raise Mistake("scenario.duration_s", N_("This run is too long to check here. Reduce duration_s or the load."), status=413)


def needs_met(judgement: Judgement) -> None:
    """Mistake that says what is missing, where the stored solution does not pass."""
    if not judgement.met:
        missing = next(one.sentence for one in judgement.findings if not one.met)
        raise Mistake("solution", Phrase(N_("The solution does not pass: {missing}"), missing=missing))
