"""Translation without Django. The language is English outside `override`, unless a server has called `follow`."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from contextvars import ContextVar
from functools import cache
from gettext import NullTranslations, translation
from pathlib import Path
from typing import Protocol

ENGLISH = "en"
LANGUAGES = (ENGLISH, "zh-hans")
CATALOGUES = Path(__file__).parents[1] / "web" / "locale"


class Translation(Protocol):
    """The functions that are used of `django.utils.translation`."""

    gettext: Callable[[str], str]
    ngettext: Callable[[str, str, int], str]
    get_language: Callable[[], str | None]
    override: Callable[[str], AbstractContextManager[object]]


_active: ContextVar[str] = ContextVar("language", default=ENGLISH)
_followed: list[Translation] = []


def follow(server: Translation) -> None:
    """From now on, use the active language and the catalogues of `server`."""
    _followed[:] = [server]


def get_language() -> str:
    """The code of the active language, such as "zh-hans"."""
    return (_followed[0].get_language() or ENGLISH).lower() if _followed else _active.get()


@contextmanager
def override(language: str) -> Iterator[None]:
    """Activate `language` in this block."""
    if _followed:
        with _followed[0].override(language):
            yield
        return
    token = _active.set(language)
    try:
        yield
    finally:
        _active.reset(token)


def gettext(message: str) -> str:
    """`message` in the active language."""
    return message and _translator().gettext(message)  # a catalogue keeps its header under ""


def ngettext(singular: str, plural: str, number: int) -> str:
    """The form for `number` in the active language."""
    return _translator().ngettext(singular, plural, number)


def translator(language: str) -> Callable[[str], str]:
    """A gettext for `language`, whichever language is active."""
    return catalogue(language).gettext


@cache
def catalogue(language: str, domain: str = "django") -> NullTranslations:
    """The compiled catalogue of Python's texts, or with the domain "djangojs" of the browser's. English has an empty one."""
    if language == ENGLISH:
        return NullTranslations()
    code, _dash, script = language.partition("-")
    return translation(domain, CATALOGUES, [f"{code}_{script.title()}" if script else code], fallback=True)


@cache
def add_catalogues(domain: str) -> None:
    """Let the main catalogue of each language fall back on that of `domain`. Only once: a second time would make a cycle."""
    for language in set(LANGUAGES) - {ENGLISH}:
        catalogue(language).add_fallback(catalogue(language, domain))


def _translator() -> Translation | NullTranslations:
    return _followed[0] if _followed else catalogue(_active.get())
