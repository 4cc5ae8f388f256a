"""Health checks and metrics for load balancers, probes and Prometheus: served under any host name, and not exposed to anyone else."""

import json
import threading

import pytest
from asgiref.sync import async_to_sync
from channels.testing import HttpCommunicator
from django.db import OperationalError
from django.test import override_settings
from prometheus_client.parser import text_string_to_metric_families

from simulator.runs.models import Run
from simulator.runs.runs.creation import create_run
from simulator.runs.scheduling import workers
from simulator.web import health, metrics
from simulator.web.monitoring import Operators
from tests.runs.conftest import valkey  # noqa: F401
from tests.web.conftest import DOCUMENT, who_of

pytestmark = pytest.mark.slow

STRANGER = [(b"host", b"10.0.0.7:8000")]


async def _page(_scope, _receive, send):
    await send({"type": "http.response.start", "status": 200, "headers": []})
    await send({"type": "http.response.body", "body": b"a page"})


@async_to_sync
async def asked(path: str, operators: Operators | None = None, method: str = "GET", headers=()) -> tuple[int, bytes]:
    answer = await HttpCommunicator(operators or Operators(_page), method, path, headers=[*STRANGER, *headers]).get_response(timeout=60)
    return answer["status"], answer["body"]


def health_of(*arguments, **options) -> tuple[int, dict]:
    status, body = asked(*arguments, **options)
    return status, json.loads(body)


@pytest.fixture(autouse=True)
def _asked_anew(monkeypatch):
    """Disable caching of worker status."""
    monkeypatch.setattr(workers, "CACHE_S", 0)


@pytest.fixture
def healthy():
    """Operators whose probes all succeed; each probe can be replaced."""
    operators = Operators(_page)
    operators.parts = {name: health.Probe(lambda: True) for name in operators.parts}
    return operators


def test_healthz_lists_components_and_returns_503_if_one_is_down(healthy):
    assert health_of("/healthz", healthy) == (200, {"database": True, "broker": True, "worker": True, "disk": True})

    def away():
        raise OperationalError("no such host: db.secret.example")

    healthy.parts["database"] = health.Probe(away)
    assert health_of("/healthz", healthy) == (503, {"database": False, "broker": True, "worker": True, "disk": True})


def test_healthz_can_exclude_workers(healthy):
    healthy.parts["worker"] = health.Probe(lambda: False)
    assert health_of("/healthz?part=database&part=broker", healthy) == (200, {"database": True, "broker": True, "disk": True})
    assert health_of("/healthz?part=memory", healthy)[0] == 400


def test_full_disk_is_always_reported_but_counts_only_if_named(healthy):
    healthy.parts["disk"] = health.Probe(lambda: False)
    assert health_of("/healthz", healthy) == (200, {"database": True, "broker": True, "worker": True, "disk": False})
    assert health_of("/healthz?part=database", healthy) == (200, {"database": True, "disk": False})
    assert health_of("/healthz?part=disk", healthy) == (503, {"disk": False})


def test_healthz_probes_real_services(transactional_db, valkey):  # noqa: F811
    assert health_of("/healthz") == (503, {"database": True, "broker": True, "worker": False, "disk": True})
    workers.heartbeat("one")
    assert health_of("/healthz")[0] == 200
    valkey.kill_group()
    assert health_of("/healthz") == (503, {"database": True, "broker": False, "worker": False, "disk": True})


def test_hung_probe_times_out_and_runs_only_once(healthy, monkeypatch):
    monkeypatch.setattr(health, "TIMEOUT_S", 0.05)
    speaks, asked_times = threading.Event(), []

    def silent():
        asked_times.append(1)
        return speaks.wait(60)

    healthy.parts["database"] = health.Probe(silent)

    @async_to_sync
    async def probed():
        found = [await HttpCommunicator(healthy, "GET", "/healthz").get_response(timeout=60) for _probe in range(5)]
        speaks.set()
        await healthy.parts["database"]._task
        return [*found, await HttpCommunicator(healthy, "GET", "/healthz").get_response(timeout=60)]

    assert [answer["status"] for answer in probed()] == [503] * 5 + [200]
    assert len(asked_times) == 1


def test_probe_result_is_cached(monkeypatch):
    looks, now = [], [100.0]
    monkeypatch.setattr(health.time, "monotonic", lambda: now[0])
    look = health.Probe(lambda: looks.append(1) or True)

    @async_to_sync
    async def answers():
        return await look.result()

    assert all(answers() for _probe in range(20)) and len(looks) == 1
    now[0] += health.CACHE_S
    assert answers() and len(looks) == 2


def test_metrics_reflect_database_queue_and_workers(client_of, transactional_db, valkey):  # noqa: F811
    runs = [create_run(DOCUMENT, who_of(client_of())) for _number in range(3)]
    Run.objects.filter(pk=runs[0].pk).update(state="done")
    workers.heartbeat("one")
    workers.spend("simulator.runs.simulate", 1.5)
    workers.spend("simulator.runs.simulate", 2)
    before = metrics.SENT.labels("http")._value.get()
    assert asked("/runs/")[1] == b"a page"
    status, body = asked("/metrics")
    samples = [sample for family in text_string_to_metric_families(body.decode()) for sample in family.samples]
    found = {(sample.name, *sample.labels.values()): sample.value for sample in samples}
    assert status == 200
    assert (found["distviz_runs", "queued"], found["distviz_runs", "done"], found["distviz_runs", "failed"]) == (2, 1, 0)
    assert (found["distviz_workers",], found["distviz_queue_tasks", "runs"], found["distviz_sockets",]) == (1, 0, 0)
    assert found["distviz_computing_seconds_total", "simulate"] == 3.5
    assert found["distviz_sent_bytes_total", "http"] == before + len(b"a page")


@pytest.mark.parametrize(
    ("token", "said", "status"),
    [("", "Bearer ", 404), ("secret", "", 401), ("secret", "Bearer other", 401), ("secret", "Bearer secret", 200)],
)
def test_metrics_require_token_in_deployed_mode(token, said, status):
    operators = Operators(_page)
    operators.numbers = health.Probe(lambda: b"numbers")
    with override_settings(DISTVIZ_OPEN=False, DISTVIZ_METRICS_TOKEN=token):
        answered, body = asked("/metrics", operators, headers=[(b"authorization", said.encode())])
    assert (answered, body == b"numbers") == (status, status == 200)


def test_only_read_methods_are_allowed(healthy):
    assert asked("/healthz", healthy, "HEAD") == (200, b"")
    assert asked("/healthz", healthy, "POST")[0] == 405
