"""The archives of the standard library and the wheels, without the parts that the browser does not need."""

from collections.abc import Callable, Mapping
from pathlib import Path

from simulator.standalone.browser_runtime import archives, bytecode, cache, downloads, interpreter
from simulator.standalone.browser_runtime.interpreter import SITE_PACKAGES, STANDARD_LIBRARY
from simulator.standalone.browser_runtime.patterns import matcher
from simulator.standalone.browser_runtime.pins import LIBRARIES, NUMPY, Pin

_is_unused_module = matcher("""
    __hello__ __phello__ _pydatetime _pyio _pyrepl antigravity bdb cmd compileall doctest encodings ftplib imaplib mailbox
    modulefinder multiprocessing netrc optparse pdb pickletools plistlib poplib pty pyclbr pydoc rlcompleter shelve smtplib
    sqlite3 tabnanny this trace tty unittest wave wsgiref xml xmlrpc zipapp
""")
_is_used_encoding = matcher(
    " ".join(
        f"encodings/{name}"
        for name in ("__init__", "aliases", "ascii", "cp437", "cp1252", "idna", "latin_1", "punycode", "*unicode_escape", "utf_*")
    )
)
_is_unused_in_wheel = matcher("""
    *.dist-info *.pyi *.pxd *.typed *.a */tests annotated_types/test_cases msgpack/fallback pydantic/v1 pydantic/mypy
    numpy/*_tests.* numpy/_core/include numpy/_core/lib numpy/_pyinstaller numpy/conftest numpy/f2py numpy/testing numpy/random/_examples
""")
_RECIPE = ("archives.py", "bytecode.py", "compiler.py", "interpreter.py", "patterns.py", "pins.py", "third_party.py")


def standard_library() -> bytes:
    """The archive of the standard library."""

    def build() -> bytes:
        files = interpreter.standard_library()
        used = {f"{STANDARD_LIBRARY}/{path}": files[path] for path in files if _is_used_encoding(path) or not _is_unused_module(path)}
        return _compiled(used, lambda: archives.pack(used))

    return cache.cached(_key("standard library"), build)


def libraries() -> bytes:
    """The archive of the wheels that every system needs."""
    return cache.cached(_key("libraries"), lambda: _wheels(*LIBRARIES))


def numpy() -> bytes:
    """The archive of NumPy."""
    return cache.cached(_key("numpy"), lambda: _wheels(NUMPY))


def _wheels(*pins: Pin) -> bytes:
    files = {path: content for pin in pins for path, content in downloads.files_of(pin).items()}
    return _compiled({f"{SITE_PACKAGES}/{path}": files[path] for path in files if not _is_unused_in_wheel(path)}, standard_library)


def _compiled(files: Mapping[str, bytes], library: Callable[[], bytes]) -> bytes:
    code = bytecode.compile_all({path: files[path] for path in files if path.endswith(".py")}, bytecode.STRIPPED, library)
    return archives.pack({path: files[path] for path in files if path not in code} | {f"{path}c": code[path] for path in code})


def _key(name: str) -> str:
    return cache.key_of(name, *(Path(__file__).with_name(file).read_bytes() for file in _RECIPE))
