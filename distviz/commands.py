"""Runs a management command. Those that need no database start without Django's setup, the settings and Celery."""

import gc
import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module
from importlib.util import find_spec
from types import ModuleType

STANDALONE = ("simulate", "hunt", "judge", "import", "list", "compare", "experiment", "check-system", "maelstrom")
APPS = ("simulator.terminal", "simulator.runs")
"""The apps that define these commands, in the order of INSTALLED_APPS: the first that has a command wins."""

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
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "distviz.settings")
    if argv[1:2] and argv[1] in STANDALONE and not _needs_settings(argv[2:]):
        os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # as in distviz/celery.py; NumPy also loads faster
        os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "__all__")  # looking for them reads the metadata of every package
        _tune_garbage_collection()
        if argv[1] == "simulate" and _simulated_directly(argv[2:]):
            return
        if module := _module_of(argv[1]):
            _run_standalone(module, argv)
            return
    from django.core.management import execute_from_command_line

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
    return _settings_are_loaded() or any(word.partition("=")[0] in ("--settings", "--pythonpath") for word in words)


def _settings_are_loaded() -> bool:
    return "django.conf" in sys.modules and sys.modules["django.conf"].settings.configured


def _simulated_directly(words: list[str]) -> bool:
    from simulator.terminal.direct_simulate import simulate

    try:
        with quiet_interrupt():
            return simulate(words)
    except Exception:  # runs are deterministic, so the management command gets the same error, and reports it
        return False
    finally:
        gc.freeze()  # the interpreter then exits without collecting every module


def _module_of(command: str) -> ModuleType | None:
    names = (f"{app}.management.commands.{command}" for app in APPS)
    return next((import_module(name) for name in names if find_spec(name)), None)


def _run_standalone(module: ModuleType, argv: list[str]) -> None:
    command = module.Command()
    execute_command = command.execute

    def execute_and_finish(*args: object, **options: object) -> object:
        try:
            return execute_command(*args, **options)
        finally:
            if not _settings_are_loaded():  # Django would now load them, only to find that no connection needs closing
                os.environ.pop("DJANGO_SETTINGS_MODULE", None)
            gc.freeze()  # the interpreter then exits without collecting every module

    command.execute = execute_and_finish
    command.run_from_argv(argv)
