"""When commands and the Python API compile a kernel: only for runs that would take longer without it."""

import sys
from collections.abc import Callable
from contextlib import AbstractContextManager

from simulator.engine.runtime.deferred_compilation import deferring

NOTICE = "Compiling the simulation kernel, which takes between 15 seconds and a few minutes. It is cached for later runs."


def compile_on_demand() -> AbstractContextManager[None]:
    """Runs that are prepared in this block are interpreted if they are small and their kernel is not compiled yet.

    A large run compiles and caches the kernel. That is reported once on standard error, in a terminal or a notebook.
    """
    return deferring(_reporter())


def compile_at_once() -> AbstractContextManager[None]:
    """Runs that are prepared in this block compile a missing kernel, with the same notice. For work whose other processes do so too."""
    return deferring(_reporter(), work=0)


def _reporter() -> Callable[[], None]:
    terminal = sys.stderr is not None and sys.stderr.isatty()
    pending = [f"\r{NOTICE}"] if terminal else [NOTICE] if "ipykernel" in sys.modules else []  # \r: overwrite a progress bar

    def report() -> None:
        if pending:
            print(pending.pop(), file=sys.stderr, flush=True)

    return report
