"""The playable stage of a run or a comparison as one HTML file, for a notebook's output or the browser."""

import os
import re
import tempfile
import webbrowser
from collections.abc import Callable, Mapping, Sequence
from html import unescape
from pathlib import Path
from typing import TYPE_CHECKING

from simulator.python_api.errors import DistvizError, user_errors
from simulator.rendering.pages import render
from simulator.stage.lanes import MAX_TRACE_BYTES, play_lane, stage_file

if TYPE_CHECKING:
    from simulator.python_api.scenarios import Scenario


MAX_INLINE_BYTES = 4_000_000
MAX_INLINE_EVENTS = {"actors": 200_000, "traffic": 50_000_000}
"""The limits for one output of a notebook. That on events, by kernel, keeps a cell from waiting long for a stage."""


def stage_html(
    lanes: Sequence["Scenario"],
    labels: Sequence[str] = ("",),
    at_ns: int = 0,
    digests: Sequence[str] = (),
    engine: Mapping[str, bytes] | None = None,
) -> str:
    """The self-contained HTML file of one run, or of a comparison of 2 to 4 lanes with their `labels`.

    It plays from the start, or opens paused at `at_ns`. If `digests` of earlier runs are given, the lanes must reproduce them.
    Raises DistvizError if they do not, or if the run is too long for a file. `engine`, from `engine_for`, makes it interactive.
    """
    first = lanes[0].document
    if any((lane.document.system, lane.document.duration_ns) != (first.system, first.duration_ns) for lane in lanes):
        raise DistvizError("The lanes of a stage must have the same system and duration.", "lanes")
    with user_errors():
        max_bytes = MAX_TRACE_BYTES // len(lanes)
        played = [play_lane(lane.inputs, label, max_bytes) for lane, label in zip(lanes, labels, strict=True)]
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


def inline(page: Callable[[], str], kernel: str, events: int) -> str:
    """The stage in an iframe for `_repr_html_`, or the reason why it cannot be shown. events: the total of its lanes."""
    template = "python_api/templates/stage.html.jinja"
    try:
        if events > MAX_INLINE_EVENTS[kernel]:
            raise _too_large(f"{events:,} events", f"{MAX_INLINE_EVENTS[kernel]:,}")
        html = page()
        if (size := len(html.encode())) > MAX_INLINE_BYTES:
            raise _too_large(f"{size / 1e6:.1f} MB", f"{MAX_INLINE_BYTES / 1e6:g} MB")
    except DistvizError as error:
        return render(template, reason=str(error))
    title = re.search(r"<title>(.*?)</title>", html, re.DOTALL)
    return render(template, title=unescape(title[1]) if title else "distviz", page=html)


def open_in_browser(html: str, name: str) -> Path:
    """Write `html` to a temporary file that only this user can read, open it in the default browser, and return its path."""
    stem = re.sub(r"[^\w-]+", "-", name).strip("-")[:40] or "run"
    descriptor, path = tempfile.mkstemp(prefix=f"distviz-{stem}-", suffix=".html")
    with os.fdopen(descriptor, "w", encoding="utf-8") as file:
        file.write(html)
    webbrowser.open(Path(path).as_uri())
    return Path(path)


def _too_large(size: str, limit: str) -> DistvizError:
    advice = 'Use .open() or .save("run.html"), or reduce duration_s.'
    return DistvizError(f"The stage is too large for a notebook: {size}, and the limit is {limit}. {advice}", "duration_s")
