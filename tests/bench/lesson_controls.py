"""Lessons: the time from a control's change to the painted frame, against simulating that run on demand.

Unlike the `browser` benchmarks it needs no server, so `make bench` includes it where Chromium is installed.
Run as a module with the tests' settings, it takes chapters as arguments.
"""

import json
import logging
import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from tests.tools import chromium

CHANGE = """async (section, value) => {
    const inputs = section.querySelector('.figure-control').querySelectorAll('input, select');
    const input = inputs[0].type === 'radio' ? inputs[value] : inputs[0];
    const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    const picture = () => section.querySelector('.figure-pictures > *');
    picture().scrollIntoView({ block: 'center' });
    await painted();
    const [before, began] = [picture(), performance.now()];
    if (['radio', 'checkbox'].includes(input.type)) input.click();
    else Object.assign(input, { value }).dispatchEvent(new Event(input.type === 'range' ? 'input' : 'change'));
    await painted();
    if (picture() === before) throw new Error('The picture was not redrawn.');
    return performance.now() - began;
}"""


def main() -> None:
    """Measure in a new process, because other benchmarks configure Django differently."""
    if chromium.find() is None:
        print(chromium.SENTENCE)
        return
    subprocess.run([sys.executable, "-m", __name__], env=os.environ | {"DJANGO_SETTINGS_MODULE": "tests.settings"}, check=True)


def _measure() -> None:
    import django

    django.setup()
    from simulator.course import library
    from simulator.runs.course import lesson_cache
    from simulator.web.course.links import SiteLinks
    from tests.bench._browser import static_page
    from tests.lessons.exported import exported

    logging.disable(logging.WARNING)  # the tests' settings have no folder for the cache
    chapters = sys.argv[1:] or library.lesson_keys()
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder, exported(Path(folder), chapters) as url, static_page() as opened:
        page = opened[0]
        for chapter in chapters:
            built = lesson_cache.built(library.lesson(chapter, "en"))
            page.goto(f"{url}en/{SiteLinks().lesson(chapter)}")
            painted = []
            for step, section in zip(built["steps"], page.locator(".lesson-step").all(), strict=False):
                section.locator("figure").wait_for()
                if step["question"]:
                    section.locator(".figure-skip").click()
                for value in [*range(step["start"] + 1, len(step["runs"])), *range(step["start"] + 1)]:
                    painted.append(section.evaluate(CHANGE, value))
            page.goto("about:blank")
            simulated = [_simulation_ms(run["scenario"]) for step in built["steps"] for run in step["runs"]]
            print(f"{chapter}, {len(painted)} values: control to paint {_spread(painted)}; simulation alone {_spread(simulated)}")
            print(f"  ratio of the medians: {statistics.median(simulated) / statistics.median(painted):.1f}")


def _simulation_ms(scenario: dict[str, object]) -> float:
    """A lower bound for a run on demand: warm, and without the request, the scenes and the paint."""
    from simulator.course.run_data import RunData

    text = json.dumps(scenario)
    RunData(text)
    began = time.perf_counter()
    RunData(text)
    return 1000 * (time.perf_counter() - began)


def _spread(times_ms: list[float]) -> str:
    return f"median {statistics.median(times_ms):.0f} ms, max {max(times_ms):.0f} ms"


if __name__ == "__main__":
    _measure()
