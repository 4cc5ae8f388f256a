"""Lessons: the time until the first step is usable, for each lesson as the first one on a new server with empty caches.

Times are scaled to the reference machine. Run as a module, it takes chapters as arguments. Only on Linux is the kernels' cache empty.
"""

import shutil
import sys
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

import psutil

from simulator.course import library
from tests.bench._browser import _page
from tests.bench._meter import Yardstick, cpu_s
from tests.stack import Stack, wait_until

IDLE_CPU_S = 0.05
"""A server that uses less in one second has finished starting."""


def main(chapters: Sequence[str] = ()) -> None:
    """Print one line for each lesson. Only the database is kept between the servers."""
    yardstick = Yardstick()
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as folder:
        for chapter in chapters or library.lesson_keys():
            shutil.rmtree(Path(folder, "var", "lesson-cache"), ignore_errors=True)
            stack = Stack(Path(folder, "var"), XDG_CACHE_HOME=f"{folder}/{chapter}", DISTVIZ_ON_DEMAND="0").start()
            try:
                wait_until(_is_idle, 300, "an idle server")
                print(f"{chapter}: {_measure(stack, chapter, yardstick.speed())}", flush=True)
            finally:
                stack.stop()


def _is_idle() -> bool:
    before_s = cpu_s()
    time.sleep(1)
    return cpu_s() - before_s < IDLE_CPU_S


def _measure(stack: Stack, chapter: str, speed: float) -> str:
    web = psutil.Process(stack.pids()["web"])
    with _page(base_url=stack.url) as page:
        began_s, before_cpu_s = time.monotonic(), sum(web.cpu_times()[:2])
        page.goto(f"/learn/lessons/{chapter}/", wait_until="commit")
        page.wait_for_function("() => document.querySelector('.figure-pictures > *')", polling=20)
        first_s, web_cpu_s = time.monotonic() - began_s, sum(web.cpu_times()[:2]) - before_cpu_s
    return f"{first_s * speed:.1f} s, with {web_cpu_s * speed:.1f} CPU-s in the web server (this machine's speed: {speed:.2f})"


if __name__ == "__main__":
    main(sys.argv[1:])
