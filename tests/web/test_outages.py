"""What people and the log are told where something outside distviz is wrong."""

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
    """What the log holds, as it is written with the settings' filter."""
    written = []

    class Lines(logging.Handler):
        def emit(self, record):
            written.append(logging.Formatter("%(levelname)s %(message)s").format(record))

    handler = Lines()
    handler.addFilter(OneLine())
    logging.getLogger().addHandler(handler)
    yield written
    logging.getLogger().removeHandler(handler)


@pytest.mark.parametrize("error", [OperationalError("connection refused\nIs the server running?"), InterfaceError("connection refused"),
                                   NoBroker("connection refused")])
def test_a_page_says_that_a_service_is_away(monkeypatch, lines, error):
    def away(*_):
        raise error

    monkeypatch.setattr(pages.access, "visible", away)
    client = Client(raise_request_exception=False)
    answer = client.get("/recordings/")
    assert answer.status_code == 503 and "not responding" in answer.content.decode()
    assert lines == ["ERROR Service Unavailable: /recordings/: connection refused"]


def test_a_mistake_of_ours_keeps_its_trace(monkeypatch, lines):
    monkeypatch.setattr(pages.access, "visible", lambda *_: 1 / 0)
    assert Client(raise_request_exception=False).get("/recordings/").status_code == 500
    assert len(lines) == 1 and "Traceback" in lines[0]


def test_a_probe_for_another_host_gets_400_and_one_line(settings, lines):
    settings.ALLOWED_HOSTS = ["lab.example"]
    assert Client().get("/", headers={"host": "10.0.0.7"}).status_code == 400
    assert len(lines) == 1 and "\n" not in lines[0] and "10.0.0.7" in lines[0]
