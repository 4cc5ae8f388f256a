"""Runs the engine's worker in a Node process."""

import json
import shutil
import subprocess
from base64 import b64decode, b64encode
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryFile
from threading import Timer
from typing import TypedDict

from simulator.browser_engine.runtime.errors import RuntimeUnavailableError

OLDEST_NODE = 20
HOST = Path(__file__).with_name("node_host.mjs")

Event = TypedDict("Event", {"is": str, "text": str, "bytes": bytes | None, "name": str, "detail": str}, total=False)
"""A message from the worker; static/distviz/engine/worker.js lists them."""


def find_node() -> str:
    """The path of a Node that can run Pyodide."""
    needed = f"Building the engine for the browser needs Node.js {OLDEST_NODE} or later"
    node = shutil.which("node")
    if not node:
        raise RuntimeUnavailableError(f"{needed}, but `node` was not found on the PATH.")
    version = subprocess.run([node, "--version"], capture_output=True, text=True, check=False).stdout.strip()
    major = version.removeprefix("v").partition(".")[0]
    if not major.isdecimal() or int(major) < OLDEST_NODE:
        raise RuntimeUnavailableError(f"{needed}, but {node} is {version or 'not working'}.")
    return node


class NodeWorker:
    """A worker that runs `script` until it is closed, or for at most `timeout_s`."""

    def __init__(self, script: str, timeout_s: float = 1800) -> None:
        command = [find_node(), str(HOST)]
        self._errors = TemporaryFile()  # noqa: SIM115 (close() closes it)
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self._errors)
        self._deadline = Timer(timeout_s, self.process.kill)
        self._deadline.daemon = True
        self._deadline.start()
        self.post({"script": script})

    def post(self, message: Mapping[str, object]) -> None:
        """Send a message, which may contain bytes."""
        assert self.process.stdin
        with suppress(BrokenPipeError):  # next_event() reports why
            self.process.stdin.write(json.dumps(message, default=lambda data: {"base64": b64encode(data).decode()}).encode() + b"\n")
            self.process.stdin.flush()

    def next_event(self) -> Event:
        """Wait for the worker's next message. Raises if it has failed."""
        assert self.process.stdout
        line = self.process.stdout.readline()
        if not line.endswith(b"\n"):
            raise RuntimeUnavailableError(f"Node ended with status {self.process.wait()} while running Pyodide.\n{self._error_output()}")
        event: Event = json.loads(line, object_hook=lambda value: b64decode(value["base64"]) if "base64" in value else value)
        if event["is"] == "failed":
            raise RuntimeUnavailableError(f"Pyodide failed under Node: {event['detail']}\n{self._error_output()}")
        return event

    def close(self) -> None:
        """End the process."""
        self._deadline.cancel()
        self.process.kill()
        self.process.communicate()
        self._errors.close()

    def _error_output(self) -> str:
        self._errors.seek(0)
        return self._errors.read()[-4000:].decode(errors="replace")
