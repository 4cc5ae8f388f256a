"""The Django application and its worker behind the sandbox. They run in a thread of their own, since Playwright's has an event loop."""

import json
import re
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from uuid import UUID

import msgpack
import pytest
from django.apps import apps
from django.conf import settings
from django.core.cache import cache
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection, connections, transaction
from django.db.models import DateTimeField
from django.test import Client
from django.utils import timezone

from simulator.runs import announce
from simulator.runs.challenges.repository import load_builtin as load_challenges
from simulator.runs.models import Run, Segment
from simulator.runs.runs.worker import execute
from simulator.runs.scheduling import task_queue
from tests.builtin_rows import load_builtin
from tests.front.site import Answer, Asked
from tests.runs.study_steps import step_experiment

NOW = datetime(2026, 1, 1, 11, 55, tzinfo=UTC)
STYLE_SHEET = re.compile(rb'<link rel="stylesheet" href="[^"]*(?<!tokens)(?<!tokens_dark)\.css"[^>]*>')


class Server:
    """Answers the requests and socket messages of one visitor. A run is computed when it is watched, unless `computes` is false."""

    def __init__(self, thread: ThreadPoolExecutor):
        self.thread, self.client, self.computes = thread, Client(), True
        self.tasks: list[tuple[str, list]] = []

    def call(self, function: Callable, *arguments):
        """The result of a function that uses the database."""
        return self.thread.submit(function, *arguments).result()

    def post(self, path: str, body: dict) -> dict:
        """The JSON response to a request that must succeed."""
        response = self.call(self.client.post, path, json.dumps(body), "application/json")
        assert response.status_code < 300, response.content
        return response.json()

    def work(self) -> None:
        """Compute the runs and experiments that are queued."""
        workers = {task_queue.RUN: lambda run: execute(run, "here"), task_queue.EXPERIMENT: step_experiment}
        while self.tasks:
            task, (key, *more) = self.tasks.pop(0)
            self.call(workers[task], UUID(key), *more)

    def relay(self, asked: Asked) -> Answer:
        """The response to a request of network.js."""
        request = asked.json()
        response = self.call(self._socket, request["socket"]) if "socket" in request else self.call(lambda: self._http(**request))
        return Answer(msgpack.packb(response), "application/octet-stream")

    def _http(self, method: str, path: str, content: str | list | None, in_place: bool) -> dict:
        options = {"follow": True, "headers": {"Distviz-In-Place": "yes"} if in_place else {}}
        if isinstance(content, list):
            form: dict[str, list] = {}
            for name, value in content:
                field = value if isinstance(value, str) else SimpleUploadedFile(value["name"], value["text"].encode())
                form.setdefault(name, []).append(field)
            response = self.client.post(path, form, **options)
        elif method == "GET":
            response = self.client.get(path, **options)
        else:
            response = getattr(self.client, method.lower())(path, content or "", "application/json", **options)
        return {
            "status": response.status_code,
            "content": STYLE_SHEET.sub(b"", response.getvalue()),
            "path": response.redirect_chain[-1][0] if response.redirect_chain else path,
            "headers": {name: value for name, value in response.items() if name in ("Content-Location", "Content-Disposition")},
        }

    def _socket(self, message: dict) -> list[str | bytes]:
        if message["do"] == "act":
            return [json.dumps(self._branch(message) | {"tag": message["tag"]})]
        if message["do"] != "watch":
            return []
        run = UUID(message["run"])
        if self.computes:
            execute(run, "here")
        rows = Segment.objects.filter(run=run, number__gt=message["have"]).order_by("number")
        frames = [b"\x01" + run.bytes + row.number.to_bytes(4, "little") + bytes(row.payload) for row in rows]
        return [json.dumps({"is": "run", "run": self.client.get(f"/api/runs/{run}/").json()}), *frames]

    def _branch(self, message: dict) -> dict:
        run = Run.objects.get(pk=message["runs"][0])
        path = f"/api/comparisons/{run.comparison_id}/" if len(message["runs"]) > 1 else f"/api/runs/{run.pk}/"
        made = self.client.post(f"{path}branch/", {name: message[name] for name in ("at_ns", "action")}, "application/json").json()
        if "id" not in made:
            return {"is": "error", **made}
        return {"is": "branch", "runs": made.get("runs", [made]), "comparison": made["id"] if "runs" in made else None}


@contextmanager
def running(database: Path, now: Callable[[], datetime] = lambda: NOW) -> Iterator[Server]:
    """A server on this SQLite file, without Redis, Celery or rate limits. By default its clock stands still."""
    cache.clear()
    usual = connections.settings["default"]
    own = usual | {"NAME": str(database), "OPTIONS": {"init_command": "PRAGMA synchronous=OFF; PRAGMA journal_mode=MEMORY;"}}
    with pytest.MonkeyPatch.context() as patch, ThreadPoolExecutor(1) as thread:
        server = Server(thread)
        patch.setitem(connections.settings, "default", own)  # only threads that have no connection yet read this
        patch.setattr(timezone, "now", now)
        patch.setattr(announce, "_silent_until", float("inf"))
        patch.setattr(task_queue, "_send", lambda task, arguments, **_options: server.tasks.append((task, arguments)))
        patch.setattr(settings, "DISTVIZ_THROTTLES", {})
        try:
            yield server
        finally:
            server.call(connections.close_all)
            cache.clear()


def fill_database() -> None:
    """Create the tables, which is much faster than migrating, and the built-in scenarios and challenges."""
    with connection.schema_editor() as editor:
        for model in apps.get_models():
            if model._meta.managed and not model._meta.proxy:
                editor.create_model(model)
    with transaction.atomic():
        load_builtin()
        load_challenges()
        for model in apps.get_app_config("runs").get_models():
            dated = [field.name for field in model._meta.fields if isinstance(field, DateTimeField) and not field.null]
            for age_s, key in enumerate(model.objects.order_by("-pk").values_list("pk", flat=True)):  # lists are sorted by date
                model.objects.filter(pk=key).update(**dict.fromkeys(dated, NOW - timedelta(seconds=age_s)))
