"""Renders a lesson's Markdown as HTML. HTML in the source stays text, and links lead only to concepts and web pages.

[text](tone:request)                   <b data-tone="request">
[text](concept:quorum "optional tone") <a data-concept="quorum">, to which `with_links` adds the URL
{name}                                 <span data-fact="name">, which the page updates when a control changes
"""

import re
from collections.abc import Callable, Iterator, Sequence
from html import escape
from typing import get_args

from markdown_it import MarkdownIt
from markdown_it.token import Token

from simulator.course.document import Prose, Tone
from simulator.course.errors import LessonError, joined
from simulator.course.expressions import unknown
from simulator.course.scope import PLACEHOLDER, Scope
from simulator.engine.words import N_
from simulator.scenarios.concepts import concepts
from simulator.scenarios.mistake import Mistake, Phrase

MARKDOWN = MarkdownIt("js-default").disable(["lheading", "text_join"])
"""With tables and without HTML. Unjoined, an escaped brace is no placeholder."""

CONCEPT_LINK = re.compile(r'<a data-concept="([a-z0-9-]+)"')
BEFORE_UNIT = re.compile(r"(?<=[\d}]) (?=%|(ms|s|[kMG]B)\b)", re.ASCII)
WIDE = "\u3000-\u9fff\uff00-\uffef"


def with_links(html: str, concept_url: Callable[[str], str]) -> str:
    """Rendered prose with the URLs of its concepts, which differ between a server and a static site."""
    return CONCEPT_LINK.sub(lambda found: f'{found[0]} href="{escape(concept_url(found[1]))}"', html)


class ProseRenderer:
    """Renders with the values of `scopes[start]`, and collects in `facts` the texts of the placeholders for each scope."""

    def __init__(self, scopes: Sequence[Scope], start: int) -> None:
        self._scopes, self._start = scopes, start
        self.facts: list[dict[str, str]] = [{} for _scope in scopes]

    def render(self, prose: Prose) -> str:
        """The HTML of `prose`. Raises LessonError."""
        blocks = MARKDOWN.parse(prose.text)
        for block in blocks:
            line = prose.line + (block.map[0] if block.map else 0)
            if block.tag in ("h1", "h2"):
                raise LessonError(prose.file, line, N_("A lesson has one title; start a step with ## and a subheading with ###."))
            block.attrs.pop("style", None)  # a column's alignment, which the content security policy would block
            if block.children:
                block.children = list(self._inline(block.children, prose.file, line))
        html = MARKDOWN.renderer.render(blocks, MARKDOWN.options, {})
        return re.sub(f"(?<=[{WIDE}])\n(?=[{WIDE}])", "", html)  # a browser would show the line break as a space

    def _inline(self, tokens: list[Token], file: str, line: int) -> Iterator[Token]:
        closing = ""
        for token in tokens:
            line += token.type in ("softbreak", "hardbreak")
            try:
                if token.type == "link_open":
                    opening, closing = _link(str(token.attrs["href"]), str(token.attrs.get("title", "")))
                    yield _html(opening)
                elif token.type == "link_close":
                    yield _html(closing)
                elif token.type in ("text", "text_special"):
                    yield _html(PLACEHOLDER.sub(self._fact, escape(BEFORE_UNIT.sub("\xa0", token.content))))
                elif token.type == "image":
                    raise Mistake("", N_("Images are not supported: a lesson's pictures come from its runs."))
                else:
                    yield token
            except Mistake as mistake:
                raise LessonError(file, line, mistake.sentence) from None

    def _fact(self, found: re.Match[str]) -> str:
        if found["value"]:
            return escape(self._scopes[self._start].placeholder(found, {}))
        for scope, facts in zip(self._scopes, self.facts, strict=True):
            try:
                facts[found["name"]] = scope.placeholder(found, {})
            except Mistake as mistake:
                raise Mistake("", joined(mistake.sentence, scope.context)) from None
        return f'<span data-fact="{found["name"]}">{escape(self.facts[self._start][found["name"]])}</span>'


def _html(content: str) -> Token:
    return Token("html_inline", "", 0, content=content)


def _link(url: str, title: str) -> tuple[str, str]:
    scheme, _colon, name = url.lower().partition(":")
    if scheme in ("http", "https"):
        return f'<a href="{escape(url)}" rel="noreferrer">', "</a>"
    if scheme == "tone":
        return f"<b{_tone(name)}>", "</b>"
    if scheme != "concept":
        raise Mistake("", Phrase(N_("A link must start with https:, http:, concept: or tone:, but this one is {url}."), url=url))
    if name not in concepts():
        raise unknown(N_("Unknown concept {name}."), name, concepts())
    return f'<a data-concept="{name}"{_tone(title) if title else ""}>', "</a>"


def _tone(name: str) -> str:
    if name not in get_args(Tone):
        raise unknown(N_("Unknown tone {name}."), name, get_args(Tone))
    return f' data-tone="{name}"'
