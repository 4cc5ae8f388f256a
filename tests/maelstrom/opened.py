"""Runs `distviz maelstrom ... --open` with a browser that only passes the URL on."""

import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPResponse
from pathlib import Path
from urllib.parse import urlsplit

from simulator.stage import codec

ROOT = Path(__file__).resolve().parents[2]
TIMEOUT_S = 120


@dataclass
class Opened:
    process: subprocess.Popen
    url: str
    events: HTTPResponse | None = None

    def send(self, method: str, route: str, body: bytes | None = None, **headers: str) -> HTTPResponse:
        """A `route` with a leading slash has no token."""
        parts = urlsplit(self.url)
        connection = HTTPConnection(parts.netloc, timeout=TIMEOUT_S)
        connection.request(method, route if route.startswith("/") else parts.path + route, body, headers)
        return connection.getresponse()

    def get(self, route: str) -> bytes:
        with self.send("GET", route) as response:
            assert response.status == 200, response.read()
            return response.read()

    def post(self, route: str, **body: object) -> dict:
        action = json.dumps({"target": "", "params": {}, "at_ns": 0} | body).encode()
        with self.send("POST", route, action, Origin=f"http://{urlsplit(self.url).netloc}") as response:
            return json.load(response)

    def until(self, number: int, wanted: Callable[[dict], object] = lambda test: test["phase"] == "finished") -> dict:
        """The status of a test, once it is as wanted. The first call opens the page."""
        self.events = self.events or self.send("GET", "events")
        for line in filter(bytes.strip, self.events):
            if found := [test for test in json.loads(line.removeprefix(b"data:")) if test["number"] == number and wanted(test)]:
                return found[0]
        raise AssertionError("The command has exited.")

    def segments(self, run: str) -> list[dict]:
        block, found = self.get(f"{run}/segments?from=0"), []
        while block:
            end = 4 + int.from_bytes(block[:4], "little")
            found.append(codec.unpack(block[4:end]))
            block = block[end:]
        return found

    def run(self, number: int) -> dict:
        return json.loads(self.get(f"{number}/finished/data"))["runs"][0]


@contextmanager
def opened(folder: Path, *words: str) -> Iterator[Opened]:
    fifo, browser = folder / "url", folder / "browser"
    os.mkfifo(fifo)
    browser.write_text(f'#!/bin/sh\necho "a browser is noisy"\necho "$1" > "{fifo}"\n')
    browser.chmod(0o755)
    command = [sys.executable, "-m", "distviz", "maelstrom", *words, "--open", "--json", "--empty-dir", "--store", str(folder / "store")]
    environment = os.environ | {"BROWSER": str(browser)}
    with (
        os.fdopen(os.open(fifo, os.O_RDWR)) as urls,
        subprocess.Popen(command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process,
    ):
        page = Opened(process, "")
        try:
            first = process.stderr.readline()
            assert first.startswith("Opening http://127.0.0.1:"), first + process.stderr.read()
            page.url = urls.readline().strip()
            assert page.url in first
            yield page
        finally:
            process.kill()
            if page.events:
                page.events.close()
