"""The folder of one's own systems on the pages: each is made by the files as they are now.

FOLDER  {"path", "files": [{"file", "title", "about", "kernel": "actors" | "traffic" | "", "run": where its first scenario begins | "",
                            "url": its sheet | ""}, ...]}
"""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.exceptions import MiddlewareNotUsed
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop as N_

from simulator.runs import Phrase
from simulator.runs.custom_systems import folder
from simulator.runs.shelf import load_own
from simulator.web.errors import answer


class OwnSystems:
    """Middleware: before a page is made the folder is looked at; an error that code of it raises is told in a sentence."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        if not settings.DISTVIZ_SYSTEMS:
            raise MiddlewareNotUsed
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Use the files as they are now."""
        folder.refresh()
        current = folder.current()
        if current is not None and not current.stored:
            load_own(current.scenarios, list(current.codes))
            current.stored = True
        return self.get_response(request)

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """What somebody's own code raised is theirs to read; all other errors go on."""
        said = folder.blamed(exception)
        return None if said is None else answer(request, 409, said.say(_))


def shown() -> dict[str, Any] | None:
    """The FOLDER; None where there is none."""
    current = folder.current()
    return None if current is None else {"path": str(current.path), "files": [_file(current, name) for name in current.codes]}


def file_of(system: str) -> Path | None:
    """Where a system of the folder lies."""
    return folder.file_of(system)


def unknown(system: str) -> Phrase:
    """Why something of a system cannot be shown: its file is broken, or lies in a folder that is not in use."""
    sentence = N_("The system {system} is not available. If it is a custom system, fix its file or start distviz with its folder.")
    return Phrase(sentence, system=system)


def _file(current: folder.Folder, name: str) -> dict[str, str]:
    file = str((folder.file_of(name) or Path(name)).relative_to(current.path))
    system, strategy = current.found.systems.get(name), current.found.strategies.get(name)
    if name in current.found.slips:
        return {"file": file, "title": file, "about": _("It cannot be used yet: see above."), "kernel": "", "run": "", "url": ""}
    if system is not None:
        first = next(key for key, document in current.scenarios.items() if document.system == name)
        return {"file": file, "title": _(system.title), "about": _(system.summary), "kernel": system.kernel,
                "run": reverse("scenario", args=[first]), "url": reverse("system", args=[name])}
    if strategy is not None:
        about = _("A load-balancing strategy, listed in the menus under {family}.").format(family=_(strategy.family))
        return {"file": file, "title": _(strategy.title), "about": about, "kernel": "traffic", "run": "",
                "url": reverse("system", args=["load_balancer"])}
    return {"file": file, "title": file, "about": _("It registers neither a system nor a strategy."), "kernel": "", "run": "", "url": ""}
