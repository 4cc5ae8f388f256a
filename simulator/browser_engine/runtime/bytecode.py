"""Compiles modules with the browser's own Python, because bytecode is specific to a version. Each result is cached by its source."""

import json
from collections.abc import Callable, Mapping
from contextlib import closing
from importlib.util import decode_source
from pathlib import Path

from simulator.browser_engine.runtime import archives, cache, interpreter
from simulator.browser_engine.runtime.node import NodeWorker
from simulator.browser_engine.runtime.pins import PYODIDE

OWN, THIRD_PARTY = 0, 2
"""Optimisation levels: the first keeps assertions and the docstrings of classes, and the second is `python -OO`."""

_COMPILER = Path(__file__).with_name("compiler.py")
_ENVIRONMENT = {"PYTHONHASHSEED": "0", "PYTHONNODEBUGRANGES": "1"}  # tracebacks keep their lines, and lose only the columns


def compile_all(sources: Mapping[str, bytes], level: int, standard_library: Callable[[], bytes]) -> dict[str, bytes]:
    """The .pyc file of each source, by its path in the worker. `standard_library` gives the archive that the compiler runs on."""
    compiler = _COMPILER.read_bytes()
    recipe = cache.key_of(PYODIDE.sha256, compiler, str(_ENVIRONMENT), str(level))
    keys = {path: cache.key_of(recipe, path, source) for path, source in sources.items()}
    compiled = {path: code for path, key in keys.items() if (code := cache.load(key))}
    jobs = [[path, decode_source(source), level] for path, source in sources.items() if path not in compiled]
    if not jobs:
        return compiled
    files = [standard_library(), archives.pack({f"{interpreter.SITE_PACKAGES}/compiler.py": compiler})]
    with closing(NodeWorker(interpreter.worker_script())) as worker:
        worker.post({"do": "start", "wasm": interpreter.webassembly(), "archives": files, "entry": "compiler", "env": _ENVIRONMENT})
        worker.post({"do": "receive", "text": json.dumps(jobs)})
        while len(compiled) < len(sources):
            event = worker.next_event()
            if code := event.get("bytes"):
                compiled[event["text"]] = code
                cache.store(keys[event["text"]], code)
    return compiled
