"""Challenges in the database: attempts are counted, submissions are checked by the server, and a teacher sees only what was submitted to
them.
"""

import pickle
from datetime import timedelta

import pytest
from django.utils import timezone

from simulator.runs import Forbidden, Mistake, shelf
from simulator.runs.access import can_see
from simulator.runs.challenges import attempts, drafts, guarded, repository
from simulator.runs.challenges.attempts import attempt_count
from simulator.runs.challenges.presentation import challenge_json
from simulator.runs.challenges.secret import attempt_of
from simulator.runs.challenges.submissions import create_assignment, identical_submissions, own_submissions, students, submit, with_teachers
from simulator.runs.models import Challenge, HandIn, Run, Try
from simulator.runs.owners.ownership import adopt
from simulator.runs.owners.retention import delete_expired
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_run
from tests.runs.challenge_actions import FAILS, SOLVES, S

pytestmark = [pytest.mark.proof, pytest.mark.django_db]


@pytest.fixture(autouse=True)
def here(monkeypatch):
    """Run subprocess jobs in this process, pickling their arguments as for a subprocess."""
    monkeypatch.setattr("simulator.runs.jobs.web_jobs.call", lambda deed, *given, **_: deed(*pickle.loads(pickle.dumps(given))))


@pytest.fixture
def challenge():
    """ "In doubt": one crash of the coordinator at the right moment."""
    document = repository.challenges()["commit-in-doubt"]
    return Challenge.objects.create(key="commit-in-doubt", document=document.document(), builtin=True, visibility="public")


@pytest.fixture
def assignment(challenge, other):
    """An assignment created by `other`, the teacher."""
    return create_assignment("Week 3", [challenge], other)


def computed(run: Run) -> Run:
    """Execute the run as a worker would."""
    worker.execute(run.pk, "task")
    run.refresh_from_db()
    assert run.state == "done"
    return run


def played(challenge, who, action=SOLVES, assignment=None) -> Run:
    """A finished attempt in which `who` applied `action` at 2 s."""
    return computed(guarded.branch(computed(attempts.start_attempt(challenge, who, None, assignment)), 2 * S, action, who))


def test_attempts_count_modified_runs_not_checks(challenge, who, other):
    first = computed(attempts.start_attempt(challenge, who))
    assert attempts.check_run(challenge, first, who)["untouched"] and attempt_count(challenge, who) == 0
    failed = computed(guarded.branch(first, 2 * S, FAILS, who))
    assert [attempts.check_run(challenge, failed, who)["met"] for _ in range(3)] == [False] * 3
    assert attempt_count(challenge, who) == 1 and attempts.solved(who) == set()
    verdict = attempts.check_run(challenge, computed(guarded.branch(first, 2 * S, SOLVES, who)), who)
    assert verdict["met"] and verdict["lesson"] and verdict["faults"] == 1
    assert attempt_count(challenge, who) == 2 and attempts.solved(who) == {"commit-in-doubt"} and attempts.solved(other) == set()
    first.delete()
    assert attempts.solved(who) == {"commit-in-doubt"}


def test_branch_inherits_assignment(challenge, assignment, who):
    begun = attempts.start_attempt(challenge, who, None, assignment)
    branch = guarded.branch(guarded.branch(begun, S, FAILS, who), 2 * S, SOLVES, who)
    assert attempt_of(branch).assignment == assignment
    attempts.check_run(challenge, computed(branch), who)
    assert Try.objects.get(run=branch).assignment == assignment


def test_server_checks_submission_and_rejects_unfinished_run(challenge, assignment, who):
    with pytest.raises(Mistake, match="after it has finished"):
        submit(assignment, challenge, attempts.start_attempt(challenge, who), who, "Ada")
    missed = submit(assignment, challenge, played(challenge, who, FAILS), who, "Ada")
    assert not missed.met and not missed.late and [finding["met"] for finding in missed.findings] == [False, True]


def test_run_is_submitted_once_under_one_name(challenge, assignment, who, other):
    run = played(challenge, who)
    first = submit(assignment, challenge, run, who, " Ada  Lovelace ")
    assert first.name == "Ada Lovelace" and submit(assignment, challenge, run, who, "Ada Lovelace") == first
    with pytest.raises(Mistake, match="Ada Lovelace has already submitted this run"):
        submit(assignment, challenge, run, who, "Bob")
    with pytest.raises(Forbidden, match="only submit your own runs"):
        submit(assignment, challenge, run, other, "Bob")
    with pytest.raises(Mistake, match="Your name"):
        submit(assignment, challenge, run, who, " ")
    assert HandIn.objects.count() == 1


