"""The former runs/optional_django.py and runs/management/errors.py. Importing this does not load Django."""

import sys

from simulator.moved import forward

forward(__name__, "simulator.reports.language", "simulator.inputs.errors")


def is_set_up() -> bool:
    """Whether Django is set up in this process, with the apps of distviz."""
    apps = getattr(sys.modules.get("django.apps"), "apps", None)
    return apps is not None and apps.ready and apps.is_installed("simulator.runs")


def setting(name: str) -> str:
    """The value of a text setting; empty if Django is not set up."""
    return str(getattr(sys.modules["django.conf"].settings, name) or "") if is_set_up() else ""


def command_error(message: str) -> Exception:
    """A CommandError to raise."""
    from django.core.management.base import CommandError

    error: Exception = CommandError(message)
    return error
