"""What users and monitoring see when the disk is full."""

import errno
import json
from types import SimpleNamespace

import pytest
from asgiref.sync import async_to_sync
from asgiref.testing import ApplicationCommunicator
from django.contrib.sessions.models import Session
from django.db import OperationalError, connection
from django.test import Client

from simulator.runs import Mistake, announce
from simulator.runs.disk import failures, recent, space
from simulator.runs.disk.reserve import Disk
from simulator.runs.models import Run
from simulator.web import health
from simulator.web.api import errors
from simulator.web.bodies import BodyLimit
from simulator.web.recordings.budget import UploadBudget
from tests.runs.conftest import valkey  # noqa: F401
from tests.runs.simulated_disk import leave  # noqa: F401
from tests.web.conftest import DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

REFUSAL = {"error": space.FULL, "field": ""}
FAILURE = {"error": space.UNWRITABLE, "field": ""}


def failing_writes(table: str = ""):
    """A context in which the database refuses writes to `table`, or to all tables."""

    def execute(run, sql, *rest):
        if sql.startswith(("INSERT", "UPDATE")) and table in sql:
            raise OperationalError("database or disk is full")
        return run(sql, *rest)

    return connection.execute_wrapper(execute)


@pytest.mark.parametrize("path", ["/api/runs/", "/api/scenarios/"])
def test_new_work_is_refused_below_the_reserve(visitor, leave, path):  # noqa: F811
    leave(0.99)
    response = visitor.post(path, {"document": DOCUMENT}, "application/json")
    assert (response.status_code, response.json()) == (507, REFUSAL)
    leave(1)
    assert visitor.post(path, {"document": DOCUMENT}, "application/json").status_code == 201


def test_failed_write_gives_507(visitor):
    with failing_writes():
        response = visitor.post("/api/runs/", {"document": DOCUMENT}, "application/json")
    assert (response.status_code, response.json()) == (507, FAILURE)


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("in_admin", [False, True])
def test_deletion_is_retried_with_the_whole_reserve(boss, leave, monkeypatch, in_admin):  # noqa: F811
    def execute(run, sql, *rest):
        if sql.startswith("DELETE") and not released:
            raise OperationalError("database or disk is full")
        return run(sql, *rest)

    released = []
    run = boss.post("/api/runs/", {"document": DOCUMENT}, "application/json").json()["id"]
    Run.objects.update(state="cancelled")
    leave(0)
    monkeypatch.setattr(Disk, "release", lambda disk, size: released.append(size / disk.file_bytes))
    with connection.execute_wrapper(execute):
        response = boss.post(f"/admin/runs/run/{run}/delete/", {"post": "yes"}) if in_admin else boss.delete(f"/api/runs/{run}/")
    assert (response.status_code, released, Run.objects.count()) == (302 if in_admin else 204, [1], 0)


def test_form_names_the_disk(boss):
    boss.raise_request_exception = False
    with failing_writes():
        response = boss.post("/admin/auth/group/add/", {"name": "class"})
    assert response.status_code == 507 and "<h1>Out of disk space</h1>" in response.text


def test_pages_are_read_without_storing_a_session(visitor):
    session = visitor.session
    del session["renewed"]
    session.save()
    with failing_writes():
        assert visitor.get("/judge/").status_code == 200
        stranger = Client().get("/judge/")
    assert stranger.status_code == 200 and "sessionid" not in stranger.cookies and Session.objects.count() == 1


def test_sign_in_that_cannot_be_stored_names_the_disk(person):
    person("ada")
    with failing_writes('UPDATE "django_session"'):
        response = Client(raise_request_exception=False).post("/accounts/login/", {"username": "ada", "password": "secret"})
    assert response.status_code == 507


@pytest.mark.parametrize("number", [errno.ENOSPC, errno.EDQUOT])
def test_body_that_does_not_fit_gives_507(number):
    async def spool(_scope, receive, _send):
        await receive()
        raise OSError(number, "no room")

    async def post():
        scope = {"type": "http", "method": "POST", "path": "/api/recordings/", "headers": []}
        request = ApplicationCommunicator(BodyLimit(UploadBudget(spool), 1000), scope)
        await request.send_input({"type": "http.request", "body": b"log"})
        return [await request.receive_output(60) for _part in range(3)]

    start, body, end = async_to_sync(post)()
    assert (start["status"], json.loads(body["body"]), end.get("more_body")) == (507, FAILURE, None)


@pytest.mark.parametrize(("share", "database", "disk"), [(1, True, True), (0.5, True, False), (0, False, False)])
def test_health_tells_refused_work_from_refused_writes(leave, share, database, disk):  # noqa: F811
    leave(share)
    assert (health._database(), health.disk_has_space()) == (database, disk)


def test_health_reports_a_failure_that_cannot_be_measured(valkey):  # noqa: F811
    assert health.disk_has_space()
    failures.report(OSError(errno.ENOSPC, "no room"))
    assert not health.disk_has_space() and health._database()
    failures.report(OperationalError("database or disk is full"))
    assert not health._database()


def test_postgres_refuses_work_after_a_failed_write(valkey, monkeypatch):  # noqa: F811
    now = [0.0]
    monkeypatch.setattr(recent, "time", SimpleNamespace(monotonic=lambda: now[0]))
    monkeypatch.setattr(space, "connections", {"default": SimpleNamespace(vendor="postgresql")})
    failures.report(OSError(errno.ENOSPC, "no room for a temporary file"))
    space.needs_space()
    failures.report(OperationalError("could not extend file: No space left on device"))
    with pytest.raises(Mistake) as refusal:
        space.needs_space()
    assert refusal.value.status == 507
    announce.connection().flushall()
    assert not space.has_space(), "the broker is asked once a second"
    now[0] += 1
    assert space.has_space()


def test_other_outages_are_logged_by_the_rest_layer(caplog):
    assert errors.answer(OperationalError("database is locked"), {}).status_code == 503
    assert [record.name for record in caplog.records] == [errors.logger.name]
