"""A room whose lesson cannot be read goes silent with one warning, and ends once the lesson has been missing for too long."""

import asyncio
from contextlib import asynccontextmanager
from types import SimpleNamespace

import pytest
from redis.exceptions import RedisError

from simulator.web.presentations import room


def test_an_outage_is_logged_once(monkeypatch):
    warnings, failures = [], [RedisError("down")] * 3 + [EOFError()]

    @asynccontextmanager
    async def subscribe(_topics):
        yield SimpleNamespace(get=lambda: asyncio.sleep(0))

    def find(_code):
        raise failures.pop(0)

    monkeypatch.setattr(room, "subscribe", subscribe)
    monkeypatch.setattr(room.storage, "find", find)
    monkeypatch.setattr(room.log, "warning", lambda *arguments: warnings.append(arguments))
    one = room.Room("ABC123")
    with pytest.raises(EOFError):  # the only way out of the loop
        asyncio.run(one._poll())
    assert (one.state, len(warnings)) == ("silent", 1)


@pytest.mark.parametrize(("missing_s", "state"), [(room.MISSING_GRACE_S - 1, "silent"), (room.MISSING_GRACE_S, "over")])
def test_a_missing_lesson_is_over_when_the_grace_period_ends(monkeypatch, missing_s, state):
    clock = iter([100.0, 100.0 + missing_s])
    monkeypatch.setattr(room, "time", SimpleNamespace(monotonic=lambda: next(clock)))
    one = room.Room("ABC123")
    one._update(None)
    assert one.state == state
