"""Exports a run or comparison as a self-contained HTML file that plays offline.

static/distviz/sharing/bootstrap.js is the file's first script and describes its format.
"""

import json
import re
import zlib
from base64 import b64encode
from collections.abc import Iterable, Sequence
from functools import cache, lru_cache
from hashlib import sha256
from pathlib import Path

from django.conf import settings
from django.contrib.staticfiles import finders
from django.utils import translation
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop as N_
from django.views.i18n import JSONCatalog

from simulator.runs import Mistake, service
from simulator.runs.jobs import web_jobs
from simulator.runs.models import UNFINISHED, Comparison, Run
from simulator.standalone.histories.translation import translated_verdicts
from simulator.standalone.stage.browser_modules import bundle
from simulator.web import shown
from simulator.web.sharing import display
from simulator.web.system_modules import STAGES, system_entry, system_file

JsonObject = dict[str, object]
Analyses = tuple[list[list[JsonObject]], list[JsonObject | None]]
"""The event explanations and the checker verdicts of each lane."""

MAX_BLOCKS = 1_800_000
"""Limit for the compressed traces. With everything else and in base64, the file stays below 3 MB."""

STYLES = (
    "vendor/uplot.css",
    *(f"distviz/style/{name}.css" for name in ("base", "charts", "stage", "story", "spacetime", "judge", "sharing", "stage_small")),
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
<script nonce="{nonce}">{bootstrap}</script>
</body>
</html>
"""


def page(subject: Run | Comparison, original: str = "") -> str:
    """The HTML of the file. `original`: the URL of the run or comparison on a server that readers can reach, or "".

    Raises Mistake if a run is unfinished or far too long.
    """
    lanes = display.lanes_of(subject)
    if any(lane.state in UNFINISHED for lane in lanes):
        raise Mistake("run", N_("The file can be created after the run has finished."), status=409)
    blocks = [service.bundle_of(lane, MAX_BLOCKS // len(lanes)) for lane in lanes]
    beats_ns = [beat["at_ns"] for beat in display.data(subject, lanes)["beats"]]
    analyses = [_explanations(lane, beats_ns) for lane in lanes], [_verdicts(lane) for lane in lanes]  # each in a job, which may fail
    return web_jobs.call(assemble, subject, lanes, original, [block.block for block in blocks], analyses)


def assemble(
    subject: Run | Comparison, lanes: Sequence[Run], original: str, blocks: Sequence[bytes], analyses: Analyses, at_ns: int = 0
) -> str:
    """The file for runs that need not be stored, with their traces (bundle.py). It plays from the start, or opens paused at `at_ns`."""
    system = lanes[0].document["system"]
    modules = _modules(system)
    languages = _in_languages(subject, lanes, original, "\n".join(modules.values()), analyses)
    content = {"languages": languages, "made_in": shown.language(), "modules": modules, **({"at_ns": at_ns} if at_ns else {})}
    packed = zlib.compress(json.dumps(content, ensure_ascii=False, separators=(",", ":")).encode(), 9)
    return _render(display.title_of(subject), system, packed, blocks)


def served_page(title: str, system: str, entry: str, style: str) -> str:
    """The page without a run. Its module `entry` fetches runs from the page's own origin, and `style` is one more stylesheet."""
    modules = _modules(system, entry)
    languages = {}
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            languages[language] = {"texts": _texts("\n".join(modules.values()))}
    content = {"languages": languages, "made_in": shown.language(), "modules": modules}
    return _render(title, system, zlib.compress(json.dumps(content).encode(), 1), [], f"{POLICY}; connect-src 'self'", style)


def _in_languages(
    subject: Run | Comparison, lanes: Sequence[Run], original: str, sources: str, analyses: Analyses
) -> dict[str, JsonObject]:
    """The localised content by language: {"page_data", "explanations": [{event: WHY} per lane], "verdicts": [per lane | null], "texts"}."""
    explanations, verdicts = analyses
    found: dict[str, JsonObject] = {}
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            found[language] = {
                "page_data": display.data(subject, lanes) | {"original": original or None},
                "explanations": [{why["event"]: service.in_words(why) for why in of_lane} for of_lane in explanations],
                "verdicts": [verdict and translated_verdicts(verdict) for verdict in verdicts],
                "texts": _texts(sources),
            }
    return found


def _explanations(lane: Run, beats_ns: Iterable[int]) -> list[JsonObject]:
    try:
        return service.explanations(lane, beats_ns)
    except Mistake:  # a traffic run, a very long run or one of an older engine: the stage then offers no "Why?"
        return []


def _verdicts(lane: Run) -> JsonObject | None:
    try:
        return service.verdicts(lane)
    except Mistake:  # no checker applies
        return None


def _texts(sources: str) -> JsonObject:
    """The active language's translations of the texts that occur in `sources`."""
    return _texts_in(shown.language(), sources)


@lru_cache(maxsize=8)
def _texts_in(_language: str, sources: str) -> JsonObject:
    catalogue = json.loads(JSONCatalog(packages=["simulator.web"]).get(None).content)["catalog"]
    words = set(WORD.findall(sources))

    def occurs(text: str) -> bool:
        return words.issuperset(WORD.findall(text)) and text in sources  # the first test saves most searches

    return {
        text: translated for text, translated in catalogue.items() if any(map(occurs, {text, json.dumps(text, ensure_ascii=False)[1:-1]}))
    }


def _modules(system: str, entry: str = ENTRY) -> dict[str, str]:
    """The sources of the stage's modules by import name, starting with the one that opens the file."""
    facts = shown.system(system)
    if facts is None:
        raise Mistake("system", N_("This run's system is no longer available."), status=409)
    stage, own = STAGES[facts["kernel"]], system_entry(system)
    opening = [f'import {{ start }} from "{stage}";', f'import {{ open }} from "{entry}";', "open(start);"]
    if own:
        opening[2:] = [f'import * as own from "{own}";', "open(start, own);"]
    return {"opening": "\n".join(opening), **bundle(entry, stage, *([own] if own else []))}


def _render(title: str, system: str, content: bytes, blocks: Sequence[bytes], policy: str = POLICY, style: str = "") -> str:
    """The page. Its script nonce is a hash of the content, so that a title cannot contain it."""
    nonce = sha256(content).hexdigest()[:32]
    styles = filter(None, [*STYLES, system_file(system, "stage.css"), style])
    packed = ((b64encode(block).decode(),) for block in (content, *blocks))
    return format_html(
        PAGE,
        language=shown.language(),
        title=title,
        nonce=nonce,
        policy=policy.format(nonce=nonce),
        needs=_("This page needs JavaScript."),
        unread=_("This file is damaged, or the browser is too old to play it."),
        icon=b64encode(_static("distviz/favicon.svg").encode()).decode(),
        light=_inline("distviz/style/tokens.css"),
        dark=_inline("distviz/style/tokens_dark.css"),
        styles=SafeString("\n".join(map(_inline, styles))),
        theme=_inline("distviz/lib/theme.js"),
        bootstrap=_inline(BOOTSTRAP),
        blocks=format_html_join("\n", '<script type="application/octet-stream">{}</script>', packed),
    )


@cache
def _static(name: str) -> str:
    return Path(str(finders.find(name))).read_text(encoding="utf-8")


def _inline(name: str) -> SafeString:
    """A static stylesheet or script for inlining. It must not contain a closing tag."""
    text = _static(name)
    assert "</s" not in text.lower(), f"{name} would end its tag"
    return mark_safe(text)
