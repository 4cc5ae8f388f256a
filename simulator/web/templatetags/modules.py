"""Template tags that preload all modules of a page, so that the browser needs one round trip instead of one per import level."""

from collections.abc import Iterable
from functools import cache

from django import template
from django.templatetags.static import static
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from simulator.stage.browser_modules import with_imports
from simulator.stage.system_modules import STAGES, system_entry, system_file, system_styles

register = template.Library()
MAIN = "distviz/main.js"


@register.simple_tag
def preload(*modules: str) -> SafeString:
    """Preload links for main.js, `modules` and their imports. Paths are relative to static/distviz; missing files are skipped."""
    return _preloads(*with_imports(MAIN, *(f"distviz/{name}" for name in modules)))


@register.simple_tag
def preload_stage(key: str, kernel: str, editable: bool = False) -> SafeString:
    """Preload links for the stage of the system `key`, and the system's stylesheets."""
    entries = filter(None, [MAIN, STAGES.get(kernel), system_entry(key, editable)])
    sheets = ((static(name),) for name in system_styles(key, editable))
    return _preloads(*with_imports(*entries)) + format_html_join("", '<link rel="stylesheet" href="{}">', sheets)


@register.simple_tag
def preload_concept(key: str, kernel: str) -> SafeString:
    """Preload links for a concept page whose live picture shows the system `key`, and the system's stylesheet."""
    entries = filter(None, [MAIN, "distviz/course/concept.js", STAGES[kernel], system_entry(key)])
    return _preloads(*with_imports(*entries)) + _stylesheet(key, "stage")


@register.simple_tag
def system_parts(key: str, *parts: str) -> SafeString:
    """Links for those of `parts` ("thumbnail", "editor") that the system has. main.js imports each link with `data-system-part`."""
    return _joined(_part(key, part) for part in parts)


@register.simple_tag
def thumbnails(cards: Iterable[dict[str, object]]) -> SafeString:
    """Links for the thumbnails of the systems of these scenario cards."""
    return _joined(_part(key, "thumbnail") for key in dict.fromkeys(str(card["system"]) for card in cards))


def _part(key: str, part: str) -> SafeString:
    entry = system_file(key, f"{part}.js")
    if entry is None:
        return SafeString()
    link = format_html('<link rel="modulepreload" href="{}" data-system="{}" data-system-part="{}">', static(entry), key, part)
    return link + _preloads(*with_imports(entry)[1:]) + _stylesheet(key, part)


def _stylesheet(key: str, part: str) -> SafeString:
    name = system_file(key, f"{part}.css")
    return format_html('<link rel="stylesheet" href="{}">', static(name)) if name else SafeString()


def _joined(links: Iterable[SafeString]) -> SafeString:
    return format_html_join("", "{}", ((link,) for link in links))


@cache
def _preloads(*names: str) -> SafeString:
    """Cached, because resolving 170 URLs takes longer than rendering the rest of a stage's head."""
    return format_html_join("\n", '<link rel="modulepreload" href="{}">', ((static(name),) for name in names))
