"""The shortcuts in Daphne's WebSocket protocol deliver what Autobahn delivers, however the bytes are split."""

import asyncio
import random
import subprocess
import sys
from itertools import pairwise

import pytest
from websockets.frames import Frame, Opcode

from distviz.house import free_port
from tests.bench.sockets import Client
from tests.stack import ROOT, wait_for_server

pytestmark = pytest.mark.slow

ECHO = """
import sys
from simulator.web.backpressure import QuickProtocol, StreamingServer, install

async def echo(scope, receive, send):
    await receive()
    await send({"type": "websocket.accept"})
    while (message := await receive())["type"] == "websocket.receive":
        if message.get("text") == "large":
            await send({"type": "websocket.send", "bytes": bytes(range(256)) * 60_000})
        await send(message | {"type": "websocket.send"})
        if message.get("text") == "bye":
            await send({"type": "websocket.close", "code": 4000})

install()
# Autobahn resets the connection a second after the close, and a client on a busy machine may still be reading.
QuickProtocol.closeHandshakeTimeout = 0
StreamingServer(echo, endpoints=[f"tcp:port={sys.argv[1]}:interface=127.0.0.1"], verbosity=0).run()
"""
TEXTS = ["a", '{"do":"ping"}', "x" * 125, "y" * 126, "z" * 70_000, "节点", "abcd", "\x01\x7f"]


@pytest.fixture(scope="module")
def port():
    port = free_port()
    with subprocess.Popen([sys.executable, "-c", ECHO, str(port)], cwd=ROOT) as process:
        try:
            wait_for_server(port, process)
            yield port
        finally:
            process.terminate()


def sent(opcode: Opcode, data: bytes, fin: bool = True, mask: bool = True) -> bytes:
    return Frame(opcode, data, fin).serialize(mask=mask)


def replies(port: int, chunks: list[bytes], count: int) -> list[tuple[int, bytes]]:
    async def talk():
        client = Client(port, "")
        await client.connect()
        for chunk in chunks:
            client.writer.write(chunk)
            await asyncio.sleep(0)
        found = [await client.frame() for _ in range(count)]
        client.writer.close()
        return found

    return asyncio.run(asyncio.wait_for(talk(), 60))


@pytest.mark.parametrize("seed", range(10))
def test_messages_arrive_whole_and_in_order(port, seed):
    rng, stream, expected = random.Random(seed), b"", []
    for text in rng.choices(TEXTS, k=40):
        data, kind = text.encode(), rng.choice(["text", "text", "text", "binary", "fragments"])
        if kind == "fragments":
            stream += sent(Opcode.TEXT, data[:1], fin=False) + sent(Opcode.PONG, b"") + sent(Opcode.CONT, data[1:])
        else:
            stream += sent(Opcode[kind.upper()], data)
        expected.append((Opcode.BINARY if kind == "binary" else Opcode.TEXT, data))
    cuts = [0, *sorted(rng.sample(range(len(stream)), 60)), len(stream)]
    assert replies(port, [stream[start:end] for start, end in pairwise(cuts)], len(expected)) == expected


def test_a_message_larger_than_the_send_buffer_is_followed_by_the_rest_and_the_close(port):
    found = replies(port, [sent(Opcode.TEXT, b"large") + sent(Opcode.TEXT, b"bye")], 4)
    assert found == [(2, bytes(range(256)) * 60_000), (1, b"large"), (1, b"bye"), (8, (4000).to_bytes(2))]


@pytest.mark.parametrize(
    "wrong",
    [
        sent(Opcode.TEXT, b"unmasked", mask=False),
        sent(Opcode.TEXT, b"\xff"),
        sent(Opcode.TEXT, b"a", fin=False) + sent(Opcode.TEXT, b"b"),
        sent(Opcode.TEXT, b"a" * (2**20 + 1)),
    ],
    ids=["unmasked", "not UTF-8", "inside another message", "too large"],
)
def test_a_protocol_violation_still_ends_the_connection(port, wrong):
    with pytest.raises((asyncio.IncompleteReadError, ConnectionError)):
        replies(port, [wrong], 1)
