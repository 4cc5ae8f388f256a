"""The recipe for the guide to the interactive site. Its export needs `make browser-runtime`."""

import os
import tempfile
from pathlib import Path

import django

from tests.tools.doc_pictures.visit import Visit


def run_node_program(visit: Visit) -> bytes:
    """The editor, because the site's stage looks like a server's."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tests.settings")
    django.setup()  # the export renders the server's templates in this process
    from simulator.web.course.site import Site
    from tests.in_browser.programs import PAGE, code, run
    from tests.lessons.exported import served

    with tempfile.TemporaryDirectory() as folder, served(Path(folder)) as url:
        Site(Path(folder) / "lab", interactive=True).write([], [], lambda _done, _total: None)
        visit.page.goto(f"{url}lab/en/{PAGE}")
        visit.press("Open in the editor")
        run(visit.page)
        visit.scroll_to(code(visit.page), margin=104)
        return visit.photograph()
