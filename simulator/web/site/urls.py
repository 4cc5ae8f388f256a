"""The server's URL names as the files of an interactive site, so that its templates and `reverse` work there unchanged."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.urls import URLPattern, get_script_prefix, get_urlconf, path, set_script_prefix, set_urlconf
from django.views import View

from simulator.browser_engine import site_files
from simulator.web import urls as server

KEY = "<slug:key>"
FILES = {
    "gallery": "home.html",
    "search-index": "search-index.json",
    "scenario": site_files.setup(KEY),
    "system-choice": "new.html",
    "scenario-new": site_files.new_scenario(KEY),
    "compare-new": "compare.html",
    "system": site_files.system(KEY),
    "learn": "index.html",
    "learn-glossary": "glossary.html",
    "learn-concept": f"concept-{KEY}.html",
    "learn-lesson": f"lesson-{KEY}.html",
    "challenges": "challenges.html",
    "challenge": f"challenge-{KEY}.html",
    "editor": site_files.EDITOR,
    "draw": "draw.html",
    "runs": "work.html",
}
"""Any other name leads to the page about installing distviz, and takes no arguments."""

urlpatterns = [
    path(FILES.get(pattern.name, site_files.INSTALLATION), View.as_view(), name=pattern.name)
    for pattern in server.urlpatterns
    if isinstance(pattern, URLPattern) and pattern.name
]


@contextmanager
def site_urls() -> Iterator[None]:
    """Within this, and in this thread, `reverse("gallery")` is "./home.html"."""
    urlconf, prefix = get_urlconf(), get_script_prefix()
    set_urlconf(__name__)
    set_script_prefix("./")
    try:
        yield
    finally:
        set_urlconf(urlconf)
        set_script_prefix(prefix)
