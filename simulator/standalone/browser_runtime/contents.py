"""Selects the files of distviz that the browser gets. Paths are relative to the package `simulator`."""

import os
from pathlib import Path

from simulator.standalone.browser_runtime.kernel_files import kernel_files
from simulator.standalone.browser_runtime.patterns import matcher

ROOT = Path(__file__).resolve().parents[2]

NUMPY_SYSTEMS = ("architecture", "federated_learning", "load_balancer")

_is_included = matcher("""
    __init__ moved engine parts judges systems maelstrom scenarios importers reports standalone programs
    python_api/__init__ python_api/cores python_api/forked_workers web/locale/*/django.mo
""")
_is_excluded = matcher("*.pyi *.pyc *.md */.* *~ standalone/browser_runtime standalone/lessons programs/wasi programs/store_browser")

is_compiled = matcher("__init__ moved engine parts judges systems scenarios reports standalone")
keeps_source = matcher("parts systems/architecture systems/load_balancer scenarios/exercises/kit")
"""The interpreted kernels read their own source."""


def own_files() -> dict[str, bytes]:
    """The selected files, by path."""
    paths: list[str] = []
    for folder, subfolders, names in os.walk(ROOT):
        subfolders[:] = [name for name in subfolders if name != "__pycache__"]
        relative = Path(folder).relative_to(ROOT)
        paths += [(relative / name).as_posix() for name in names]
    files = {path: (ROOT / path).read_bytes() for path in sorted(paths) if _is_included(path) and not _is_excluded(path)}
    return files | kernel_files(files)
