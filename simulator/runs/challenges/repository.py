"""Storage of custom and built-in challenges."""

from functools import lru_cache

import orjson
from django.db import transaction
from django.utils.text import slugify

from simulator.engine.words import N_
from simulator.runs import Forbidden, Mistake
from simulator.runs.access import Who, can_change, needs_change, needs_create
from simulator.runs.challenges.evidence import evidence_of
from simulator.runs.jobs import web_jobs
from simulator.runs.keys import insert, make_key, store_builtin
from simulator.runs.models import Challenge, Run
from simulator.runs.owners.owned import Visibility
from simulator.runs.revisions import lock, require_revision
from simulator.runs.scheduling.admission import needs_to_fit
from simulator.scenarios.challenges.document import ChallengeDocument, parse
from simulator.scenarios.challenges.grading import grade_run, require_solved, validate_solution
from simulator.scenarios.challenges.library import challenges

CACHE_SIZE = 64
"""The number of parsed documents cached per process."""


def parsed(row: Challenge) -> ChallengeDocument:
    """The validated document of a challenge. Raises Mistake if it is no longer valid in this version."""
    return _parsed(orjson.dumps(row.document))


@lru_cache(maxsize=CACHE_SIZE)
def _parsed(text: bytes) -> ChallengeDocument:
    return parse(text)


def load_builtin() -> int:
    """Synchronise the built-in challenges in the database with their files, and return their number."""
    return store_builtin(Challenge, {key: document.document() for key, document in challenges().items()})


def save_challenge(document: dict[str, object], who: Who, key: str | None = None, solved_by: Run | None = None) -> Challenge:
    """Save a custom challenge as unlisted. Raises Mistake if its solution does not pass.

    `solved_by` is an existing run of the stored solution, which saves simulating it here.
    """
    needs_create(who)
    checked = _validated(document, solved_by)
    challenge = Challenge(key=key or _key(checked), document=checked.document(), visibility=Visibility.UNLISTED, **who.marks())
    insert(challenge)
    return challenge


def change_challenge(challenge: Challenge, who: Who, document: dict[str, object], revision: str | None = None) -> Challenge:
    """Replace the document. Existing submissions keep their verdicts. Raises Mistake (409) if `revision` is outdated."""
    _needs_own(challenge, who)
    checked = _validated(document, None).document()
    with transaction.atomic():
        lock(challenge)
        require_revision(revision, challenge.document)
        challenge.document = checked
        challenge.save(update_fields=["document"])
        challenge.refresh_from_db()  # PostgreSQL respells some numbers, which would change the revision
    return challenge


def export_challenge(challenge: Challenge, who: Who) -> dict[str, object]:
    """The document. It contains the solution, so only the author and staff may export it."""
    if not can_change(who, challenge):
        raise Forbidden(N_("Only the author and staff can export a challenge, because the export includes its solution."))
    return dict(challenge.document)


def delete_challenge(challenge: Challenge, who: Who) -> None:
    """Delete a challenge. Raises Mistake (409) if it has submissions, which the teacher's results would lose."""
    _needs_own(challenge, who)
    if challenge.hand_ins.exists():
        sentence = N_("This challenge has submissions. Before deleting it, delete the assignments that include it.")
        raise Mistake("key", sentence, status=409)
    challenge.delete()


def _needs_own(challenge: Challenge, who: Who) -> None:
    if challenge.builtin:
        raise Mistake("key", N_("Built-in challenges are read-only. Export this one, edit the file and import it."), status=409)
    needs_change(who, challenge)


def _validated(document: dict[str, object], solved_by: Run | None) -> ChallengeDocument:
    """Validate a challenge document, and check that its solution passes."""
    checked = parse(document)
    web_jobs.call(_prove, checked, solved_by)
    return checked


def _prove(challenge: ChallengeDocument, solved_by: Run | None) -> None:
    for document in (challenge.played, challenge.with_options(challenge.solution.options)):
        needs_to_fit(document, varied=True)
    if solved_by is not None:
        require_solved(grade_run(challenge, evidence_of(solved_by, challenge.solution.answer)))
    validate_solution(challenge, solved_by is None)


def _key(document: ChallengeDocument) -> str:
    return make_key(slugify(document.localized("en")["title"]) or "challenge")
