"""My work with 5,000 runs: the first visit, which groups them, and later ones, beside the admin's list of the same runs."""

import os
import statistics
import tempfile
import time
import uuid
from collections.abc import Callable
from functools import partial

RUNS, REQUESTS = 5000, 5
SCENARIO = "raft-first-election"


def main() -> None:
    """Measure them in one row, and in a row each."""
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder:
        os.environ |= {"DJANGO_SETTINGS_MODULE": "distviz.settings", "DISTVIZ_VAR": folder, "DISTVIZ_OPEN": "1"}
        os.environ.pop("DATABASE_URL", None)
        import django

        django.setup()
        from django.core.management import call_command
        from django.db import connection

        call_command("migrate", verbosity=0)
        try:
            for rows in (1, RUNS):
                _measure(rows)
        finally:
            connection.close()


def _measure(rows: int) -> None:
    from django.contrib.auth.models import User
    from django.test import Client

    from simulator.runs.models import Run, WorkItem

    WorkItem.objects.all().delete()
    Run.objects.all()._raw_delete("default")  # they share no segments to hand over
    client, user = Client(headers={"host": "127.0.0.1"}), User.objects.create_superuser(f"owner of {rows}")
    client.force_login(user)
    for path in ("/runs/", "/admin/runs/run/"):
        client.get(path)  # loads the templates
    _store(user, rows)
    first_ms = _ms(partial(client.get, "/runs/"), 1)
    row = WorkItem.objects.latest("touched").row
    page_ms, open_ms, admin_ms = (_ms(partial(client.get, path)) for path in ("/runs/", f"/runs/?open={row}", "/admin/runs/run/"))
    search_ms = _ms(partial(client.get, "/runs/?q=raft"), 1)
    print(
        f"{rows:>5,} rows: first visit {first_ms:,.0f} ms, then {page_ms:.0f} ms ({page_ms / admin_ms:.2f} times the admin's list), "
        f"with a row expanded {open_ms:.0f} ms, a first search {search_ms:,.0f} ms"
    )


def _store(user: object, rows: int) -> None:
    """Copies of one computed run, under `rows` titles."""
    from simulator.runs.access import Who
    from simulator.runs.models import Run
    from simulator.runs.runs.creation import _new
    from simulator.scenarios import play
    from simulator.scenarios.library import builtin

    document = builtin()[SCENARIO]
    run, playing = _new(document, Who(user), None, ()), play.prepare(document)
    run.lineage = [[0, str(run.id)]]
    run.state, run.summary = "done", play.finish(playing) | {"timeline": playing.timeline()}
    fields = {field.attname: getattr(run, field.attname) for field in Run._meta.concrete_fields if field.name not in ("id", "created")}
    copies = (fields | {"id": uuid.uuid4(), "document": run.document | {"title": f"Raft {number % rows}"}} for number in range(RUNS))
    Run.objects.bulk_create((Run(**copy) for copy in copies), batch_size=100)


def _ms(request: Callable[[], object], count: int = REQUESTS) -> float:
    timings = []
    for _request in range(count):
        begun = time.perf_counter()
        assert request().status_code == 200
        timings.append(1000 * (time.perf_counter() - begun))
    return statistics.median(timings)
