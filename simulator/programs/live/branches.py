"""Branches of a deterministic test: the program runs again with one more action, and its past is compared with the parent's."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import zip_longest

from simulator.engine.action import Action
from simulator.inputs.recorded_run import RecordedRun
from simulator.maelstrom.messages import Message
from simulator.maelstrom.outputs import Log, Output, Provenance, State
from simulator.maelstrom.recording import Replay
from simulator.maelstrom.simulation import MaelstromRun
from simulator.maelstrom.system import start_run
from simulator.programs.command import Command
from simulator.programs.runner import Trial

Step = tuple[int, int, int]
"""The time of an input, its node, and a hash of the messages and timers that it caused."""


@dataclass(frozen=True)
class Branch:
    """`journal` has the actions that were added in the page. `past` is the parent's, up to the last of them."""

    trial: Trial
    parent: int
    journal: tuple[Action, ...]
    past: list[Step]

    def first_difference_ns(self, recorded: RecordedRun) -> int | None:
        """When the finished branch first differs from its parent, if that is before its action."""
        _run, past = _replay_until(recorded, self.journal[-1].at_ns)
        pair = next((pair for pair in zip_longest(self.past, past) if pair[0] != pair[1]), None)
        return pair and min(step[0] for step in pair if step)


def plan_branch(command: Command, number: int, parent: RecordedRun, journal: Sequence[Action], action: Action) -> Branch:
    """The branch of test `number`, which was made by `journal`. Raises ActionRefused if the action cannot be applied at its time.

    As on any stage, the faults of the original test stay, and later ones that were added in the page do not.
    """
    run, past = _replay_until(parent, action.at_ns)
    actions = parent.document.deeds()
    for simultaneous in (other for other in actions if other.at_ns == action.at_ns):
        run.apply(simultaneous)
        run.advance(action.at_ns)
    run.apply(action)
    kept = [other for other in actions if other.at_ns <= action.at_ns or other not in journal]
    header = parent.recording.header
    earlier = [other for other in journal if other.at_ns <= action.at_ns]
    return Branch(Trial(command, header.config, header.seed, [*kept, action]), number, (*earlier, action), past)


class _Steps(Replay):
    """Notes each input. Log lines and reported state are left out, as in the check of repeatability."""

    def __init__(self, recorded: RecordedRun) -> None:
        super().__init__(recorded.recording.entries(), True, Provenance())
        self.steps: list[Step] = []

    def deliver(self, node: int, message: Message, event: int, now_ns: int, clock_ns: int) -> Sequence[Output]:
        outputs = super().deliver(node, message, event, now_ns, clock_ns)
        self.steps.append((now_ns, node, hash(repr([output for output in outputs if not isinstance(output, (Log, State))]))))
        return outputs


def _replay_until(recorded: RecordedRun, until_ns: int) -> tuple[MaelstromRun, list[Step]]:
    """The run at `until_ns`, before the actions of that time."""
    header, programs = recorded.recording.header, _Steps(recorded)
    run = start_run(header.config, header.seed, programs, check=False)
    for action in recorded.document.deeds():
        if action.at_ns < until_ns:
            run.advance(action.at_ns)
            run.apply(action)
    run.advance(until_ns)
    return run, [*programs.steps]
