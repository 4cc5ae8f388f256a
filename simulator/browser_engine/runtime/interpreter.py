"""Pyodide's files, in the form in which the worker takes them."""

import json
from functools import cache
from pathlib import Path

from simulator.browser_engine.runtime import archives, downloads
from simulator.browser_engine.runtime.cache import cached, key_of
from simulator.browser_engine.runtime.pins import PYODIDE, PYTHON
from simulator.rendering import static_files

WORKER = "distviz/engine/worker.js"
STANDARD_LIBRARY = f"/lib/python{PYTHON}"
SITE_PACKAGES = f"{STANDARD_LIBRARY}/site-packages"


def worker_script() -> str:
    """Pyodide's JavaScript and worker.js in one classic script: Chromium starts no module worker from a blob without an origin."""
    loader = _files()["pyodide.js"].decode().partition("//# sourceMappingURL")[0]
    module = _files()["pyodide.asm.mjs"].decode().replace("import.meta.url", '"file:///"').rpartition("export default")[0]
    adapter = Path(__file__).with_name("worker_adapter.py").read_text(encoding="utf-8")
    return (
        '"use strict";\n'
        f"// Contains Pyodide {PYODIDE.version}, under the Mozilla Public License 2.0. See licences/README.txt.\n"
        f"self.definePyodide = (fetch) => {{\n{loader}\n{module}\n"
        "return { loadPyodide: loadPyodide.loadPyodide, createPyodideModule: _createPyodideModule };\n};\n"
        f"self.adapterSource = {json.dumps(adapter)};\n"
        f"{static_files.read(WORKER)}"
    )


def webassembly() -> bytes:
    """CPython as a WebAssembly module."""
    return _files()["pyodide.asm.wasm"]


def standard_library() -> dict[str, bytes]:
    """The whole standard library as source, by relative path."""
    return downloads.unzip(_files()["python_stdlib.zip"])


@cache
def _files() -> dict[str, bytes]:
    return archives.unpack(cached(key_of("unpacked", PYODIDE.sha256), lambda: archives.pack(downloads.files_of(PYODIDE))))
