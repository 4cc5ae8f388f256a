"""Assembles the files of a site's `engine/` folder."""

import json
from collections import defaultdict
from functools import partial
from hashlib import sha256
from pathlib import PurePosixPath

from simulator.standalone.browser_runtime import archives, bytecode, cache, contents, downloads, interpreter, third_party
from simulator.standalone.browser_runtime.pins import PINS, PYTHON

MANIFEST = "manifest.json"
_FOLDER = f"{interpreter.SITE_PACKAGES}/simulator"


def engine_files() -> dict[str, bytes]:
    """Everything in `engine/`, by relative path. Downloads and compiles what is not cached, or raises `RuntimeUnavailableError`."""
    for pin in PINS:
        downloads.package(pin)
    files: dict[str, bytes] = {}
    listing: dict[str, dict[str, int | str]] = {}

    def add(stem: str, content: bytes) -> str:
        digest = sha256(content).hexdigest()
        stored = cache.cached(cache.key_of("gzip", digest), partial(archives.compress, content))
        stored_digest = sha256(stored).hexdigest()
        name = f"{stem}.{stored_digest[:16]}.bin"  # some hosts serve ".gz" with a Content-Encoding
        files[name] = stored
        listing[name] = {"size": len(stored), "sha256": stored_digest, "unpacked_size": len(content), "unpacked_sha256": digest}
        return name

    layers, optional = _own_archives()
    base = {"standard-library": third_party.standard_library(), "libraries": third_party.libraries(), **layers}
    packages = {name: [add(f"distviz-{name}", content)] for name, content in optional.items()}
    packages["numpy"].append(add("numpy", third_party.numpy()))
    manifest = {
        "worker": add("worker", interpreter.worker_script().encode()),
        "wasm": add("python", interpreter.webassembly()),
        "archives": [add(stem, content) for stem, content in base.items()],
        "packages": packages,
        "systems": {key: [key, "numpy"] if key in contents.NUMPY_SYSTEMS else [key] for key in packages if key != "numpy"},
        "version": cache.key_of(*listing)[:16],
        "files": listing,
    }
    cache.remove_unused()
    return {MANIFEST: json.dumps(manifest, indent=1).encode(), **files}


def files_for(files: dict[str, bytes], system: str) -> dict[str, bytes]:
    """The manifest and those of `engine_files()` that `Engine.start(system)` reads."""
    manifest = json.loads(files[MANIFEST])
    optional = [name for package in manifest["systems"].get(system, []) for name in manifest["packages"][package]]
    return {name: files[name] for name in (MANIFEST, manifest["worker"], manifest["wasm"], *manifest["archives"], *optional)}


def _own_archives() -> tuple[dict[str, bytes], dict[str, bytes]]:
    """The archives that every start needs, and those of the optional packages.

    Each layer has its own, so that a change invalidates little in the build's cache and in the browser's.
    """
    files = contents.own_files()
    sources = {f"{_FOLDER}/{path}": files[path] for path in files if contents.is_compiled(path)}
    code = bytecode.compile_all(sources, bytecode.OWN, third_party.standard_library)
    layers: dict[str, dict[str, bytes]] = defaultdict(dict)
    optional: dict[str, dict[str, bytes]] = defaultdict(dict)
    for path, content in files.items():
        package, target = contents.package_of(path), f"{_FOLDER}/{path}"
        archive = optional[package] if package else layers[path.partition("/")[0] if "/" in path else "engine"]
        if target not in code:
            archive[target] = content
        elif contents.keeps_source(path):
            archive |= {target: content, _cached_path(target): code[target]}
        else:
            archive[f"{target}c"] = code[target]
    layers["systems"] |= {f"{_FOLDER}/{path}": source for path, source in contents.placeholders(optional.keys() - {"numpy"}).items()}
    return {f"distviz-{name}": archives.pack(layers[name]) for name in layers}, {name: archives.pack(optional[name]) for name in optional}


def _cached_path(source: str) -> str:
    path = PurePosixPath(source)
    return f"{path.parent}/__pycache__/{path.stem}.cpython-{PYTHON.replace('.', '')}.pyc"
