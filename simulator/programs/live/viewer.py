"""The viewer's process: opens the browser, serves the page, and reads the command's messages until the command exits."""

import os
import socket
import sys
import webbrowser
from threading import Thread, Timer

from simulator.programs.live.messages import Channel, ToCommand, ToViewer

BROWSER_S = 6
"""Once the page can be served, a real-time test waits at most this long for it to open."""


def main(channel_descriptor: int, listener_descriptor: int) -> None:
    """The descriptors are the two sockets of ViewerLink."""
    end, listener = socket.socket(fileno=channel_descriptor), socket.socket(fileno=listener_descriptor)
    for shared in (end, listener):
        shared.set_inheritable(False)
    sys.stderr = os.fdopen(os.dup(2), "w", buffering=1)
    os.dup2(1, 2)  # a browser must not write to the command's standard error, or hold it open
    with end.makefile("rb", buffering=0) as stream:
        token = stream.readline().decode().strip()
    opened: list[bool] = []
    url = f"http://127.0.0.1:{listener.getsockname()[1]}/{token}/"
    Thread(target=lambda: opened.append(webbrowser.open(url)), daemon=True).start()  # some browsers block until they exit
    from simulator.programs.live.http_server import PageServer
    from simulator.programs.live.session import Session

    channel = Channel[ToCommand, ToViewer](end)
    session = Session(channel)
    Thread(target=PageServer(listener, token, session).serve_forever, daemon=True).start()
    Timer(0 if opened == [False] else BROWSER_S, session.report_pages).start()
    while not channel.closed:
        for message in channel.receive(wait=True):
            session.handle(message)
    os._exit(0)  # without waiting for a thread or freeing the traces
