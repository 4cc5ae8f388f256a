"""A Run or a Comparison as one HTML file with everything inside: it plays from a disk, without a server and without a network.

static/distviz/sharing/unpacking.js is the first script of the file; what it finds in the page is described there.
"""

import json
import zlib
from base64 import b64encode
from collections.abc import Iterable, Sequence
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any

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
from simulator.web import shown
from simulator.web.browser_modules import bundle
from simulator.web.histories.api import told as told_verdicts
from simulator.web.sharing import display
from simulator.web.system_modules import STAGES, system_entry, system_file

Extras = tuple[list[list[dict[str, Any]]], list[dict[str, Any] | None]]
"""The explanations and the verdicts of each lane."""

BLOCKS_AT_MOST = 1_800_000
"""Bytes of the traces of a file, compressed: with all else in it, and written in letters, the file stays below 3 MB."""

STYLES = ("vendor/uplot.css", *(
    f"distviz/style/{name}.css" for name in ("base", "charts", "stage", "story", "spacetime", "judge", "sharing")))
"""As templates/_stage_styles.html names them, after that of every page."""

FIRST, OPENING = "distviz/sharing/unpacking.js", "distviz/sharing/opened_file.js"

POLICY = "default-src 'none'; script-src 'nonce-{sign}' blob:; style-src 'unsafe-inline'; img-src data: blob:"
"""Nothing goes out of the file, and no script runs in it but its own."""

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
<script nonce="{sign}">{theme}</script>
<style>{styles}</style>
</head>
<body class="on-stage">
<main id="stage" tabindex="-1" aria-label="{title}">
<div class="page stack"><h1>{title}</h1>
<noscript><p class="note">{needs}</p></noscript><p class="note" id="unread" hidden>{unread}</p></div>
</main>
{blocks}
<script nonce="{sign}">{first}</script>
</body>
</html>
"""


def page(thing: Run | Comparison, original: str = "") -> str:
    """The file; `original`: the address of the same on a server that its readers can reach, "" where there is none.

    Mistake where it is still being computed, or far too long.
    """
    lanes = display.lanes_of(thing)
    if any(lane.state in UNFINISHED for lane in lanes):
        raise Mistake("run", N_("The file can be created after the run has finished."), status=409)
    blocks = [service.carried(lane, BLOCKS_AT_MOST // len(lanes)) for lane in lanes]
    beats_ns = [beat["at_ns"] for beat in display.data(thing, lanes)["beats"]]
    extras = [_explanations(lane, beats_ns) for lane in lanes], [_verdicts(lane) for lane in lanes]  # each in a job, which may fail
    return web_jobs.call(_assembled, thing, lanes, original, [block.block for block in blocks], extras)


def _assembled(thing: Run | Comparison, lanes: Sequence[Run], original: str, blocks: Sequence[bytes], extras: Extras) -> str:
    system = lanes[0].document["system"]
    modules = _modules(system)
    told = _in_languages(thing, lanes, original, "\n".join(modules.values()), extras)
    content = {"languages": told, "made_in": shown.language(), "modules": modules}
    packed = zlib.compress(json.dumps(content, ensure_ascii=False, separators=(",", ":")).encode(), 9)
    return _written(display.title_of(thing), system, packed, blocks)


def _in_languages(thing: Run | Comparison, lanes: Sequence[Run], original: str, spoken: str, extras: Extras) -> dict[str, dict[str, Any]]:
    """By language what is said in it: {"page_data", "explanations": [{event: WHY} per lane], "verdicts": [per lane | null], "texts"}."""
    explained, judged = extras
    found = {}
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            found[language] = {
                "page_data": display.data(thing, lanes) | {"original": original or None},
                "explanations": [{one["event"]: service.in_words(one) for one in each} for each in explained],
                "verdicts": [one and told_verdicts(one) for one in judged], "texts": _texts(spoken)}
    return found


def _explanations(lane: Run, beats_ns: Iterable[int]) -> list[dict[str, Any]]:
    try:
        return service.explanations(lane, beats_ns)
    except Mistake:  # it has requests, is far too long, or an older engine computed it: the stage offers no "Why?" then
        return []


def _verdicts(lane: Run) -> dict[str, Any] | None:
    try:
        return service.verdicts(lane)
    except Mistake:  # nobody can judge it
        return None


def _texts(spoken: str) -> dict[str, Any]:
    """What the modules whose text is `spoken` say in the language in force."""
    catalogue = json.loads(JSONCatalog(packages=["simulator.web"]).get(None).content)["catalog"]
    return {text: said for text, said in catalogue.items() if text in spoken or json.dumps(text, ensure_ascii=False)[1:-1] in spoken}


def _modules(system: str) -> dict[str, str]:
    """The modules of the stage by the names under which they ask for each other, the one that opens the file first."""
    facts = shown.system(system)
    if facts is None:
        raise Mistake("system", N_("This run's system is no longer available."), status=409)
    stage, own = STAGES[facts["kernel"]], system_entry(system)
    opening = [f'import {{ start }} from "{stage}";', f'import {{ open }} from "{OPENING}";', "open(start);"]
    if own:
        opening[2:] = [f'import * as own from "{own}";', "open(start, own);"]
    return {"opening": "\n".join(opening), **bundle(OPENING, stage, *([own] if own else []))}


def _written(title: str, system: str, content: bytes, blocks: Sequence[bytes]) -> str:
    """The page. The sign of its scripts depends on all that is in the file, so that nobody can put it into a title."""
    sign = sha256(content).hexdigest()[:32]
    styles = filter(None, [*STYLES, system_file(system, "stage.css")])
    packed = ((b64encode(block).decode(),) for block in (content, *blocks))
    return format_html(
        PAGE, language=shown.language(), title=title, sign=sign, policy=POLICY.format(sign=sign), needs=_("This page needs JavaScript."),
        unread=_("This browser is too old to play this file, or the file is damaged."),
        icon=b64encode(_static("distviz/favicon.svg").encode()).decode(), light=_inside("distviz/style/tokens.css"),
        dark=_inside("distviz/style/tokens_dark.css"), styles=SafeString("\n".join(map(_inside, styles))),
        theme=_inside("distviz/lib/theme.js"), first=_inside(FIRST),
        blocks=format_html_join("\n", '<script type="application/octet-stream">{}</script>', packed))


@cache
def _static(name: str) -> str:
    return Path(str(finders.find(name))).read_text(encoding="utf-8")


def _inside(name: str) -> SafeString:
    """A style or a script of ours as it stands in a page; none of them may hold the end of its own tag."""
    text = _static(name)
    assert "</s" not in text.lower(), f"{name} would end its tag"
    return mark_safe(text)
