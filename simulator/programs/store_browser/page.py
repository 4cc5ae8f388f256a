"""The HTML page that lists the tests of a store, in the active language."""

import os
from collections.abc import Iterable
from pathlib import Path
from urllib.parse import quote

from simulator.engine.words import N_
from simulator.programs.store import HISTORY, LOGS, PAGE, RESULTS, RESULTS_EDN, RUN
from simulator.programs.store_browser.listing import SavedTest, saved_folders, saved_test, started
from simulator.rendering.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.reports.language import get_language
from simulator.reports.language import gettext as _

TESTS_PER_PAGE, MAX_LOGS_SHOWN = 100, 6
ASSETS = {
    "favicon.svg": "image/svg+xml",
    "lib/theme.js": "text/javascript",
    **dict.fromkeys(("style/tokens.css", "style/tokens_dark.css", "style/base.css", "live/saved_tests.css"), "text/css"),
}
"""The files of static/distviz that the page loads, with their types."""
VERDICTS = {"true": ("ok", N_("Valid")), "false": ("failed", N_("Invalid")), "unknown": ("unknown", N_("No verdict"))}
NO_RESULT = ("stopped", N_("Unfinished or damaged"))
COLUMNS = (N_("Verdict"), N_("Workload"), N_("Program"), N_("Time"), N_("Seed"), N_("Results"), N_("Node logs"))
LANGUAGE_NAMES = {"en": "EN", "zh-hans": "中文"}

LIST = """<!doctype html>
<html lang="{language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title} · distviz</title>
<link rel="icon" href="/static/favicon.svg">
<link rel="stylesheet" href="/static/style/tokens.css">
<link rel="stylesheet" href="/static/style/tokens_dark.css" id="dark-colours" media="(prefers-color-scheme: dark)">
<script src="/static/lib/theme.js"></script>
<link rel="stylesheet" href="/static/style/base.css">
<link rel="stylesheet" href="/static/live/saved_tests.css">
</head>
<body class="saved-tests">
<header class="site"><div class="site-bar">
<a class="wordmark" href="/?lang={language}"><img src="/static/favicon.svg" alt="" width="22" height="22">distviz</a>
<div class="switch">{languages}</div>
</div></header>
<main class="page stack">
<h1>{title}</h1>
<p class="quiet-text">{lead}</p>
<div class="table-wrap"><table class="table"><thead><tr>{columns}</tr></thead><tbody>{rows}</tbody></table></div>
<div class="row">{pages}</div>
</main>
</body>
</html>
"""
ROW = """<tr><td><span class="tag {style}">{verdict}</span></td><th scope="row">{workload}</th><td class="mono">{program}</td>
<td><time>{time}</time></td><td data-label="{seed_label}">{seed}</td>
<td class="links">{stage}{files}</td><td class="links" data-label="{logs_label}">{logs}</td></tr>"""


def list_page(store: Path, number: int) -> str:
    """The page with that number, counted from 1, or the nearest that exists."""
    folders, language = saved_folders(store), get_language()
    last = max(1, -(-len(folders) // TESTS_PER_PAGE))
    number = min(max(1, number), last)
    shown = folders[(number - 1) * TESTS_PER_PAGE : number * TESTS_PER_PAGE]
    neighbours = [(language, other, label) for other, label in ((number - 1, _("Newer")), (number + 1, _("Older"))) if 1 <= other <= last]
    languages = [(code, number, mark_safe(' aria-current="true"' * (code == language)), name) for code, name in LANGUAGE_NAMES.items()]
    return format_html(
        LIST,
        language=language,
        title=_("Saved tests"),
        lead=_("Tests in {store}: {count:,}, newest first. Reload the page to see new ones.").format(store=store, count=len(folders)),
        languages=format_html_join("", '<a href="/?lang={}&amp;page={}"{}>{}</a>', languages),
        columns=format_html_join("", '<th scope="col">{}</th>', ([_(column)] for column in COLUMNS)),
        rows=format_html_join("\n", "{}", ([_row(saved_test(folder))] for folder in shown)),
        pages=format_html_join("", '<a class="button" href="/?lang={}&amp;page={}">{}</a>', neighbours),
    )


def _row(test: SavedTest) -> SafeString:
    folder, (style, verdict) = test.folder, VERDICTS.get(test.valid, NO_RESULT)

    def url(name: str) -> str:
        return quote(os.fsencode(f"/files/{folder.parent.name}/{folder.name}/{name}"))

    def links(names: Iterable[tuple[str, str]]) -> SafeString:
        return format_html_join(" ", '<a href="{}">{}</a>', ((url(name), label) for name, label in names))

    logs = links((f"{LOGS}/{name}", name.removesuffix(".log")) for name in test.logs)
    if len(test.logs) > MAX_LOGS_SHOWN:
        logs = format_html("<details><summary>{}</summary>{}</details>", _("{count} nodes").format(count=len(test.logs)), logs)
    stage = format_html('<a class="button small" href="{}#lang={}">{}</a> ', url(PAGE), get_language(), _("Watch the run"))
    return format_html(
        ROW,
        style=style,
        verdict=_(verdict),
        workload=folder.parent.name,
        program=test.program,
        time=started(folder).isoformat(" ", "seconds"),
        seed_label=_("Seed"),
        seed=test.seed,
        stage=stage if PAGE in test.files or RUN in test.files else "",
        files=links((name, name) for name in (RESULTS_EDN, RESULTS, HISTORY) if name in test.files),
        logs_label=_("Node logs"),
        logs=logs,
    )
