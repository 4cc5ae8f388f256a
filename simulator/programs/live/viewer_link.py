"""The command's side of `--open`: starts the viewer, and forwards a running test to it without ever blocking."""

import os
import secrets
import select
import socket
import subprocess
import sys
from collections import deque
from collections.abc import Iterator
from time import monotonic

from simulator.engine.action import Action, ActionRefused
from simulator.engine.words import N_
from simulator.programs.live.messages import Channel, Progressed, Request, Response, ToCommand, ToViewer, Watched
from simulator.programs.runner import Observer
from simulator.scenarios.mistake import Phrase

PROGRAM = "import sys; sys.path[:] = sys.argv[3:]; from simulator.programs.live.viewer import main; main(*map(int, sys.argv[1:3]))"
BUSY = N_("Another test is running. Try again when it has finished.")
OVER = N_("This test is over, so no more faults can be injected.")


class ViewerLink:
    """The viewer's process, which opens `url` in the browser. It exits when this one does, because its socket closes.

    is_open: whether a page is open, or None until the viewer has found out. changed_s: since when.
    """

    def __init__(self) -> None:
        ours, theirs = socket.socketpair()
        with theirs, socket.create_server(("127.0.0.1", 0)) as listener:
            token, shared = secrets.token_urlsafe(18), (theirs.fileno(), listener.fileno())
            self.url = f"http://127.0.0.1:{listener.getsockname()[1]}/{token}/"
            command = [sys.executable, "-P", "-c", PROGRAM, *map(str, shared), *map(os.path.abspath, sys.path)]
            self._process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, pass_fds=shared, start_new_session=True
            )
        ours.sendall(f"{token}\n".encode())
        self.channel = Channel[ToViewer, ToCommand](ours)
        self.is_open: bool | None = None
        self.was_open, self.changed_s = False, monotonic()
        self.requests = deque[Request]()

    def poll(self, timeout_s: float = 0) -> None:
        """Read what the viewer has sent, waiting at most `timeout_s` for it."""
        if timeout_s:
            select.select([self.channel.socket], [], [], timeout_s)
        for message in self.channel.receive(wait=False):
            if isinstance(message, Watched):
                self.is_open, self.changed_s = message.is_open, monotonic()
                self.was_open |= message.is_open
            else:
                self.requests.append(message)

    def wait_for_page(self, timeout_s: float) -> None:
        """Return when a page has opened, or when the viewer has given up waiting for one."""
        until_s = monotonic() + timeout_s
        while self.is_open is None and not self.channel.closed and (left_s := until_s - monotonic()) > 0:
            self.poll(left_s)

    def close(self) -> None:
        """End the viewer, but not a browser that it started."""
        self.channel.socket.close()
        self._process.kill()
        self._process.wait()


class Forwarder:
    """An Observer of real-time test `number`. It also passes everything on to `other`."""

    def __init__(self, link: ViewerLink, number: int, other: Observer) -> None:
        self._link, self._number, self._other = link, number, other
        self._lines, self._actions = bytearray(), list[Action]()
        self._ticket: int | None = None

    def recorded(self, line: bytes) -> None:
        """See Observer."""
        self._lines += line
        self._other.recorded(line)

    def progress(self, now_ns: int, start_ns: int | None, phase: str) -> Iterator[Action]:
        """See Observer. Each action is injected before this generator resumes."""
        self._forward(now_ns, start_ns, "checking" if phase == "finished" else phase)
        yield from self._other.progress(now_ns, start_ns, phase)
        self._link.poll()
        while self._link.requests:
            request = self._link.requests.popleft()
            if request.verb == "fault" and request.test == self._number and request.action:
                self._ticket = request.ticket
                yield request.action
            else:
                self._link.channel.send(Response(request.ticket, OVER if request.verb == "fault" else BUSY), wait=False)

    def injected(self, action: Action, refusal: ActionRefused | None) -> None:
        """See Observer."""
        if refusal is None:
            self._actions.append(action)
        if self._ticket is not None:
            error = Phrase(refusal.template, **refusal.values) if refusal else ""
            self._link.channel.send(Response(self._ticket, error, at_ns=action.at_ns), wait=False)
            self._ticket = None
        self._other.injected(action, refusal)

    def end(self, duration_ns: int, start_ns: int | None) -> None:
        """Send the rest of the test, which is about to be checked."""
        self._forward(duration_ns, start_ns, "checking")

    def _forward(self, now_ns: int, start_ns: int | None, phase: str) -> None:
        self._link.channel.send(Progressed(bytes(self._lines), self._actions, now_ns, start_ns, phase), wait=False)
        self._lines, self._actions = bytearray(), []
