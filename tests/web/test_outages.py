"""What users see and what is logged when something outside distviz fails."""

import logging

import pytest
from django.db import InterfaceError, OperationalError
from django.test import Client
from redis.exceptions import ConnectionError as NoBroker

from simulator.web import pages
from simulator.web.outages import OneLine

pytestmark = pytest.mark.django_db


@pytest.fixture
def lines(settings):
    """The log lines, as written with the filter from the settings."""
    written = []

    class Lines(logging.Handler):
        def emit(self, record):
            written.append(logging.Formatter("%(levelname)s %(message)s").format(record))

    handler = Lines()
    handler.addFilter(OneLine())
    logging.getLogger().addHandler(handler)
    yield written
    logging.getLogger().removeHandler(handler)


@pytest.mark.parametrize(
    "error",
    [OperationalError("connection refused\nIs the server running?"), InterfaceError("connection refused"), NoBroker("connection refused")],
)
def test_service_outage_returns_503_page(monkeypatch, lines, error):
    def away(*_):
        raise error

    monkeypatch.setattr(pages.access, "visible", away)
    client = Client(raise_request_exception=False)
    answer = client.get("/recordings/")
    assert answer.status_code == 503 and "not responding" in answer.content.decode()
    assert lines == ["ERROR Service Unavailable: /recordings/: connection refused"]


def test_internal_error_logs_traceback(monkeypatch, lines):
    monkeypatch.setattr(pages.access, "visible", lambda *_: 1 / 0)
    assert Client(raise_request_exception=False).get("/recordings/").status_code == 500
    assert len(lines) == 1 and "Traceback" in lines[0]


def test_disallowed_host_gets_400_and_one_log_line(settings, lines):
    settings.ALLOWED_HOSTS = ["lab.example"]
    assert Client().get("/", headers={"host": "10.0.0.7"}).status_code == 400
    assert len(lines) == 1 and "\n" not in lines[0] and "10.0.0.7" in lines[0]
