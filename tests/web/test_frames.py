"""Binary frames, and the cache of their payloads: one read for many requests, bounded in bytes."""

import asyncio
from uuid import UUID

from simulator.web.socket.frames import Payloads, Source, frame

RUN = UUID("12345678-1234-5678-1234-567812345678")
SOURCE = Source(RUN, "7")


def test_a_frame_is_version_run_number_payload():
    made = frame(RUN, 258, b"xyz")
    assert made == b"\x01" + RUN.bytes + b"\x02\x01\x00\x00" + b"xyz"


def test_many_requests_share_one_read_and_what_it_read_ahead():
    reads = []

    async def read(source, number):
        reads.append((source.engine_version, number))
        await asyncio.sleep(0)
        return {number: b"payload", number + 1: b"next"}

    async def story():
        payloads = Payloads(read)
        assert set(await asyncio.gather(*(payloads.get(SOURCE, 3) for _ in range(200)))) == {b"payload"}
        assert await payloads.get(SOURCE, 4) == b"next"
        assert await payloads.get(Source(RUN, "8"), 4) == b"payload"

    asyncio.run(story())
    assert reads == [("7", 3), ("8", 4)]


def test_a_request_that_is_cancelled_does_not_take_the_read_from_the_others():
    async def story():
        may_finish = asyncio.Event()

        async def read(source, number):
            await may_finish.wait()
            return {number: b"payload"}

        payloads = Payloads(read)
        first, second = (asyncio.ensure_future(payloads.get(SOURCE, 0)) for _ in range(2))
        await asyncio.sleep(0)
        first.cancel()
        may_finish.set()
        assert await second == b"payload"

    asyncio.run(story())


def test_the_cache_is_bounded_in_bytes_and_what_is_missing_is_not_remembered():
    reads = []

    async def read(source, number):
        reads.append(number)
        return {number: b"x" * 100} if number < 10 else {}

    async def story():
        payloads = Payloads(read, bytes_at_most=300)
        for number in (*range(10), 7, 6):
            await payloads.get(SOURCE, number)
        assert payloads.bytes == 300
        assert [await payloads.get(SOURCE, 99) for _ in range(2)] == [None, None]

    asyncio.run(story())
    assert reads == [*range(10), 6, 99, 99]


def test_a_read_that_fails_fails_for_its_requests_only():
    broken = [True]

    async def read(source, number):
        if broken[0]:
            raise OSError("the database is away")
        return {number: b""}

    async def story():
        payloads = Payloads(read)
        answers = await asyncio.gather(*(payloads.get(SOURCE, 0) for _ in range(2)), return_exceptions=True)
        assert all(isinstance(answer, OSError) for answer in answers)
        broken[0] = False
        assert await payloads.get(SOURCE, 0) == b""

    asyncio.run(story())
