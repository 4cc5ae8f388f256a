"""Replays a recorded test. The replay is the run: its verdict, trace and history are what every view shows."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import cast

from simulator.engine.runtime.garbage import rare_collections
from simulator.inputs.recorded_run import RecordedRun
from simulator.inputs.simulation_inputs import Inputs
from simulator.maelstrom.result_types import OperationRow, Output
from simulator.python_api.errors import DistvizError, user_errors
from simulator.scenarios import play
from simulator.scenarios.mistake import Mistake
from simulator.stage.data import JsonObject
from simulator.stage.lanes import Lane, play_lane, stage_file


@dataclass(frozen=True)
class Replayed:
    """`history` has the operations as rows. `lane` is the trace for a stage, if it was wanted and is not too large."""

    recorded: RecordedRun
    summary: JsonObject
    history: list[OperationRow]
    lane: Lane | None

    @classmethod
    def of(cls, recorded: RecordedRun, summary: JsonObject, rows: Sequence[Mapping[str, object]], lane: Lane | None = None) -> "Replayed":
        """From what the engine returns for any system."""
        return cls(recorded, summary, cast(list[OperationRow], rows), lane)

    @property
    def results(self) -> Output:
        """The checks and figures of the test."""
        return cast(Output, self.summary["output"])

    def html(self) -> str:
        """The run's HTML file. Raises DistvizError if the run is too large for one."""
        if self.lane is None:
            raise DistvizError("This run is too large for the stage. Lower --rate or --time-limit.")
        with user_errors(), rare_collections():
            return stage_file([self.lane])


def replay(recorded: RecordedRun, with_trace: bool) -> Replayed:
    """Simulate and check the recorded test."""
    document, recordings = recorded.document, {recorded.recording.key: recorded.recording}
    with rare_collections():
        if with_trace:
            with suppress(Mistake):  # the trace is too large; any other error recurs below
                lane = play_lane(Inputs(document, programs=recordings))
                return Replayed.of(recorded, lane.summary, lane.history or [], lane)
        playing = play.prepare(document, inputs=recordings)
        return Replayed.of(recorded, play.finish(playing), playing.told)
