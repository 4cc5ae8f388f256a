"""Compares two deterministic runs of the same test."""

from collections.abc import Sequence
from itertools import zip_longest
from typing import NamedTuple

from simulator.engine.clock import text_s
from simulator.inputs.recorded_run import RecordedRun
from simulator.maelstrom.outputs import Output, Problem, Send, Timer
from simulator.maelstrom.values import excerpt


class Run(NamedTuple):
    """A recorded test with the `checksums` and `times` of its LockStepHost. A real-time test has neither."""

    recorded: RecordedRun
    checksums: Sequence[int] = ()
    times: Sequence[int] = ()


ADVICE = (
    "Take time and random numbers only from the simulator, use one thread, and do not depend on the order of a hash map or set, "
    "or on files from an earlier run."
)


def first_difference(first: Run, second: Run) -> str:
    """A description of the first input to which the runs responded differently, or "" if there is none."""
    pairs = enumerate(zip_longest(first.checksums, second.checksums))
    index = next((index for index, (before, after) in pairs if before != after), None)
    if index is None:
        return ""
    times = max(first.times, second.times, key=len)
    (node, before), (other, after) = _response(first, index + 1), _response(second, index + 1)
    said = next(((old, new) for old, new in zip_longest(before, after, fillvalue="nothing more") if old != new), None)
    how = f"it wrote {said[0]} in the first run and {said[1]} in the second" if said else "a large message differed between the runs"
    return f"At {text_s(times[index])}, {node or other} received the same input, but {how}. {ADVICE}"


def _response(run: Run, number: int) -> tuple[str, list[str]]:
    recording = run.recorded.recording
    entry = next((entry for entry in recording.entries() if entry.when >= number), None)
    if entry is None or entry.when > number:
        return "", []
    return recording.header.config.nodes[entry.node], [text for output in entry.outputs if (text := _described(output))]


def _described(output: Output) -> str:
    if isinstance(output, Send):
        return f"{excerpt(output.body, 200)} to {output.dest}"
    if isinstance(output, Timer):
        return f"cancel_timer {output.timer}" if output.after_ns is None else f"set_timer {output.timer} for {output.after_ns / 1e6:g} ms"
    return "something that ended the test" if isinstance(output, Problem) else ""
