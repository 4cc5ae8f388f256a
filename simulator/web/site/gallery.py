"""The home page and the other list of all scenarios, with their search index."""

from collections.abc import Iterator

from simulator.browser_engine import site_files
from simulator.runs.gallery import catalogue, demonstration, home_choice, search_index
from simulator.stage import systems as stage_systems
from simulator.web import home
from simulator.web.catalogue import by_system
from simulator.web.site.page import DataFile, Page, json_file
from simulator.web.site.urls import FILES


def pages() -> Iterator[Page | DataFile]:
    """See contents.py."""
    lines, systems = home_choice.in_default_order(catalogue.builtin_lines()), stage_systems.systems()
    comparison = demonstration.link()
    context = {
        "home": home.listing(lines, systems, home_choice.default_choice()),
        "demonstration_url": site_files.run(comparison),
        "page_data": {"comparison": comparison},
    }
    yield Page(FILES["gallery"], "gallery.html", "scenarios", context)
    choices = {"groups": by_system(lines, systems), "begin": "compare-new"}
    yield Page(FILES["compare-new"], "compare_new.html", "scenarios", {"choices": choices})
    yield json_file(FILES["search-index"], home.index_of(search_index.builtin_entries()))
