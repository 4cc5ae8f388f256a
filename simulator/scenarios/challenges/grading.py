"""Grades a run against a challenge. Stored solutions and students' runs go through the same function."""

from collections.abc import Iterable
from dataclasses import dataclass

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.scenarios.challenges.document import Attempt, ChallengeDocument
from simulator.scenarios.challenges.evidence import Evidence, run_locally
from simulator.scenarios.challenges.finding import Finding
from simulator.scenarios.challenges.goal_checks import check_goal
from simulator.scenarios.challenges.rules import check_rules, faults
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.size import expected_work

MAX_EVENTS = {"actors": 400_000, "traffic": 2_000_000}
"""Size limit, by kernel, for a solution that is run while the user waits."""

OTHER_CHALLENGE = N_("This run belongs to another challenge.")
UNFINISHED = N_("A run can only be checked after it has finished.")


@dataclass(frozen=True, slots=True)
class Grade:
    """met: whether the challenge is solved. faults: how many were used. untouched: the player made no change and gave no answer."""

    met: bool
    faults: int
    untouched: bool
    findings: tuple[Finding, ...]


def grade_run(challenge: ChallengeDocument, evidence: Evidence) -> Grade:
    """Check whether the run solves the challenge, with a finding for each goal and each relevant rule."""
    findings = (*(check_goal(goal, evidence) for goal in challenge.goals), *check_rules(challenge.rules, challenge.played, evidence))
    bug_goals = [index for index, goal in enumerate(challenge.goals) if goal.kind == "bug"] if evidence.answer else []
    if not all(finding.met for index, finding in enumerate(findings) if index not in bug_goals):  # otherwise any run could confirm a guess
        withheld = Finding("goal", False, Phrase(N_("Your answer is checked once the run meets all other goals and rules.")))
        findings = tuple(withheld if index in bug_goals else finding for index, finding in enumerate(findings))
    untouched = not evidence.journal and not evidence.answer and evidence.document.config == challenge.played.config
    return Grade(all(finding.met for finding in findings), faults(challenge.facts, evidence.journal), untouched, findings)


def grade_attempt(challenge: ChallengeDocument, attempt: Attempt) -> Grade:
    """Run `attempt` in this process and grade it."""
    return grade_run(challenge, run_locally(challenge.with_options(attempt.options), attempt.actions(), attempt.answer))


def validate_solution(challenge: ChallengeDocument, solution: bool = True) -> None:
    """Raise Mistake unless the stored solution passes and an empty attempt does not. solution=False skips a solution already graded."""
    require_short_run(challenge.played)
    if solution:
        require_short_run(challenge.with_options(challenge.solution.options), challenge.solution.actions())
        require_solved(grade_attempt(challenge, challenge.solution))
    if grade_attempt(challenge, Attempt()).met:
        raise Mistake("goals", N_("These goals are trivial: the scenario meets them without any changes."))


def require_listed_answer(challenge: ChallengeDocument, answer: str) -> None:
    """Raise Mistake unless `answer` is empty or a planted bug of the system."""
    if answer and answer not in challenge.facts.actors.twins:
        raise Mistake("answer", N_("answer must be the key of one of the listed rules."))


def require_short_run(document: ScenarioDocument, journal: Iterable[Action] = ()) -> None:
    """Raise Mistake (413) if running `document` with these actions would take too long for a waiting user."""
    if expected_work(document, [*document.deeds(), *journal], {}) > MAX_EVENTS[document.facts.kernel]:
        raise Mistake("scenario.duration_s", N_("This run is too long to check here. Reduce duration_s or the load."), status=413)


def require_solved(judgement: Grade) -> None:
    """Raise Mistake with the first unmet goal or rule if the stored solution does not pass."""
    if not judgement.met:
        missing = next(finding.sentence for finding in judgement.findings if not finding.met)
        raise Mistake("solution", Phrase(N_("The solution does not pass the challenge: {missing}"), missing=missing))
