"""The playable stage of a run or a comparison as one HTML file, for a notebook's output or the browser."""

import os
import re
import tempfile
import webbrowser
from collections.abc import Mapping, Sequence
from html import escape
from pathlib import Path
from typing import TYPE_CHECKING

from simulator.python_api.errors import DistvizError, user_errors
from simulator.stage.lanes import MAX_TRACE_BYTES, play_lane, stage_file

if TYPE_CHECKING:
    from simulator.python_api.scenarios import Scenario


MAX_LANES = 4
MAX_INLINE_BYTES = 4_000_000
MAX_INLINE_EVENTS = {"actors": 200_000, "traffic": 50_000_000}
"""The limits for one output of a notebook. That on events, by kernel, keeps a cell from waiting long for a stage."""

FRAME = """<style>
.distviz-stage {{ display: block; box-sizing: border-box; width: 100%; height: clamp(520px, 85vh, 700px); \
border: 1px solid #8884; border-radius: 6px; }}
[data-jp-theme-light="true"] .distviz-stage, .vscode-light .distviz-stage {{ color-scheme: light; }}
[data-jp-theme-light="false"] .distviz-stage, .vscode-dark .distviz-stage {{ color-scheme: dark; }}
</style>
<div><iframe class="distviz-stage" title="{title}" sandbox="allow-scripts allow-downloads" allow="fullscreen *; clipboard-write *" \
srcdoc="{page}">Trust this notebook, or run the cell again, to play the stage.</iframe></div>"""


def stage_html(
    lanes: Sequence["Scenario"],
    labels: Sequence[str] = (),
    at_ns: int = 0,
    digests: Sequence[str] = (),
    engine: Mapping[str, bytes] | None = None,
) -> str:
    """The self-contained HTML file of one run, or of a comparison of 2 to 4 lanes with their `labels`.

    It plays from the start, or opens paused at `at_ns`. If `digests` of earlier runs are given, the lanes must reproduce them.
    Raises DistvizError if they do not, or if the run is too long for a file. `engine`, from `engine_for`, makes it interactive.
    """
    if not 1 <= len(lanes) <= MAX_LANES:
        raise DistvizError(f"A stage shows 1 to {MAX_LANES} lanes.", "lanes")
    if labels and len(labels) != len(lanes):
        raise DistvizError("labels must have one entry for each lane.", "labels")
    first = lanes[0].document
    if any((lane.document.system, lane.document.duration_ns) != (first.system, first.duration_ns) for lane in lanes):
        raise DistvizError("The lanes of a stage must have the same system and duration.", "lanes")
    with user_errors():
        max_bytes = MAX_TRACE_BYTES // len(lanes)
        played = [play_lane(lane.inputs, label, max_bytes) for lane, label in zip(lanes, labels or _labels(lanes), strict=True)]
    if digests and [lane.summary["digest"] for lane in played] != list(digests):
        raise DistvizError(
            "The stage cannot show this run, because the system's code has changed or is not deterministic. Simulate it again.", "system"
        )
    if len(lanes) == 1 and lanes[0].changes:
        played[0].run.document = played[0].run.document | {"title": lanes[0].heading}
    at_ns = max(0, min(at_ns, first.duration_ns))
    with user_errors():
        if engine is None:
            return stage_file(played, at_ns)
        from simulator.browser_engine import interactive_file

        (lane,) = played
        return interactive_file.assemble_lane(lane, engine, at_ns)


def engine_for(scenario: "Scenario") -> dict[str, bytes]:
    """The engine for an interactive file, which is downloaded once. Raises DistvizError if that fails, or if it cannot run `scenario`."""
    from simulator.browser_engine import interactive_file
    from simulator.browser_engine.runtime.bundle import engine_files
    from simulator.browser_engine.runtime.errors import RuntimeUnavailableError

    with user_errors():
        interactive_file.check(scenario.inputs)
    try:
        return engine_files()
    except RuntimeUnavailableError as error:
        raise DistvizError(str(error), "interactive") from None


def inline(html: str) -> str:
    """`html` in an iframe for `_repr_html_`, or a short message if it is too large for a notebook."""
    size = len(html.encode())
    if size > MAX_INLINE_BYTES:
        return _not_shown(f"{size / 1e6:.1f} MB", f"{MAX_INLINE_BYTES / 1e6:g} MB")
    title = re.search(r"<title>(.*?)</title>", html, re.DOTALL)
    return FRAME.format(title=title[1] if title else "distviz", page=escape(html))


def too_long_inline(kernel: str, events: int) -> str:
    """The message that replaces the stage in a notebook if its lanes have too many `events` in total, or ""."""
    limit = MAX_INLINE_EVENTS[kernel]
    return _not_shown(f"{events:,} events", f"{limit:,}") if events > limit else ""


def open_in_browser(html: str, name: str) -> Path:
    """Write `html` to a temporary file that only this user can read, open it in the default browser, and return its path."""
    stem = re.sub(r"[^\w-]+", "-", name).strip("-")[:40] or "run"
    descriptor, path = tempfile.mkstemp(prefix=f"distviz-{stem}-", suffix=".html")
    with os.fdopen(descriptor, "w", encoding="utf-8") as file:
        file.write(html)
    webbrowser.open(Path(path).as_uri())
    return Path(path)


def _not_shown(size: str, limit: str) -> str:
    return (
        f"<p>The stage is too large for a notebook: {size}, and the limit is {limit}. "
        "Use <code>.open()</code> or <code>.save(&quot;run.html&quot;)</code>, or reduce <code>duration_s</code>.</p>"
    )


def _labels(lanes: Sequence["Scenario"]) -> list[str]:
    return [f"Lane {number + 1}" for number in range(len(lanes))] if len(lanes) > 1 else [""]
