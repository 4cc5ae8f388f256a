"""Runs a command. Those that need no database do not import Django."""

import gc
import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from importlib import import_module

STANDALONE = (
    "simulate",
    "hunt",
    "judge",
    "import",
    "list",
    "compare",
    "experiment",
    "stress",
    "fix",
    "ask",
    "check-system",
    "maelstrom",
    "lesson",
)

GC_THRESHOLD = 50_000
"""New objects between garbage collections. Imports create many objects and almost no garbage."""

INTERRUPTED = 130


@contextmanager
def quiet_interrupt() -> Iterator[None]:
    """Exit without a traceback on Ctrl-C, also if Python or an import has wrapped it in another exception."""
    try:
        yield
    except (KeyboardInterrupt, Exception) as error:
        cause: BaseException | None = error
        while cause is not None and not isinstance(cause, KeyboardInterrupt):
            cause = cause.__context__
        if cause is None:
            raise
        sys.exit(INTERRUPTED)


@quiet_interrupt()
def execute(argv: list[str]) -> None:
    """Like Django's `execute_from_command_line`."""
    if argv[1:2] and argv[1] in STANDALONE and not _needs_settings(argv[2:]):
        os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # as in distviz/celery.py; NumPy also loads faster
        os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "__all__")  # looking for them reads the metadata of every package
        _tune_garbage_collection()
        try:
            import_module(f"simulator.terminal.management.commands.{argv[1]}").Command().run_from_argv(argv)
        finally:
            gc.freeze()  # the interpreter then exits without collecting every module
        return
    if argv[1:2] == ["prepare"]:  # the first page waits for it
        _tune_garbage_collection()
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "distviz.settings")
    from django.core.management import execute_from_command_line

    from distviz.database_errors import check_folders, one_sentence

    command = "".join(argv[1:2])
    with nullcontext() if "--traceback" in argv else one_sentence(command):
        if not _chooses_settings(argv[2:]) and {"-h", "--help"}.isdisjoint(argv):
            check_folders(command)
        execute_from_command_line(argv)


def _tune_garbage_collection() -> None:
    """Collect rarely, and exempt what exists before the first collection: that is imported code, and searching it takes 20 ms."""

    def exempt_imports(_phase: str, _details: dict[str, int]) -> None:
        gc.callbacks.remove(exempt_imports)
        gc.freeze()

    gc.set_threshold(GC_THRESHOLD, *gc.get_threshold()[1:])
    gc.callbacks.append(exempt_imports)


def _needs_settings(words: list[str]) -> bool:
    """Whether the settings are loaded already, or an option can change which commands exist. Django accepts no abbreviation for that."""
    return _settings_are_loaded() or _chooses_settings(words)


def _chooses_settings(words: list[str]) -> bool:
    return any(word.partition("=")[0] in ("--settings", "--pythonpath") for word in words)


def _settings_are_loaded() -> bool:
    return "django.conf" in sys.modules and sys.modules["django.conf"].settings.configured
