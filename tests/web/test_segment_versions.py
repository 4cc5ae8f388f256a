"""Clients that read version 1 Segments keep working alongside the stage, which reads version 2."""

import asyncio
import zlib

import msgpack
import pytest

from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run, Segment, State
from simulator.runs.runs import stream_queries
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.presentation import segment_payload
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.stage import codec
from simulator.web.socket import shared_state
from tests.web.browser import PATIENCE_S, Browser, opened, story
from tests.web.conftest import who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

DOCUMENT = {"format": "distviz-scenario/1", "system": "raft", "duration_s": 0.4, "seed": 7, "config": {"think_ms": 5.0, "write_share": 1.0}}


@pytest.fixture
def run(visitor) -> Run:
    """A Raft Run whose last three Segments contain edits, stored as a worker stores them."""
    run = create_run(DOCUMENT, who_of(visitor))
    segments = list(play.prepare(parse(DOCUMENT)).segments())[-3:]
    for number, segment in enumerate(segments):
        Segment.objects.create(run=run, number=number, from_ns=segment.from_ns, until_ns=segment.until_ns, payload=codec.pack(segment))
    run.segment_count, run.state = len(segments), State.DONE
    run.save()
    assert {codec.version(payload) for payload in stored(run)} == {2}
    return run


def stored(run: Run) -> list[bytes]:
    return [segment_payload(run, number) for number in range(run.segment_count)]


def is_as_released(payload: bytes) -> bool:
    whole = msgpack.unpackb(zlib.decompress(payload))
    tables = whole["tables"]
    return whole["v"] == 1 and all("value" in row for row in tables["changes"]) and not any("edits" in row for row in tables["disk"])


@pytest.mark.proof
def test_rest_defaults_to_version_1(visitor, run):
    for number, payload in enumerate(stored(run)):
        address = f"/api/runs/{run.pk}/segments/{number}/"
        assert is_as_released(visitor.get(address).content)
        assert visitor.get(address).content == visitor.get(f"{address}?v=1").content
        assert visitor.get(f"{address}?v=2").content == visitor.get(f"{address}?v=3").content == payload
    for wrong in ("", "0", "-1", "x", "2.0", "9" * 99):
        answer = visitor.get(f"/api/runs/{run.pk}/segments/0/?v={wrong}")
        assert answer.status_code == 400 and answer.json()["field"] == "v"


@pytest.mark.proof
def test_each_socket_gets_its_requested_version(visitor, run, monkeypatch):
    reads, written = [], []
    read, write = stream_queries.payloads_from, codec.written_out
    expected = stored(run)
    monkeypatch.setattr(stream_queries, "payloads_from", lambda run, number: reads.append(number) or read(run, number))
    monkeypatch.setattr("simulator.web.socket.shared_state.written_out", lambda payload: written.append(bytes(payload)) or write(payload))

    async def whole():
        browsers = [Browser(opened(visitor)) for _ in range(4)]
        for browser, more in zip(browsers, ({}, {"v": 2}, {"v": 1}, {"v": 2}), strict=True):
            assert (await browser.wire.connect(PATIENCE_S))[0]
            await browser.say(do="watch", run=run.pk, have=-1, **more)
        for browser in browsers:
            assert await browser.numbers(3) == [0, 1, 2]
        await browsers[0].say(do="watch", run=run.pk, have=1, v=2)
        assert await browsers[0].numbers(1) == [2]
        for browser in browsers:
            await browser.wire.disconnect()
        return [browser.payloads for browser in browsers]

    first, second, third, fourth = asyncio.run(whole())
    assert first.pop() == expected[2]
    assert first == third and all(map(is_as_released, first))
    assert second == fourth == expected
    assert reads == [0] and sorted(written) == sorted(expected)


@pytest.mark.proof
def test_a_large_segment_is_converted_for_a_socket_in_a_job(visitor, run, monkeypatch):
    expected = [codec.written_out(payload) for payload in stored(run)]
    monkeypatch.setattr(shared_state, "SMALL_SEGMENT", 100)
    monkeypatch.setattr(codec, "WRITTEN_OUT_AT_MOST", 100)  # conversion in this process would be rejected
    with web_jobs.serving(web_jobs.Client("test")):
        web_jobs.call(int)  # starts the process

    async def tell(browser):
        await browser.say(do="watch", run=run.pk)
        assert await browser.numbers(3) == [0, 1, 2] and browser.payloads == expected

    try:
        story(visitor, tell)
    finally:
        web_jobs.places.close()


def test_segment_too_large_for_version_1_is_rejected(visitor, run, monkeypatch):
    monkeypatch.setattr(codec, "WRITTEN_OUT_AT_MOST", 100)
    answer = visitor.get(f"/api/runs/{run.pk}/segments/0/")
    assert answer.status_code == 413 and answer.json()["field"] == "v"

    async def tell(browser):
        await browser.say(do="watch", run=run.pk)
        assert (await browser.hear_of("error"))["field"] == "v"
        await browser.say(do="watch", run=run.pk, v=2)
        assert await browser.numbers(3) == [0, 1, 2]

    story(visitor, tell)
