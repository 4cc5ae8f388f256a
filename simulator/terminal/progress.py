"""A progress bar on standard error. It appears only on a terminal and only once the work has taken a while, and leaves nothing behind."""

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Protocol, TextIO

from simulator.terminal.screen import Screen, is_dumb

DELAY_S = 0.7
REDRAW_S = 0.1


class Update(Protocol):
    """Reports how far a step is."""

    def __call__(self, done: int, total: int | None = None, /) -> None:
        """`total` is None if it is unknown."""


class Progress:
    """A context manager. A thread draws the bar, so that it also moves while a step reports nothing."""

    def __init__(self, stream: TextIO, no_color: bool = False) -> None:
        self._stream, self._screen = stream, Screen.of(stream, no_color)
        self._step = ("Loading", "")
        self._count: tuple[int, int | None] = (0, None)
        self._note = ""
        self._over = threading.Event()
        self._has_bar = self._screen.is_terminal and not is_dumb()
        self._show_at = time.monotonic() + DELAY_S
        self._thread: threading.Thread | None = None

    def __enter__(self) -> "Progress":
        if self._has_bar:
            self._thread = threading.Thread(target=self._draw, daemon=True)
            self._thread.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    def close(self) -> None:
        """Erase the bar. Call this before anything else is written."""
        self._over.set()
        if self._thread and self._thread.is_alive():
            self._thread.join()

    @contextmanager
    def paused(self) -> Iterator[None]:
        """End the bar's thread for this block, so that the process can fork."""
        was_open = not self._over.is_set()
        self.close()
        try:
            yield
        finally:
            if was_open:
                self._over.clear()
                self.__enter__()

    def step(self, title: str, unit: str = "") -> Update | None:
        """Begin a step that counts `unit`. Returns None if there is no bar."""
        self._step, self._count = (title, unit), (0, None)
        return self._update if self._has_bar else None

    def note(self, line: str) -> None:
        """Show a line below the bar, in place of the previous one."""
        self._note = self._screen.safe(line)

    def _update(self, done: int, total: int | None = None) -> None:
        self._count = done, total

    def _draw(self) -> None:
        if self._over.wait(max(0, self._show_at - time.monotonic())):
            return
        from rich import progress
        from rich.console import Console, Group
        from rich.live import Live
        from rich.text import Text

        console = Console(
            file=self._stream,
            force_terminal=True,
            force_jupyter=False,
            force_interactive=True,
            color_system="standard" if self._screen.styled else None,
            markup=False,
            highlight=False,
        )
        columns = (
            progress.TextColumn("  {task.description}"),
            progress.BarColumn(complete_style="cyan", pulse_style="cyan"),
            progress.TextColumn("{task.fields[count]}"),
            progress.TextColumn("{task.fields[time]}", style="dim"),
        )
        bar = progress.Progress(*columns, console=console)
        with Live(console=console, transient=True, auto_refresh=False, redirect_stdout=False) as live:
            shown, task = None, None
            while not self._over.is_set():
                step, (done, total) = self._step, self._count
                if task is None or step is not shown:  # each step has its own estimate
                    if task is not None:
                        bar.remove_task(task)
                    shown, task = step, bar.add_task(step[0], total=total, completed=done, count="", time="")
                left_s, elapsed_s = bar.tasks[0].time_remaining, bar.tasks[0].elapsed or 0
                clock = f"{_clock(left_s)} left" if left_s else _clock(elapsed_s)
                bar.update(task, total=total, completed=done, count=_count(done, total, step[1]), time=clock)
                note = Text(f"  {self._note}", "dim", no_wrap=True, overflow="ellipsis")
                live.update(Group(bar, note) if self._note else bar, refresh=True)
                self._over.wait(REDRAW_S)


def _clock(seconds: float) -> str:
    minutes = round(seconds / 60)
    return f"{seconds:.0f} s" if seconds < 120 else f"{minutes} min" if minutes < 120 else f"{minutes // 60:,} h {minutes % 60} min"


def _count(done: int, total: int | None, unit: str) -> str:
    if (total or done) == 1:
        unit = unit.removesuffix("s")
    if not total:
        return f"{done:,} {unit}" if done else ""
    return f"{done:,} of {total:,} {unit}" if unit else f"{100 * done // total} %"
