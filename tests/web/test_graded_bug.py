"""No route reveals a challenge's planted bug to a student before they have solved it."""

import asyncio

import pytest

from simulator.runs.access import Who
from simulator.runs.challenges import guarded
from simulator.runs.challenges.attempts import option_of, start_attempt
from simulator.runs.challenges.submissions import create_assignment, submit
from simulator.runs.models import Challenge, Run
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.worker import prepare
from simulator.runs.shelf import set_visibility
from simulator.scenarios.challenges.library import challenges
from tests.web.conftest import who_of
from tests.web.every_route import addresses, read
from tests.web.graded_challenges import KEY, stored
from tests.web.socket_viewer import watch_run

pytestmark = pytest.mark.slow

BUG = "reads_without_asking"
GRADED = [key for key, challenge in challenges().items() if any(goal.kind == "bug" for goal in challenge.goals)]
TRACE_EXPORTS = ("/messages.", "/requests.", "/series.", "/history.", "/chrome-trace.")
"""Most of these simulate the run again, and file.html has the trace too."""


def post(client, address: str, body: dict | None = None):
    return client.post(address, body or {}, "application/json")


def bug_in(client, run: Run | str) -> str:
    return client.get(f"/api/runs/{getattr(run, 'pk', run)}/").json()["config"]["faulty"]


def violating(challenge: Challenge, who: Who) -> Run:
    """A finished run with the faults of the stored solution."""
    run = start_attempt(challenge, who)
    worker.execute(run.pk, "here")
    for action in challenges()[challenge.key].solution.journal:
        run = guarded.branch(Run.objects.get(pk=run.pk), action.at_ns, action.model_dump(), who)
        worker.execute(run.pk, "here")
    return Run.objects.get(pk=run.pk)


@pytest.mark.proof
@pytest.mark.soak_except("commit-bug-all", "architecture-pays-twice-few", "mapreduce-twice-few")
@pytest.mark.parametrize("skipped", [(), TRACE_EXPORTS], ids=["all", "few"])
@pytest.mark.parametrize("key", GRADED)
def test_no_route_reveals_the_bug(visitor, key, skipped):
    """Pages list all bugs of a system, so the right one must appear exactly as often as some wrong one."""
    challenge, document = stored(key), challenges()[key]
    run = violating(challenge, who_of(visitor))
    set_visibility(run, "unlisted", who_of(visitor))
    assignment = create_assignment("My own", [challenge], who_of(visitor))
    submit(assignment, challenge, run, who_of(visitor), "Me")
    objects = {name: [] for name in ("scenarios", "comparisons", "hunts", "experiments", "questions", "repeats", "recordings", "classes")}
    objects |= {"stress-tests": [], "fixes": [], "runs": [str(run.pk)], "challenges": [key], "assignments": [str(assignment.pk)]}
    breaches = tuple(row["event"] for row in prepare(run).story().breaches[:1])
    bug, twins = document.solution.answer, document.facts.actors.twins
    wanted = [address for address in addresses(objects, breaches) if not any(name in address for name in skipped)]
    answers = {address: read(visitor, address) for address in wanted}
    for address, (_status, text) in answers.items():
        assert text.count(bug) <= min(map(text.count, twins)), address
        assert text.count(twins[bug]) <= min(map(text.count, twins.values())), address
        assert document.localized("en")["lesson"] not in text, address
    assert breaches and answers[f"/api/runs/{run.pk}/why/?event={breaches[0]}"][0] == 200
    assert [answers[f"/api/runs/{run.pk}/{name}"][0] for name in ("file.html", "shiviz.log", "document.json")] == [200, 200, 409]


def test_branches_and_recomputed_runs_keep_the_secret_after_the_original_is_deleted(visitor):
    stored()
    begun = post(visitor, f"/api/challenges/{KEY}/runs/").json()
    branch = post(visitor, f"/api/runs/{begun['id']}/branch/", {"at_ns": 0, "action": {"kind": "crash", "target": "server-0"}}).json()
    anew = post(visitor, f"/api/runs/{begun['id']}/anew/").json()
    assert [run["config"]["faulty"] for run in (begun, branch, anew)] == ["hidden"] * 3
    post(visitor, f"/api/runs/{begun['id']}/cancel/")
    assert visitor.delete(f"/api/runs/{begun['id']}/?confirm=true").status_code == 204
    assert [bug_in(visitor, run["id"]) for run in (branch, anew)] == ["hidden"] * 2


def test_students_own_challenge_cannot_reveal_bug(visitor):
    run = start_attempt(stored(), who_of(visitor))
    own = stored("commit-bug", **who_of(visitor).marks())
    assert "another challenge" in post(visitor, f"/api/challenges/{own.key}/judge/", {"run": str(run.pk), "answer": BUG}).json()["error"]
    refused = visitor.post(f"/challenges/new/?run={run.pk}", {"goal": '{"kind":"bug"}'})
    assert refused.status_code == 409 and b"Solve the challenge first" in refused.content
    assert option_of(run, "faulty", "none") == "none"


def test_bug_is_visible_to_author_and_staff_and_in_ordinary_runs(visitor, boss, person, client_of):
    author = person()
    run = start_attempt(stored(owner=author), who_of(visitor))
    set_visibility(run, "unlisted", who_of(visitor))
    assert [bug_in(client, run) for client in (client_of(author), boss, visitor)] == [BUG, BUG, "hidden"]
    assert bug_in(visitor, create_run(run.document, who_of(visitor))) == BUG


@pytest.mark.proof
def test_solving_reveals_bug_to_student_and_teacher_but_not_classmates(visitor, person, client_of):
    challenge, teacher, who = stored(), person(), who_of(visitor)
    assignment, run = create_assignment("Week 3", [challenge], Who(teacher)), violating(challenge, who)
    set_visibility(run, "unlisted", who)
    viewers = (visitor, client_of(teacher), client_of())
    assert not submit(assignment, challenge, run, who, "Ada", "lease_is_too_long").met
    assert [bug_in(client, run) for client in viewers] == ["hidden"] * 3
    assert submit(assignment, challenge, run, who, "Ada", BUG).met
    assert [bug_in(client, run) for client in viewers] == [BUG, BUG, "hidden"]
    assert [client.get(f"/api/runs/{run.pk}/document.json").status_code for client in viewers] == [200, 200, 409]
    assert [client.get(f"/runs/{run.pk}/").context["page_data"]["challenge"]["answer"] for client in viewers] == [BUG, BUG, ""]


@pytest.mark.django_db(transaction=True)
def test_websocket_hides_bug(visitor):
    run = start_attempt(stored(), who_of(visitor))
    assert asyncio.run(watch_run(visitor, run))["run"]["config"]["faulty"] == "hidden"


@pytest.mark.proof
def test_run_without_violation_confirms_no_guess(visitor):
    run = start_attempt(stored(), who_of(visitor))
    worker.execute(run.pk, "here")
    wrong = next(bug for bug in challenges()[KEY].facts.actors.twins if bug != BUG)
    right, other = (post(visitor, f"/api/challenges/{KEY}/judge/", {"run": str(run.pk), "answer": bug}).json() for bug in (BUG, wrong))
    assert right["findings"] == other["findings"] and "checked once" in str(right["findings"]) and not right["met"]
