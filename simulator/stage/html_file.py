"""Exports a run or comparison as a self-contained HTML file that plays offline.

static/distviz/sharing/bootstrap.js is the file's first script and describes its format.
"""

import json
import re
import zlib
from base64 import b64encode
from collections import defaultdict
from collections.abc import Callable, Sequence
from functools import cache, lru_cache
from hashlib import sha256
from typing import NamedTuple

from markupsafe import Markup

from simulator.engine.words import N_
from simulator.histories.translation import translated_verdicts
from simulator.rendering import static_files
from simulator.reports.language import LANGUAGES, catalogue, get_language, override
from simulator.reports.language import gettext as _
from simulator.scenarios.mistake import Mistake
from simulator.stage import systems
from simulator.stage.browser_modules import bundle
from simulator.stage.data import JsonObject
from simulator.stage.explanation import in_words
from simulator.stage.json_types import PageData
from simulator.stage.system_modules import STAGES, system_entry, system_file

Analyses = tuple[list[list[JsonObject]], list[JsonObject | None]]
"""The event explanations and the checker verdicts of each lane."""

MAX_BLOCKS = 1_800_000
"""Limit for the compressed traces. With everything else and in base64, the file stays below 3 MB."""

STYLES = (
    "vendor/uplot.css",
    *(
        f"distviz/style/{name}.css"
        for name in ("base", "charts", "report", "stage", "story", "spacetime", "judge", "sharing", "stage_small")
    ),
)
"""The base stylesheet, then those of templates/_stage_styles.html."""

WORD = re.compile(r"\w+")

BOOTSTRAP = "distviz/sharing/bootstrap.js"
ENTRY = "distviz/sharing/opened_file.js"

POLICY = "default-src 'none'; script-src 'nonce-{nonce}' blob:; style-src 'unsafe-inline'; img-src data: blob:"
"""The file makes no network requests and runs only its own scripts."""

PAGE = """<!doctype html>
<html lang="{language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<meta name="generator" content="distviz">
<title>{title} · distviz</title>
<link rel="icon" type="image/svg+xml" href="data:image/svg+xml;base64,{icon}">
<style>{light}</style>
<style id="dark-colours" media="(prefers-color-scheme: dark)">{dark}</style>
<script nonce="{nonce}">{theme}</script>
<style>{styles}</style>
</head>
<body class="on-stage">
<main id="stage" tabindex="-1" aria-label="{title}">
<div class="page stack"><h1>{title}</h1>
<noscript><p class="note">{needs}</p></noscript><p class="note" id="unread" hidden>{unread}</p></div>
</main>
{blocks}
<script nonce="{nonce}">{bootstrap}</script>{appendix}
</body>
</html>
"""
"""Not a Jinja template: the engine in a browser also writes this file, and downloads Jinja only for a study."""


class Variant(NamedTuple):
    """The module that opens a file, its content security policy, and the markup after its first script."""

    entry: str
    policy: str
    appendix: str = ""


PLAIN = Variant(ENTRY, POLICY)


def assemble(
    page_data: Callable[[], PageData], blocks: Sequence[bytes], analyses: Analyses, at_ns: int = 0, variant: Variant = PLAIN
) -> str:
    """The file. It plays from the start, or opens paused at `at_ns`.

    page_data: gives that of the stage in the active language. blocks: the trace of each lane (bundle.py).
    """
    explanations, verdicts = analyses
    shown = page_data()
    first = shown["runs"][0]
    modules = _modules(first["system"], variant.entry)
    languages: dict[str, JsonObject] = {}
    for language in LANGUAGES:
        is_shown = language == get_language()
        with override(language):
            languages[language] = {
                "page_data": {"original": None, **(shown if is_shown else page_data())},
                "explanations": [{why["event"]: in_words(why) for why in of_lane} for of_lane in explanations],
                "verdicts": [verdict and translated_verdicts(verdict) for verdict in verdicts],
                "texts": _texts(language, "\n".join(modules.values())),
            }
    content = {"languages": languages, "made_in": get_language(), "modules": modules, **({"at_ns": at_ns} if at_ns else {})}
    packed = zlib.compress(json.dumps(content, ensure_ascii=False, separators=(",", ":")).encode(), 9)
    title = (shown["comparison"] or first)["title"]
    return _render(title, first["system"], packed, blocks, variant.policy, appendix=variant.appendix)


