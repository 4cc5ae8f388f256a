"""A socket whose task fails is closed by the real Daphne, which accepts fewer close codes than ASGI, and the browser reconnects."""

import os
import subprocess
import sys

import pytest
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

from distviz.house import free_port
from simulator.web.socket import consumer
from tests.conftest import PATIENCE_MS
from tests.front.site import serving
from tests.stack import ROOT, wait_for_server

pytestmark = pytest.mark.proof

SERVER = """
import asyncio, contextlib, sys
import django
django.setup()
from channels.auth import AuthMiddlewareStack
from simulator.web.backpressure import QuickProtocol, StreamingServer, install
from simulator.web.socket import consumer

async def fail_after_a_message(socket):
    await socket.do_ping(None)
    raise RuntimeError("planted")

consumer.Socket.send_segments = fail_after_a_message
consumer.subscribe = lambda: contextlib.nullcontext(asyncio.Queue())  # no broker
install()
QuickProtocol.closeHandshakeTimeout = 0  # a client on a busy machine may need more than a second
StreamingServer(AuthMiddlewareStack(consumer.socket), endpoints=[f"tcp:port={sys.argv[1]}:interface=127.0.0.1"], verbosity=0).run()
"""
RECONNECT = """async ([url, timeout_ms]) => {
  const { Socket } = await import("/static/distviz/lib/socket.js");
  const seen = [];
  let failures = 0;
  await new Promise((done) => {
    new Socket(url, {
      onOpen() {},
      onState: (state, count) => state === "reconnecting" && (failures = count),
      onText: () => seen.push(failures) === 3 && done(),
    });
    setTimeout(done, timeout_ms);
  });
  return seen;
}"""


@pytest.fixture(scope="module")
def url():
    port = free_port()
    variables = os.environ | {"DJANGO_SETTINGS_MODULE": "tests.settings"}
    with subprocess.Popen([sys.executable, "-c", SERVER, str(port)], cwd=ROOT, env=variables) as process:
        try:
            wait_for_server(port, process)
            yield f"ws://127.0.0.1:{port}/ws/"
        finally:
            process.terminate()


def test_daphne_closes_a_socket_whose_task_failed(url):
    with connect(url, proxy=None) as socket:
        assert "pong" in socket.recv(PATIENCE_MS / 1000)
        with pytest.raises(ConnectionClosed) as closed:
            socket.recv(PATIENCE_MS / 1000)
    assert closed.value.rcvd.code == consumer.BROKEN


def test_the_browser_reconnects_and_backs_off_while_the_failure_repeats(url, browser):
    with serving() as site, browser.new_context() as context:
        site.socket = url
        page = context.new_page()
        page.goto(f"{site}/tests/front/charts/blank.html")
        assert page.evaluate(RECONNECT, [url, PATIENCE_MS]) == [0, 1, 2]
