"""Built-in scenarios are precomputed while no user is waiting, and open instantly."""

import pytest

from simulator.runs import access, service
from simulator.runs.models import Run, Segment
from simulator.runs.runs import identity, preparation
from simulator.scenarios.document import parse
from tests.runs.test_sharing import DOCUMENT, assert_whole, at_once, quick, work  # noqa: F401

pytestmark = pytest.mark.django_db
DOCUMENTS = [DOCUMENT, DOCUMENT | {"seed": 8}]


@pytest.fixture(autouse=True)
def waiting(monkeypatch):
    """waiting[0] is the number of queued user tasks."""
    count = [0]
    monkeypatch.setattr(preparation.task_queue, "waiting_runs", lambda: count[0])
    monkeypatch.setattr(preparation, "_documents", lambda: [parse(document) for document in DOCUMENTS])
    return count


def prepare_all() -> list[int]:
    """Where each task left off."""
    places = [0]
    while places[-1] is not None:
        places.append(preparation.prepare(places[-1], "task"))
    return places


@pytest.mark.proof
def test_precomputed_run_opens_instantly_for_all_users(who, member, queued):
    assert prepare_all() == [0, 1, 2, None] and not queued
    made = [service.create_run(document, person) for document in DOCUMENTS for person in (who, member)]
    assert_whole(*made)
    assert Segment.objects.count() == 40 and not queued
    assert set(access.mine(who, Run.objects.all())) | set(access.visible(member, Run.objects.all())) == set(made)


def test_nothing_is_prepared_twice(who, queued):
    service.create_run(DOCUMENTS[0], who)
    work(queued)
    prepare_all()
    prepare_all()
    assert Run.objects.count() == 2


def test_preparation_yields_to_user_requests(who, other, queued, waiting, monkeypatch):
    def asked():
        waiting[0] = 1
        followers.append(service.create_run(DOCUMENTS[0], who))

    followers, give_way = [], preparation._yield_to_users
    monkeypatch.setattr(preparation, "_yield_to_users", lambda: (followers or asked(), give_way()))
    assert preparation.prepare(0, "task") == 0
    assert Run.objects.get() == followers[0] and queued == [followers[0].pk]
    work(queued)
    assert_whole(*followers)


@pytest.mark.proof
def test_new_version_prepares_again_and_keeps_runs_in_use(who, monkeypatch):
    prepare_all()
    used = service.create_run(DOCUMENTS[0], who)
    monkeypatch.setattr(identity, "program", lambda: "a later one")
    prepare_all()
    assert Run.objects.count() == 3 and Segment.objects.count() == 60
    assert_whole(used)
