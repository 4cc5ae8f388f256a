"""Access control for the planted bug of a challenge that grades its name."""

from dataclasses import dataclass

from simulator.challenges.hidden_bug import asks_for_bug
from simulator.runs.access import Who, can_change
from simulator.runs.models import Assignment, Challenge, Run, Try
from simulator.runs.owners.owner_keys import same_owner

MAX_BRANCHES = 20
"""The maximum number of ancestors searched for a run's challenge."""


@dataclass(frozen=True, slots=True)
class Secret:
    """A graded bug. `solved`: the run's owner has solved the challenge. `passed`: the assignments that accepted the run."""

    attempt: Try
    solved: bool
    passed: tuple[Assignment, ...]

    def known_to(self, who: Who, run: Run) -> bool:
        """Whether `who` may read it. Having created an assignment is not enough: any student can do that."""
        author = who.role == "staff" or can_change(who, self.attempt.challenge)
        return author or (self.solved and who.made(run)) or any(map(who.made, self.passed))


def attempt_of(run: Run) -> Try | None:
    """The attempt that `run` or one of its ancestors belongs to. Runs of a scenario have none."""
    if run.scenario_id is not None or run.comparison_id is not None:
        return None
    key = run.pk
    for _step in range(MAX_BRANCHES):
        found: Try | None = Try.objects.select_related("challenge", "assignment").filter(run=key).first()
        if found:
            return found
        key = Run.objects.filter(pk=key).values_list("parent_id", flat=True).first()
        if key is None:
            return None
    return None


def grades_bug(challenge: Challenge) -> bool:
    """Whether the player has to name a bug that they did not choose themselves."""
    options = challenge.document.get("rules", {}).get("options", ())
    return asks_for_bug((goal["kind"] for goal in challenge.document["goals"]), (option["path"] for option in options))


def secret_of(run: Run) -> Secret | None:
    """The graded bug of `run`, if any. Cached on `run`, because websockets need it where they must not query the database."""
    if "secret" not in run.__dict__:
        run.__dict__["secret"] = _secret(run)
    secret: Secret | None = run.__dict__["secret"]
    return secret


def hides_bug(run: Run, who: Who) -> bool:
    """Whether the bug of `run` must be hidden from `who`."""
    secret = secret_of(run)
    return secret is not None and not secret.known_to(who, run)


def _secret(run: Run) -> Secret | None:
    attempt = attempt_of(run) if run.document["config"].get("faulty", "none") != "none" else None
    if attempt is None or not grades_bug(attempt.challenge):
        return None
    solved = Try.objects.filter(same_owner(run), challenge=attempt.challenge, met=True).exists()
    passed = Assignment.objects.filter(hand_ins__run=run, hand_ins__challenge=attempt.challenge, hand_ins__met=True)
    return Secret(attempt, solved, tuple(passed))
