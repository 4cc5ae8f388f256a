"""The archives of the standard library and the wheels, without the parts that the browser does not need."""

from collections.abc import Callable, Mapping
from pathlib import Path

from simulator.browser_engine.runtime import archives, bytecode, cache, downloads, interpreter
from simulator.browser_engine.runtime.interpreter import SITE_PACKAGES, STANDARD_LIBRARY
from simulator.browser_engine.runtime.patterns import matcher
from simulator.browser_engine.runtime.pins import EDITOR_LIBRARIES, JINJA, LIBRARIES, NUMPY, Pin

_is_unused_module = matcher("""
    __hello__ __phello__ _pydatetime _pyio _pyrepl antigravity bdb cmd compileall doctest encodings ftplib imaplib mailbox
    modulefinder multiprocessing netrc optparse pdb pickletools plistlib poplib pty pyclbr pydoc rlcompleter shelve smtplib
    sqlite3 tabnanny this trace tty unittest wave wsgiref xml xmlrpc zipapp
    asyncio/__main__ asyncio/tools asyncio/windows_* asyncio/proactor_events concurrent/futures/process concurrent/futures/interpreter
    concurrent/interpreters configparser ctypes email http mimetypes nturl2path pyodide/console pyodide/http socketserver symtable
    logging/config logging/handlers tracemalloc urllib/request urllib/robotparser urllib/error urllib/response html/parser _markupbase
    stringprep _py_abc _threading_local importlib/metadata/_adapters
""")
_is_used_part = matcher("""
    email/__init__ encodings/__init__ encodings/aliases encodings/ascii encodings/cp437 encodings/cp1252 encodings/latin_1
    encodings/*unicode_escape encodings/utf_*
""")
_is_needed_by_numpy = matcher("ctypes/__init__ ctypes/_endian ctypes/_layout")
_is_needed_by_importers = matcher("encodings xml/__init__ xml/parsers")
"""chardet looks up every encoding that it knows."""
_is_unknown_to_chardet = matcher("encodings/_win_cp_codecs encodings/idna encodings/mbcs encodings/oem encodings/*_codec")
_is_smaller_as_source = matcher("*/html/entities")
_is_unused_in_wheel = matcher("""
    *.dist-info *.pyi *.pxd *.typed *.a */tests/* annotated_types/test_cases msgpack/fallback pydantic/v1 pydantic/mypy pydantic/color
    pydantic/deprecated/json numpy/ma/testutils numpy/_core/cversions markupsafe/_speedups.*
    jinja2/constants jinja2/ext jinja2/meta jinja2/nativetypes jinja2/sandbox
    pydantic/experimental numpy/fft numpy/polynomial numpy/core numpy/doc numpy/matlib numpy/linalg/lapack_lite.* numpy/_core/_simd.*
    numpy/*_tests.* numpy/_core/include numpy/_core/lib numpy/_pyinstaller numpy/conftest numpy/f2py numpy/testing numpy/random/_examples
    _yaml yaml/_yaml.* yaml/cyaml chardet/__main__ chardet/cli chardet/models/training_metadata.yaml
""")
_only_adds_docstrings = matcher("numpy/_core/_add_newdocs numpy/_core/_add_newdocs_scalars")
_RECIPE = ("archives.py", "bytecode.py", "compiler.py", "interpreter.py", "patterns.py", "pins.py", "third_party.py")


def standard_library() -> bytes:
    """The archive of the standard library."""

    def build() -> bytes:
        used = _standard_modules(lambda path: _is_used_part(path) or not _is_unused_module(path))
        return _compiled(used, lambda: archives.pack(used))

    return cache.cached(_key("standard library"), build)


def libraries() -> bytes:
    """The archive of the wheels that every system needs."""
    return cache.cached(_key("libraries"), lambda: _compiled(_wheels(*LIBRARIES), standard_library))


def jinja() -> bytes:
    """The archive of Jinja."""
    return cache.cached(_key("jinja"), lambda: _compiled(_wheels(JINJA), standard_library))


def numpy() -> bytes:
    """The archive of NumPy, with the part of the standard library that only it uses."""

    def build() -> bytes:
        return _compiled(_wheels(NUMPY) | _standard_modules(_is_needed_by_numpy), standard_library)

    return cache.cached(_key("numpy"), build)


def editor_libraries() -> bytes:
    """The archive of the wheels and the parts of the standard library that only the importers use."""

    def build() -> bytes:
        added = _standard_modules(lambda path: _is_needed_by_importers(path) and not (_is_used_part(path) or _is_unknown_to_chardet(path)))
        return _compiled(_wheels(*EDITOR_LIBRARIES) | added, standard_library)

    return cache.cached(_key("editor"), build)


def _standard_modules(is_wanted: Callable[[str], bool]) -> dict[str, bytes]:
    return {f"{STANDARD_LIBRARY}/{path}": source for path, source in interpreter.standard_library().items() if is_wanted(path)}


def _wheels(*pins: Pin) -> dict[str, bytes]:
    files = {path: content for pin in pins for path, content in downloads.files_of(pin).items()}
    files |= dict.fromkeys(filter(_only_adds_docstrings, files), b"")  # NumPy imports them
    return {f"{SITE_PACKAGES}/{path}": files[path] for path in files if not _is_unused_in_wheel(path)}


def _compiled(files: Mapping[str, bytes], library: Callable[[], bytes]) -> bytes:
    sources = {path: files[path] for path in files if path.endswith(".py") and not _is_smaller_as_source(path)}
    code = bytecode.compile_all(sources, bytecode.THIRD_PARTY, library)
    return archives.pack({path: files[path] for path in files if path not in code} | {f"{path}c": code[path] for path in code})


def _key(name: str) -> str:
    return cache.key_of(name, *(Path(__file__).with_name(file).read_bytes() for file in _RECIPE))
