"""The pages that only an interactive site has."""

from collections.abc import Callable, Iterable, Sequence

from simulator.web.site import challenges, file_sources, forms, gallery, stages, stories, stress, work, workbench
from simulator.web.site.page import DataFile, Page

SOURCES: list[Callable[[Sequence[str]], Iterable[Page | DataFile]]] = [
    gallery.pages,
    forms.pages,
    stories.files,
    challenges.pages,
    stages.pages,
    stress.pages,
    work.pages,
    workbench.pages,
    file_sources.files,
]
"""Each is called with the keys of the exported scenarios, once in each language, within `site_urls` and without a database."""
