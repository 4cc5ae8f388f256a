"""Runs the current code on the database of a release, in this process and without a worker or Redis."""

import os
import shutil
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from threading import get_ident
from unittest.mock import patch

from django.conf import global_settings, settings
from django.contrib.auth import get_user_model
from django.contrib.contenttypes.models import ContentType
from django.contrib.sessions.backends.db import SessionStore
from django.core.cache import cache
from django.db import connections
from django.db.utils import load_backend
from django.test import Client, override_settings

from distviz import settings as product_settings
from distviz.celery import app
from simulator.custom_systems import folder
from simulator.engine import ENGINE_VERSION
from tests.own_folder import opened
from tests.released.release import LOCAL, VISITOR, Release

SETTINGS = {
    "DISTVIZ_TASK_S": 100_000,  # a slow machine must not change a result
    "DISTVIZ_THROTTLES": {},
}
PASSWORD_HASHERS = getattr(product_settings, "PASSWORD_HASHERS", global_settings.PASSWORD_HASHERS)
"""Those of the product, not the quick one of the tests."""

SINGLE_USER = {"DISTVIZ_SINGLE_USER": True, "ALLOWED_HOSTS": ["127.0.0.1"]}


def browser(local: bool = False, **headers: str) -> Client:
    """A client without cookies. In single-user mode it is the local user's, or else looks as if it came through a proxy."""
    if not settings.DISTVIZ_SINGLE_USER:
        return Client(headers=headers)
    return Client(headers={"host": "127.0.0.1"} | ({} if local else {"x-forwarded-for": "127.0.0.1"}) | headers)


@dataclass(frozen=True)
class Server:
    """The current code on an upgraded copy of the database of `release`."""

    release: Release
    clients: dict[str, Client] = field(default_factory=dict)

    @property
    def same_engine(self) -> bool:
        """Whether what is computed again must equal what the release computed."""
        return self.release.engine == ENGINE_VERSION

    def client(self, owner: str | None = None) -> Client:
        """The browser of the local user, of the stored session or of an account. By default that of the copy's author."""
        owner = owner or self.release.author
        if owner not in self.clients:
            client = self.clients[owner] = browser(local=owner == LOCAL)
            if owner == LOCAL:
                return client
            if owner != VISITOR:
                client.force_login(get_user_model().objects.get(username=owner))
                return client
            client.cookies["sessionid"] = self.release.kept["session"]
            if "secret_key" not in self.release.kept:
                SessionStore(self.release.kept["session"]).save()  # sign it again: the key of the first release was not kept
        return self.clients[owner]

    def finished(self, id: str, owner: str | None = None) -> dict:
        """A run as the REST API returns it; it must be done."""
        run = self.client(owner).get(f"/api/runs/{id}/").json()
        assert run.get("state") == "done", run
        return run


@contextmanager
def serving(release: Release, database: Path) -> Iterator[Server]:
    """Serve `database` with the secret key and the lessons, and in the mode of the release."""
    key = {"SECRET_KEY": release.kept["secret_key"]} if "secret_key" in release.kept else {}
    mode = SINGLE_USER if release.author == LOCAL else {}
    lessons = {"DISTVIZ_LESSONS": str(release.folder / "lessons")} if (release.folder / "lessons").exists() else {}
    with data_of(database), tasks_at_once(), override_settings(**SETTINGS, **key, **mode), patch.dict(os.environ, lessons):
        try:
            yield Server(release)
        finally:
            cache.clear()


@contextmanager
def extensions(files: list[Path], scratch: Path) -> Iterator[None]:
    """As `distviz run --systems DIR` with copies of `files` in DIR. Clients must be created inside the block."""
    scratch.mkdir()
    with override_settings(DISTVIZ_SYSTEMS=str(scratch)), opened(scratch):
        for file in files:
            shutil.copy(file, scratch)
        folder.refresh(scratch)
        assert [slip.sentence() for slip in folder.load_errors()] == []
        yield


@contextmanager
def data_of(database: Path) -> Iterator[None]:
    """Point Django at `database` instead of the test database."""
    before = connections["default"]
    options = before.settings_dict | {"NAME": str(database)}
    connections["default"] = load_backend(options["ENGINE"]).DatabaseWrapper(options, "default")
    ContentType.objects.clear_cache()
    try:
        yield
    finally:
        connections["default"].close()
        connections["default"] = before
        ContentType.objects.clear_cache()


@contextmanager
def tasks_at_once() -> Iterator[None]:
    """Run each task in the thread that queues it: at once, or after the task that queued it, so that a long chain needs no deep stack."""
    import simulator.runs.tasks  # noqa: F401  (tasks are queued by their names)

    queues: dict[int, deque] = {}

    def do(name: str, arguments: list, **_options) -> None:
        if (thread := get_ident()) in queues:
            queues[thread].append((name, arguments))
            return
        waiting = queues[thread] = deque([(name, arguments)])
        try:
            while waiting:
                name, arguments = waiting.popleft()
                app.tasks[name].apply(arguments, throw=True)
        finally:
            del queues[thread]

    with patch.object(app, "send_task", do):
        yield
