"""Copies of what released versions stored: small ones of the project's own, and the large ones where they lie beside it."""

import json
import lzma
import sqlite3
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from unittest.mock import patch

import pytest
from django.contrib.contenttypes.models import ContentType
from django.contrib.sessions.backends.db import SessionStore
from django.contrib.sessions.models import Session
from django.core.management import call_command
from django.db import connections
from django.db.utils import load_backend
from django.test import Client, override_settings
from django.utils import timezone

from distviz.celery import app

HERE = Path(__file__).resolve().parent
SHARED = HERE.parents[2] / "shared" / "released"
SMALL = [folder.parent for folder in sorted(HERE.glob("*/kept.json"))]
HOURS_S = 100_000
"""What a task may take: a slow machine changes no result."""


@dataclass(frozen=True)
class Copy:
    """A version's data, unpacked: the database and the documents that it gave.

    scenario, experiment: names of such documents. waiting: the id of a Run that was queued and not begun.
    """

    folder: Path
    database: Path
    session: str
    runs: dict[str, dict]
    scenario: str
    experiment: str = ""
    waiting: str = ""

    def document(self, name: str) -> dict:
        """The document `name`, as the version gave it."""
        plain = self.folder / f"{name}.json"
        return json.loads(plain.read_bytes() if plain.exists() else lzma.decompress(plain.with_suffix(".json.xz").read_bytes()))


@dataclass(frozen=True)
class Opened:
    """A copy that this version has opened, and the client of the person who made what is in it."""

    copy: Copy
    client: Client


def small(folder: Path, room: Path) -> Copy:
    """One of the project's own."""
    kept = json.loads((folder / "kept.json").read_text(encoding="utf-8"))
    database = room / "db.sqlite3"
    database.write_bytes(lzma.decompress((folder / "data.sqlite3.xz").read_bytes()))
    return Copy(folder, database, kept["session"], kept["runs"], "one", "one", kept["waiting"])


def large(archive: Path, room: Path) -> Copy:
    """One that lies beside the project; its person is who made the Hunt."""
    with tarfile.open(archive) as packed:
        packed.extractall(room, filter="data")
    named = json.loads((room / "runs.json").read_text(encoding="utf-8"))
    database = room / "var" / "db.sqlite3"
    with sqlite3.connect(database) as connection:
        session, = connection.execute("SELECT session_key FROM runs_hunt").fetchone()
    return Copy(room, database, session, {name: one for name, one in named.items() if "digest" in one}, "one-slow-server")


COPIES = [*(pytest.param(folder, id=folder.name) for folder in SMALL),
          pytest.param(SHARED / "dea996b.tar.xz", id="shared-dea996b", marks=pytest.mark.proof)]


@pytest.fixture(scope="package", params=COPIES)
def copied(request, tmp_path_factory) -> Copy:
    """Each copy, unpacked."""
    if not request.param.exists():
        pytest.skip("the large copies of released data do not lie beside the project")
    return (small if request.param.is_dir() else large)(request.param, tmp_path_factory.mktemp("copy"))


@pytest.fixture(scope="module")
def opened(copied, django_db_blocker) -> Iterator[Opened]:
    """Each copy, opened by this version as `make run` does it. Tasks are done at once, in this process."""
    with django_db_blocker.unblock(), data_of(copied.database), tasks_at_once(), override_settings(DISTVIZ_TASK_S=HOURS_S):
        call_command("prepare", verbosity=0)
        Session.objects.update(expire_date=timezone.now() + timedelta(days=14))  # they expired two weeks after the release
        SessionStore(copied.session).save()  # signed with the key of these tests
        client = Client()
        client.cookies["sessionid"] = copied.session
        yield Opened(copied, client)


@contextmanager
def data_of(database: Path) -> Iterator[None]:
    """Let Django work on `database` instead of that of the other tests."""
    before = connections["default"]
    settings = before.settings_dict | {"NAME": str(database)}
    connections["default"] = load_backend(settings["ENGINE"]).DatabaseWrapper(settings, "default")
    ContentType.objects.clear_cache()
    try:
        yield
    finally:
        connections["default"].close()
        connections["default"] = before
        ContentType.objects.clear_cache()


@contextmanager
def tasks_at_once() -> Iterator[None]:
    """No worker and no Redis: whoever queues a task does it."""
    import simulator.runs.tasks  # noqa: F401  (tasks are queued by their names)

    def do(name: str, arguments: list, **_options) -> None:
        app.tasks[name].apply(arguments, throw=True)

    before = app.conf.task_always_eager, app.conf.task_eager_propagates
    app.conf.update(task_always_eager=True, task_eager_propagates=True)  # for 0.1.0, which queued the tasks themselves
    try:
        with patch.object(app, "send_task", do):
            yield
    finally:
        app.conf.update(task_always_eager=before[0], task_eager_propagates=before[1])
