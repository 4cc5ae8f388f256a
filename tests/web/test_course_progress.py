"""A learner's progress is their own, keeps the first answer, and follows them into an account."""

import pytest
from django.contrib.sessions.models import Session

from simulator.runs.access import Who
from simulator.runs.course import learners
from simulator.runs.models import Answer, FinishedStory
from simulator.runs.privacy.confirmations import account_deletion_warnings
from tests.builtin_rows import load_builtin
from tests.web.conftest import who_of
from tests.web.small_course import answer, attempt, small_course  # noqa: F401  (a fixture)

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("db", "small_course")]

PROGRESS = "/api/course/progress/"
NOTHING = {"answers": {}, "scenarios": [], "challenges": []}


def finish(client, scenario: str):
    return client.post("/api/course/scenarios/", {"scenario": scenario}, "application/json")


def test_reading_creates_no_session(client_of):
    response = client_of().get(PROGRESS)
    assert response.json() == NOTHING
    assert not response.cookies and not Session.objects.exists()


def test_the_first_answer_is_kept(client_of):
    learner = client_of()
    assert answer(learner, "raft", "no").json() == {"concept": "raft", "choice": "no", "right": False}
    assert answer(learner, "raft", "yes").json() == {"concept": "raft", "choice": "no", "right": False}
    assert answer(learner, "maglev", "yes").json()["right"] is True
    assert learner.get(PROGRESS).json()["answers"] == {"raft": "no", "maglev": "yes"}
    assert Answer.objects.count() == 2
    assert client_of().get(PROGRESS).json() == NOTHING


@pytest.mark.parametrize(
    ("concept", "choice", "field"), [("nothing", "yes", "concept"), ("raft", "maybe", "choice"), ("raft", "", "choice")]
)
def test_an_unknown_concept_or_choice_is_rejected(visitor, concept, choice, field):
    response = answer(visitor, concept, choice)
    assert (response.status_code, response.json()["field"]) == (400, field)
    assert not Answer.objects.exists()


def test_only_builtin_stories_are_recorded_and_only_once(visitor, scenario_of):
    load_builtin()
    own = scenario_of(who_of(visitor)).key
    assert [finish(visitor, key).status_code for key in ("calm", "calm", own, "nothing")] == [200, 200, 400, 400]
    assert visitor.get(PROGRESS).json()["scenarios"] == ["calm"]
    assert FinishedStory.objects.count() == 1


def test_signing_in_merges_progress_and_keeps_the_earlier_answer(visitor, person, client_of):
    user = person("ada")
    elsewhere = client_of(user)
    answer(visitor, "raft", "no")
    answer(elsewhere, "raft", "yes")
    answer(elsewhere, "paxos", "no")
    answer(visitor, "paxos", "yes")
    answer(visitor, "quorum", "yes")
    assert visitor.post("/accounts/login/", {"username": "ada", "password": "secret"}).status_code == 302
    assert elsewhere.get(PROGRESS).json()["answers"] == {"raft": "no", "paxos": "no", "quorum": "yes"}
    assert answer(visitor, "paxos", "yes").json()["choice"] == "no"
    visitor.post("/accounts/logout/")
    assert visitor.get(PROGRESS).json() == NOTHING


def test_reset_deletes_only_own_answers_and_stories(visitor, client_of):
    load_builtin()
    other = client_of()
    for client in (visitor, other):
        answer(client, "raft", "no")
        finish(client, "calm")
    attempt(who_of(visitor), "slow-server")
    attempt(who_of(visitor), "zone-loss", met=False)
    assert visitor.delete(PROGRESS).status_code == 204
    assert visitor.get(PROGRESS).json() == NOTHING | {"challenges": ["slow-server"]}
    assert other.get(PROGRESS).json() == NOTHING | {"answers": {"raft": "no"}, "scenarios": ["calm"]}
    assert answer(visitor, "raft", "yes").json()["right"] is True


def test_a_deployment_stores_progress_only_for_accounts(settings, client_of, person):
    settings.DISTVIZ_OPEN = False
    assert answer(client_of(), "raft", "yes").status_code == 403
    assert client_of().get(PROGRESS).json() == NOTHING
    assert answer(client_of(person()), "raft", "yes").status_code == 200


def test_progress_is_deleted_with_the_account(person):
    user = person()
    learners.record_answer(Who(user), "raft", "yes")
    assert [warning.say(str) for warning in account_deletion_warnings(user, Who(user))] == ["Course answers: 1"]
    user.delete()
    assert not Answer.objects.exists()
