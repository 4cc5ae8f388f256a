"""Web integration of the folder of custom systems. Every request sees the current files.

FOLDER  {"path", "files": [{"file", "title", "about", "kernel": "actors" | "traffic" | "", "run": URL of its first scenario | "",
                            "url": URL of its model description | ""}, ...]}
"""

from collections.abc import Callable
from pathlib import Path

from django.conf import settings
from django.core.exceptions import MiddlewareNotUsed
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop as N_

from simulator.custom_systems import folder
from simulator.runs import Phrase
from simulator.runs.shelf import load_own
from simulator.web.errors import answer


class CustomSystemsMiddleware:
    """Middleware that reloads the folder before each request, and reports exceptions from custom code to the user."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        if not settings.DISTVIZ_SYSTEMS:
            raise MiddlewareNotUsed
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Reload changed files, and store their scenarios."""
        folder.refresh(settings.DISTVIZ_SYSTEMS)
        current = folder.current()
        if current is not None and not current.stored:
            load_own(current.scenarios, list(current.codes))
            current.stored = True
        return self.get_response(request)

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """Respond with 409 to an exception from custom code. Other exceptions propagate."""
        message = folder.custom_error_message(exception)
        return None if message is None else answer(request, 409, message.say(_))


def page_data() -> dict[str, object] | None:
    """The FOLDER, or None if none is configured."""
    current = folder.current()
    return None if current is None else {"path": str(current.path), "files": [_file(current, name) for name in current.codes]}


def unknown(system: str) -> Phrase:
    """The message for a system whose file is broken or whose folder is not loaded."""
    sentence = N_(
        "The system {system} is not available. If it is a custom system, fix its source file or pass its folder when starting distviz."
    )
    return Phrase(sentence, system=system)


def _file(current: folder.Folder, name: str) -> dict[str, str]:
    file = str((folder.file_of(name) or Path(name)).relative_to(current.path))
    blank = {"file": file, "title": file, "kernel": "", "run": "", "url": ""}
    system, strategy = current.found.systems.get(name), current.found.strategies.get(name)
    if name in current.found.errors:
        return blank | {"about": _("This file cannot be used yet: see above.")}
    if system is not None:
        first = next(key for key, document in current.scenarios.items() if document.system == name)
        links = {"run": reverse("scenario", args=[first]), "url": reverse("system", args=[name])}
        return blank | links | {"title": _(system.title), "about": _(system.summary), "kernel": system.kernel}
    if strategy is not None:
        about = _("A load-balancing strategy, listed in the menus under {family}.").format(family=_(strategy.family))
        return blank | {"title": _(strategy.title), "about": about, "kernel": "traffic", "url": reverse("system", args=["load_balancer"])}
    return blank | {"about": _("This file registers neither a system nor a strategy.")}
