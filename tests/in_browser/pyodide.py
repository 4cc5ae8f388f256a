"""Runs Python from the real bundle, in the real worker script, under Node. `python -m tests.in_browser.pyodide FILE` runs a script."""

import json
import os
import sys
from collections.abc import Mapping
from functools import cache
from gzip import decompress
from pathlib import Path
from textwrap import dedent
from typing import Self

import pytest

from simulator.browser_engine.runtime import archives, downloads
from simulator.browser_engine.runtime.bundle import MANIFEST, engine_files
from simulator.browser_engine.runtime.errors import RuntimeUnavailableError
from simulator.browser_engine.runtime.interpreter import SITE_PACKAGES
from simulator.browser_engine.runtime.node import NodeWorker, find_node

ENTRY = "simulator.browser_engine.entry"
LATE_TIER_UP = 'process.getBuiltinModule?.("v8").setFlagsFromString("--wasm-tiering-budget=500000000");'
"""V8 then optimises only the hottest WebAssembly functions. By default, that takes almost half of a short test's CPU time."""
SCRIPT_ENTRY = """
import sys, json, __main__
def connect(function):
    global post
    post = function
def receive(text):
    exec(compile(json.loads(text), "<script>", "exec"), vars(__main__))
    sys.stdout.flush()
    post("null", None)
def step():
    return False
"""


def require_runtime() -> None:
    """Skip the test unless the runtime can be built without a download; in CI, fail it."""
    give_up = pytest.fail if os.environ.get("REQUIRE_BROWSER_RUNTIME") or os.environ.get("CI") else pytest.skip
    if downloads.missing():
        give_up("Pyodide and its wheels have not been downloaded: run `make browser-runtime`.")
    try:
        find_node()
    except RuntimeUnavailableError as error:
        give_up(str(error))


@cache
def bundle() -> dict[str, bytes]:
    """`engine_files()`, built once for each process."""
    require_runtime()
    return engine_files()


class Worker:
    """An entry module in Pyodide, as a context manager. A Python exception is raised as RuntimeUnavailableError with its traceback.

    `files` adds modules or data by their path in site-packages. `numpy`: True installs it first, None when it is missed, False never.
    """

    with_all_systems = False

    def __init__(
        self, entry: str = ENTRY, *, numpy: bool | None = None, files: Mapping[str, str | bytes] | None = None, timeout_s: float = 1800
    ) -> None:
        self.printed: list[str] = []
        self.installed: list[str] = []
        self.systems: list[str] = []
        self._manifest = manifest = json.loads(bundle()[MANIFEST])
        added = {f"{SITE_PACKAGES}/{path}": data.encode() if isinstance(data, str) else data for path, data in (files or {}).items()}
        self.node = NodeWorker(decompress(bundle()[manifest["worker"]]).decode(), timeout_s)
        if "PYTEST_CURRENT_TEST" in os.environ:  # benchmarks keep V8's defaults
            self.node.post({"script": LATE_TIER_UP})
        included = manifest["entries"].get(entry, [])
        for name in manifest["packages"]:
            if numpy if name == "numpy" else self.with_all_systems:
                self._install(name)
        names = [*manifest["archives"], *(name for package in included for name in manifest["packages"][package])]
        contents = [*(bundle()[name] for name in names), archives.pack(added)]
        optional = [name for name in manifest["packages"] if name not in included and (name != "numpy" or numpy is not False)]
        self.node.post({"do": "start", "wasm": bundle()[manifest["wasm"]], "archives": contents, "entry": entry, "optional": optional})

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        self.node.close()

    def send(self, message: object) -> None:
        self.node.post({"do": "receive", "text": json.dumps(message)})

    def receive(self) -> tuple[dict, bytes | None]:
        """Wait for the next message that the entry module posts."""
        while (event := self.node.next_event())["is"] != "message":
            if event["is"] == "printed":
                self.printed.append(event["text"])
            elif event["is"] == "missing":
                self._install(event["name"])
        return json.loads(event["text"]), event["bytes"]

    def _install(self, name: str) -> None:
        (self.installed if name == "numpy" else self.systems).append(name)
        self.node.post({"do": "install", "name": name, "archives": [bundle()[file] for file in self._manifest["packages"][name]]})


class Python(Worker):
    """An interpreter that keeps its variables from one script to the next."""

    with_all_systems = True  # a missing package would make the script start again

    def __init__(self, *, numpy: bool | None = True, files: Mapping[str, str | bytes] | None = None, timeout_s: float = 1800) -> None:
        super().__init__("script_entry", numpy=numpy, files={**(files or {}), "script_entry.py": SCRIPT_ENTRY}, timeout_s=timeout_s)

    def run(self, source: str) -> str:
        """Run a script, and return what it printed."""
        self.printed.clear()
        self.send(dedent(source))
        self.receive()
        return "\n".join(self.printed)


def run_python(source: str, *, numpy: bool | None = True, files: Mapping[str, str | bytes] | None = None) -> str:
    """Run a script in a new interpreter, and return what it printed."""
    with Python(numpy=numpy, files=files) as python:
        return python.run(source)


if __name__ == "__main__":
    with Python() as interpreter:
        try:
            interpreter.run(Path(sys.argv[1]).read_text(encoding="utf-8"))
        finally:
            print(*interpreter.printed, sep="\n")
