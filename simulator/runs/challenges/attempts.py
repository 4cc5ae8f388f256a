"""Attempts at challenges: one `Try` for each run, which can be checked any number of times."""

from django.db.models import F, Sum

from simulator.challenges.presentation import verdict_json
from simulator.challenges.types import VerdictJson
from simulator.runs import Mistake
from simulator.runs.access import Who, mine
from simulator.runs.challenges.evidence import evidence_of
from simulator.runs.challenges.repository import parsed
from simulator.runs.challenges.secret import attempt_of, secret_of
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Assignment, Challenge, Run, Try
from simulator.runs.runs.creation import create_run
from simulator.scenarios.challenges.document import ChallengeDocument
from simulator.scenarios.challenges.grading import OTHER_CHALLENGE, Grade, grade_run, require_listed_answer
from simulator.scenarios.challenges.options import value_at


def start_attempt(challenge: Challenge, who: Who, options: dict[str, object] | None = None, assignment: Assignment | None = None) -> Run:
    """Queue a run of the challenge's setup with the player's `options`."""
    document = parsed(challenge).with_options(options or {})
    run = create_run(document.document(), who)
    Try.objects.create(challenge=challenge, run=run, assignment=assignment, **who.marks())
    return run


def check_run(challenge: Challenge, run: Run, who: Who, answer: str = "") -> VerdictJson:
    """Check `run` and return the verdict as JSON. It is recorded as an attempt if `who` owns the run."""
    judgement = verdict(challenge, run, answer)
    if who.made(run):
        earlier = attempt_of(run)
        record_verdict(
            challenge, run, who, answer, earlier.assignment if earlier and earlier.challenge_id == challenge.pk else None, judgement
        )
    return verdict_json(judgement, parsed(challenge))


def verdict(challenge: Challenge, run: Run, answer: str) -> Grade:
    """Whether `run` solves `challenge`. Raises Mistake if it has not finished, or if `answer` is not a planted bug of the system."""
    document, secret = parsed(challenge), secret_of(run)
    if secret and secret.attempt.challenge_id != challenge.pk:  # a student's own challenge would confirm guesses without counting them
        raise Mistake("run", OTHER_CHALLENGE, status=409)
    require_listed_answer(document, answer)
    return web_jobs.call(_judge, document, run, answer)


def _judge(challenge: ChallengeDocument, run: Run, answer: str) -> Grade:
    return grade_run(challenge, evidence_of(run, answer))


def record_verdict(challenge: Challenge, run: Run, who: Who, answer: str, assignment: Assignment | None, judgement: Grade) -> None:
    """Record the verdict. It counts as an attempt only if the actions or the answer are new."""
    attempt, _new = Try.objects.get_or_create(run=run, defaults={"challenge": challenge, "assignment": assignment, **who.marks()})
    if attempt.challenge_id != challenge.pk:
        return
    new = not judgement.untouched and (attempt.met is None or answer != attempt.answer)
    Try.objects.filter(pk=attempt.pk).update(answer=answer, met=judgement.met, count=F("count") + int(new))


def attempt_count(challenge: Challenge, who: Who) -> int:
    """The number of attempts by `who` so far."""
    rows = mine(who, Try.objects.order_by()).filter(challenge=challenge)
    return rows.aggregate(total=Sum("count"))["total"] or 0


def solved(who: Who) -> set[str]:
    """The keys of the challenges that `who` has solved."""
    return set(mine(who, Try.objects.order_by()).filter(met=True).values_list("challenge__key", flat=True))


def option_of(run: Run, path: str, default: object) -> object:
    """The value of the option at `path` in `run`, or `default` if it is absent or hidden."""
    if path == "faulty" and secret_of(run):
        return default
    try:
        return value_at(run.document["config"], path)
    except KeyError:
        return default