def served_page(title: str, system: str, entry: str, style: str) -> str:
    """The page without a run. Its module `entry` fetches runs from the page's own origin, and `style` is one more stylesheet."""
    modules = _modules(system, entry)
    languages = {language: {"texts": _texts(language, "\n".join(modules.values()))} for language in LANGUAGES}
    content = {"languages": languages, "made_in": get_language(), "modules": modules}
    return _render(title, system, zlib.compress(json.dumps(content).encode(), 1), [], f"{POLICY}; connect-src 'self'", style)


@lru_cache(maxsize=8)
def _texts(language: str, sources: str) -> JsonObject:
    """The translations of the texts that occur in `sources`. A text with plural forms has a list of them."""
    texts: dict[str, str] = {}
    plurals: dict[str, list[str]] = {}
    for key, translated in vars(catalogue(language, "djangojs")).get("_catalog", {}).items():  # gettext has no way to list them
        if isinstance(key, tuple):
            plurals.setdefault(key[0], []).append(translated)
        elif key:
            texts[key] = translated
    lines: defaultdict[str, list[str]] = defaultdict(list)  # by word: searching all sources for each text takes a second
    for line in set(sources.split("\n")) if texts or plurals else ():
        for word in WORD.findall(line):
            lines[word].append(line)

    def occurs(text: str) -> bool:
        rarest = min((lines[word] for word in WORD.findall(text)), key=len, default=[sources])
        return any(text in line for line in ([sources] if rarest and "\n" in text else rarest))

    return {
        text: translated
        for text, translated in (texts | plurals).items()
        if any(map(occurs, {text, json.dumps(text, ensure_ascii=False)[1:-1]}))
    }


def _modules(system: str, entry: str = ENTRY) -> dict[str, str]:
    """The sources of the stage's modules by import name, starting with the one that opens the file."""
    facts = systems.system(system)
    if facts is None:
        raise Mistake("system", N_("This run's system is no longer available."), status=409)
    stage, own = STAGES[facts["kernel"]], system_entry(system)
    opening = [f'import {{ start }} from "{stage}";', f'import {{ open }} from "{entry}";', "open(start);"]
    if own:
        opening[2:] = [f'import * as own from "{own}";', "open(start, own);"]
    return {"opening": "\n".join(opening), **bundle(entry, stage, *([own] if own else []))}


def _render(
    title: str, system: str, content: bytes, blocks: Sequence[bytes], policy: str = POLICY, style: str = "", appendix: str = ""
) -> str:
    """The page. Its script nonce is a hash of the content, so that a title cannot contain it."""
    nonce = sha256(content).hexdigest()[:32]
    styles = filter(None, [*STYLES, system_file(system, "stage.css"), style])
    packed = (Markup('<script type="application/octet-stream">{}</script>').format(b64encode(part).decode()) for part in (content, *blocks))
    page = Markup(PAGE).format(
        language=get_language(),
        title=title,
        nonce=nonce,
        policy=policy.format(nonce=nonce),
        needs=_("This page needs JavaScript."),
        unread=_("This file is damaged, or the browser is too old to play it."),
        icon=b64encode(_static("distviz/favicon.svg").encode()).decode(),
        light=_inline("distviz/style/tokens.css"),
        dark=_inline("distviz/style/tokens_dark.css"),
        styles=Markup("\n").join(map(_inline, styles)),
        theme=_inline("distviz/lib/theme.js"),
        appendix=appendix,
        bootstrap=_inline(BOOTSTRAP),
        blocks=Markup("\n").join(packed),
    )
    return str(page)


@cache
def _static(name: str) -> str:
    return static_files.read(name)


def _inline(name: str) -> Markup:
    """A static stylesheet or script for inlining. It must not contain a closing tag."""
    text = _static(name)
    assert "</s" not in text.lower(), f"{name} would end its tag"
    return Markup(text)