def test_best_submission_counts_despite_later_failure(challenge, assignment, who, other):
    submit(assignment, challenge, played(challenge, who, FAILS), who, "Ada")
    solved = submit(assignment, challenge, played(challenge, who), who, "Ada")
    submit(assignment, challenge, played(challenge, who, FAILS), who, "Ada")
    (student,) = students(assignment, other)
    assert student.best == {challenge.pk: solved} and solved.tries == 2


def test_late_submission_is_flagged_and_ranks_below_on_time_one(challenge, assignment, who, other):
    assignment.due = timezone.now() + timedelta(hours=1)
    early = submit(assignment, challenge, played(challenge, who), who, "Ada")
    assignment.due = timezone.now() - timedelta(hours=1)
    late = submit(assignment, challenge, played(challenge, who), who, "Ada")
    assert late.late and students(assignment, other)[0].best[challenge.pk] == early


def test_identical_submissions_are_flagged(challenge, assignment, who, member, other):
    submission = submit(assignment, challenge, played(challenge, who), who, "Ada")
    submit(assignment, challenge, played(challenge, member), member)
    found = students(assignment, other)
    assert [(student.name, student.account) for student in found] == [("Ada", ""), ("member", "member")]
    assert identical_submissions(found)[submission.pk] == ["member"]


def test_teacher_sees_only_submitted_runs(challenge, assignment, who, other, member):
    run, private = played(challenge, who), played(challenge, who)
    assert not can_see(other, with_teachers(run))
    submit(assignment, challenge, run, who, "Ada")
    assert can_see(other, with_teachers(run)) and not can_see(member, with_teachers(run))
    assert not can_see(other, with_teachers(private)) and not can_see(other, with_teachers(run.parent))
    with pytest.raises(Forbidden):
        students(assignment, who)


def test_submitted_run_does_not_expire_but_owner_can_delete_it(challenge, assignment, who, other, settings):
    settings.DISTVIZ_KEEP_DAYS = 30
    run = played(challenge, who)
    submit(assignment, challenge, run, who, "Ada")
    Run.objects.update(created=timezone.now() - timedelta(days=40))
    assert delete_expired() == 0
    with pytest.raises(Mistake, match="This run has been submitted"):
        shelf.delete(run, who)
    shelf.delete(run, who, confirmed=True)
    left = students(assignment, other)[0].best[challenge.pk]
    assert left.met and left.run is None


def test_sign_in_keeps_solved_challenges_and_submissions(challenge, assignment, who, member):
    submit(assignment, challenge, played(challenge, who), who, "Ada")
    adopt(who.session_key, member.user)
    assert attempts.solved(member) == {"commit-in-doubt"} and list(own_submissions(assignment, member)) == [challenge.pk]


def test_challenge_created_from_run_needs_valid_solution(challenge, who):
    run = played(challenge, who)
    draft = drafts.draft(run, who)
    goal = next(goal for goal in draft["goals"] if goal["sentence"].startswith("In doubt at the end"))
    assert draft["faults"] == 1 and {"crash", "restart"} <= {action["kind"] for action in draft["actions"] if action["chosen"]}
    made = drafts.challenge_of(run, who, {"title": "Mine"}, [goal["value"]], ["crash"], 1)
    assert attempts.check_run(made, run, who)["met"] and made.visibility == "unlisted"
    with pytest.raises(Mistake, match="Faults used: 1; allowed: 0"):
        drafts.challenge_of(run, who, {"title": "Mine"}, [goal["value"]], ["crash"], 0)
    repository.delete_challenge(made, who)
    with pytest.raises(Mistake, match="Built-in challenges are read-only"):
        repository.delete_challenge(challenge, who)


def test_options_changed_by_run_become_challenge_options(who):
    document = repository.challenges()["slow-server"].played.document()
    scenario = shelf.save_scenario(document, who)
    changed = document | {"config": document["config"] | {"strategy": {"name": "least_connections"}}}
    run = computed(create_run(changed, who, scenario=scenario))
    draft = drafts.draft(run, who)
    assert [option["title"] for option in draft["options"]] == ["Strategy"]
    made = drafts.challenge_of(run, who, {"title": "Mine"}, [draft["goals"][0]["value"]], [], 0)
    (option,) = challenge_json(made, who)["options"]
    assert option["path"] == "strategy.name" and option["value"] == "round_robin"
    assert {"value": "least_connections", "title": "Least connections"} in option["choices"]
