"""The page that computes the stress test in its link; see static/distviz/site/stress_page.js."""

from collections.abc import Iterator, Sequence

from simulator.browser_engine import site_files
from simulator.web.site.page import Page


def pages(_scenarios: Sequence[str]) -> Iterator[Page]:
    """See contents.py."""
    yield Page(site_files.STRESS, "site/stress.html", "scenarios", {})
