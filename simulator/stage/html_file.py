"""Exports a run or comparison as a self-contained HTML file that plays offline.

static/distviz/sharing/bootstrap.js is the file's first script and describes its format.
"""

import json
import re
import zlib
from collections import defaultdict
from collections.abc import Callable, Sequence
from functools import lru_cache
from hashlib import sha256
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.histories.translation import translated_verdicts
from simulator.rendering.pages import render
from simulator.reports.language import LANGUAGES, catalogue, get_language, override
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

ENTRY = "distviz/sharing/opened_file.js"

POLICY = "default-src 'none'; script-src 'nonce-{nonce}' blob:; style-src 'unsafe-inline'; img-src data: blob:"
"""The file makes no network requests and runs only its own scripts."""


class Variant(NamedTuple):
    """The module that opens a file, and its content security policy. engine: the files that make it interactive, by name."""

    entry: str
    policy: str
    engine: Sequence[tuple[str, bytes]] = ()
    licences: str = ""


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
    return _render(title, first["system"], packed, blocks, variant)


def served_page(title: str, system: str, entry: str, style: str) -> str:
    """The page without a run. Its module `entry` fetches runs from the page's own origin, and `style` is one more stylesheet."""
    modules = _modules(system, entry)
    languages = {language: {"texts": _texts(language, "\n".join(modules.values()))} for language in LANGUAGES}
    content = {"languages": languages, "made_in": get_language(), "modules": modules}
    return _render(
        title, system, zlib.compress(json.dumps(content).encode(), 1), [], Variant(entry, f"{POLICY}; connect-src 'self'"), style
    )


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


def _render(title: str, system: str, content: bytes, blocks: Sequence[bytes], variant: Variant, style: str = "") -> str:
    """The page. Its script nonce is a hash of the content, so that a title cannot contain it."""
    nonce, styles = sha256(content).hexdigest()[:32], [*STYLES, system_file(system, "stage.css"), style]
    return render("stage/page.html.jinja", title=title, nonce=nonce, styles=styles, blocks=[content, *blocks], variant=variant)
