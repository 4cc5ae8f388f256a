"""Links to the concept pages in templates: {{ text|link_terms }}, {{ text|link_terms:tags }} and {% concept_tag tag %}."""

from collections.abc import Collection
from urllib.parse import quote

from django import template
from django.urls import reverse
from django.utils.html import escape, format_html
from django.utils.safestring import SafeString

from simulator.stage.concept_links import entry, is_concept, leading_to, pieces

register = template.Library()
TAGS_AT_MOST = 5


@register.filter
def link_terms(text: str, tags: Collection[str] = ()) -> SafeString:
    """The escaped text, with a link on the first mention of each concept. `tags`: the concepts of its scenario."""
    return SafeString("".join(_link(key, part) if key else escape(part) for part, key in pieces(str(text), tags)))


@register.simple_tag
def concept_tag(tag: str) -> SafeString:
    """A scenario's tag as a link: to the concept's page, or for any other word to the search."""
    if is_concept(tag):
        return _link(tag, entry(tag)["title"])
    return format_html('<a href="{}?q={}#find">{}</a>', reverse("gallery"), quote(tag, safe=""), tag)


@register.filter
def taught_by(challenge: str) -> list[str]:
    """The first few concepts, in teaching order, whose pages lead to the challenge with this key."""
    return leading_to(challenge)[:TAGS_AT_MOST]


def _link(key: str, text: str) -> SafeString:
    return format_html('<a class="term" href="{}" title="{}">{}</a>', reverse("learn-concept", args=[key]), entry(key)["definition"], text)
