"""Translations and settings for code that also runs without Django's setup: in commands that need no database, and in the Python API.

There, text is English and settings are empty. The same goes for a process in which the user has set up another Django project.
"""

import sys
from collections.abc import Callable
from gettext import translation as load_catalogue
from pathlib import Path

CATALOGUES = Path(__file__).parents[1] / "web" / "locale"


def is_set_up() -> bool:
    """Whether Django is set up in this process, with the apps of distviz."""
    apps = getattr(sys.modules.get("django.apps"), "apps", None)
    return apps is not None and apps.ready and apps.is_installed("simulator.runs")


def gettext(message: str) -> str:
    """`message` in the active language."""
    if not is_set_up():
        return message
    from django.utils import translation

    return translation.gettext(message)


def ngettext(singular: str, plural: str, number: int) -> str:
    """The form for `number` in the active language."""
    if not is_set_up():
        return singular if number == 1 else plural
    from django.utils import translation

    return translation.ngettext(singular, plural, number)


def get_language() -> str | None:
    """The code of the active language, or None if there is none."""
    if not is_set_up():
        return None
    from django.utils import translation

    return translation.get_language()


def translator(language: str) -> Callable[[str], str]:
    """A gettext for `language`, such as "zh-hans", whichever language is active."""
    code, _dash, script = language.partition("-")
    return load_catalogue("django", CATALOGUES, [f"{code}_{script.title()}" if script else code], fallback=True).gettext


def setting(name: str) -> str:
    """The value of a text setting."""
    if not is_set_up():
        return ""
    from django.conf import settings

    return str(getattr(settings, name) or "")
