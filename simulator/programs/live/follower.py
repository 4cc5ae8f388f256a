"""Simulates a real-time test while it is being recorded, and cuts it into segments for the stage."""

from collections import deque
from collections.abc import Iterator

from simulator.engine.action import Action
from simulator.engine.clock import MAX_NS, MS
from simulator.engine.simulation import Plan, Segment
from simulator.maelstrom.config import Config
from simulator.maelstrom.entries import EntryReader
from simulator.maelstrom.outputs import Entry, Provenance
from simulator.maelstrom.phases import STEP_NS, longest_ns
from simulator.maelstrom.recording import Replay
from simulator.maelstrom.simulation import MaelstromRun
from simulator.maelstrom.system import SYSTEM
from simulator.programs.live.messages import Progressed

MIN_WINDOW_NS = 200 * MS
"""The picture is behind by about two windows, so they are shorter than those of a finished run."""
MAX_WINDOWS = 1500
SAMPLES_PER_WINDOW = 5


class Follower:
    """One thread may call `add` while another calls `next_segment`."""

    def __init__(self, config: Config, seed: int) -> None:
        window_ns = max(MIN_WINDOW_NS, -(-longest_ns(config) // (MAX_WINDOWS * STEP_NS)) * STEP_NS)
        self.plan = Plan(MAX_NS, window_ns, window_ns // SAMPLES_PER_WINDOW)
        self._lines, self._actions = deque[bytes](), deque[Action]()
        self._known_ns = self._number = 0
        programs = Replay(self._entries(EntryReader(config)), False, Provenance())
        self._run = MaelstromRun(SYSTEM, config, seed, self.plan, {}, True, programs, check=False)

    def add(self, progress: Progressed) -> None:
        """Take in more of the test."""
        self._lines += progress.lines.splitlines()
        self._actions += progress.actions
        self._known_ns = progress.now_ns

    @property
    def has_segment(self) -> bool:
        """Whether all of the next window is known."""
        return (self._number + 1) * self.plan.window_ns <= self._known_ns

    def next_segment(self) -> Segment:
        """Simulate the next window, as `record` in engine/simulation.py does."""
        run, from_ns = self._run, self._number * self.plan.window_ns
        keyframe, until_ns = run.keyframe(), from_ns + self.plan.window_ns
        while self._actions and self._actions[0].at_ns < until_ns:
            run.advance(self._actions[0].at_ns)
            run.apply(self._actions.popleft())
        run.advance(until_ns)
        self._number += 1
        return Segment(self._number - 1, from_ns, until_ns, keyframe, run.tables())

    def _entries(self, reader: EntryReader) -> Iterator[Entry | None]:
        while True:
            yield reader.read(self._lines.popleft()) if self._lines else None
