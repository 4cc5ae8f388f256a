"""The process that renders stages, so that Django is never set up in the user's own.

It is kept for further stages, and exits when it has been idle for a while or when its parent does. It has no database, and writes no file.
"""

import atexit
import os
import pickle
import select
import subprocess
import sys
import threading
import traceback
from contextlib import suppress
from typing import TYPE_CHECKING

from simulator.engine.node_warnings import printers
from simulator.python_api.errors import DistvizError, user_errors

if TYPE_CHECKING:
    from simulator.python_api.stage_request import Request

IDLE_S = 600
PROGRAM = f"import sys; sys.path[:] = sys.argv[1:]; from {__name__} import serve; serve()"
APPS = ("django.contrib.auth", "django.contrib.contenttypes", "django.contrib.staticfiles", "simulator.runs", "simulator.web")

_lock = threading.RLock()
_running: dict[int, subprocess.Popen[bytes]] = {}
"""By the id of its parent, because a forked process must not share the pipes."""


def start() -> subprocess.Popen[bytes]:
    """Start the process unless it is running, without waiting for it."""
    with _lock:
        process = _running.get(os.getpid())
        if process is None or process.poll() is not None:
            stop()
            command = [sys.executable, "-P", "-c", PROGRAM, *map(os.path.abspath, sys.path)]
            process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True)
            _running[os.getpid()] = process
        return process


@atexit.register
def stop() -> None:
    """End the process. The next stage starts another."""
    if process := _running.pop(os.getpid(), None):
        process.kill()
        with suppress(BrokenPipeError), process:  # closes the pipes and waits
            pass


def render(request: "Request") -> str:
    """The HTML file for `request`."""
    with _lock:
        try:
            result = _exchange(request)
        except (BrokenPipeError, EOFError):  # it may just have reached its idle limit
            try:
                result = _exchange(request)
            except (BrokenPipeError, EOFError):
                raise RuntimeError("The process that renders the stage ended unexpectedly.") from None
    if isinstance(result, Exception):
        raise result
    return result


def _exchange(request: "Request") -> str | Exception:
    process = start()
    assert process.stdin and process.stdout
    try:
        pickle.dump(request, process.stdin)
        process.stdin.flush()
        result: str | Exception = pickle.load(process.stdout)
    except BaseException:  # after Ctrl-C, the next request would get this one's response
        stop()
        raise
    return result


def serve() -> None:
    """The main function of the process."""
    requests, responses = sys.stdin.buffer, os.fdopen(os.dup(1), "wb")
    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)  # a custom system may print
    printers.append(lambda _warning: None)  # the parent has shown them already
    set_up_django()
    from simulator.python_api.stage_page import page

    with suppress(EOFError, BrokenPipeError, pickle.UnpicklingError), responses:  # the parent has exited
        while select.select([requests], [], [], IDLE_S)[0]:
            request = pickle.load(requests)
            result: str | Exception
            try:
                with user_errors():
                    result = page(request)
            except DistvizError as error:
                result = error
            except Exception:
                result = RuntimeError(f"The stage could not be rendered.\n{traceback.format_exc()}")
            pickle.dump(result, responses)
            responses.flush()


def set_up_django() -> None:
    """Use the server's settings without its services. The environment may configure the user's own project, so it is not read."""
    import django
    from django.conf import settings

    environment = dict(os.environ)
    os.environ.clear()
    os.environ.update(DJANGO_SETTINGS_MODULE="distviz.settings", SECRET_KEY="unused", DISTVIZ_OPEN="1", DISTVIZ_VAR=os.devnull)
    settings.DATABASES = {}
    settings.INSTALLED_APPS = APPS
    settings.ROOT_URLCONF = "simulator.python_api.stage_page"
    os.environ.update(environment)
    django.setup()
