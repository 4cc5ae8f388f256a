"""Operations on runs that could reveal the graded bug of a challenge. The web layer calls these, not the unguarded ones."""

from collections.abc import Callable, Iterable
from functools import partial

from django.db import transaction

from simulator.challenges.hidden_bug import without_rule
from simulator.runs.access import Who
from simulator.runs.challenges.secret import hides_bug, secret_of
from simulator.runs.models import Run, Try
from simulator.runs.runs import creation, explanation


def branch(run: Run, at_ns: int, action: dict[str, object], who: Who) -> Run:
    """Branch `run` by applying `action` at `at_ns`."""
    return _inheriting(partial(creation.branch, run, at_ns, action, who), run, who)


def compute_anew(run: Run, who: Who) -> Run:
    """The same run, computed by the current engine."""
    return _inheriting(partial(creation.compute_anew, run, who), run, who)


def why(run: Run, event: int, who: Who | None = None) -> dict[str, object]:
    """Explain an event to `who`, by default an anonymous visitor. For a hidden bug it marks the faulty step without naming the rule."""
    found = explanation.why(run, event)
    return without_rule(found) if found["broken_rule"] and hides_bug(run, who or Who()) else found


def explanations(run: Run, moments_ns: Iterable[int] = ()) -> list[dict[str, object]]:
    """The explanations to embed in an exported file, which anyone may read."""
    found = explanation.explanations(run, moments_ns)
    return [item | {"broken_rule": None} for item in found] if secret_of(run) else found


def _inheriting(create: Callable[[], Run], source: Run, who: Who) -> Run:
    """Tie the new run to the challenge of `source` with a row of its own, which outlives the deletion of `source`."""
    secret = secret_of(source)
    if secret is None:
        return create()
    with transaction.atomic():
        run = create()
        before = secret.attempt
        answer = before.answer if who.made(before) else ""
        Try.objects.create(run=run, challenge=before.challenge, assignment=before.assignment, answer=answer, **who.marks())
    return run
