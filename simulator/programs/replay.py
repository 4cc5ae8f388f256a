"""Replays a recorded test. The replay is the run: its verdict, trace and history are what every view shows."""

from dataclasses import dataclass
from typing import cast

from simulator.engine.garbage import rare_collections
from simulator.maelstrom.system import KEY
from simulator.programs.recorded_run import RecordedRun
from simulator.python_api import stage_process
from simulator.python_api.errors import DistvizError
from simulator.python_api.notebook_systems import export_systems
from simulator.python_api.scenarios import Scenario
from simulator.python_api.stage import play_lane
from simulator.python_api.stage_request import JsonObject, Lane, Request
from simulator.scenarios import play
from simulator.standalone.inputs.simulation_inputs import Inputs


@dataclass(frozen=True)
class Replayed:
    """`history` has the operations as rows. `lane` is the trace for a stage, if it was wanted and is not too large."""

    recorded: RecordedRun
    summary: JsonObject
    history: list[JsonObject]
    lane: Lane | None

    @property
    def results(self) -> JsonObject:
        """See `Results.document` in maelstrom/results.py."""
        return cast(JsonObject, self.summary["output"])

    def html(self) -> str:
        """The run's HTML file. Raises DistvizError if the run is too large for one."""
        if self.lane is None:
            raise DistvizError("This run is too large for the stage. Lower --rate or --time-limit.")
        return stage_process.render(Request([self.lane], 0, None, export_systems(KEY)))


def replay(recorded: RecordedRun, with_trace: bool) -> Replayed:
    """Simulate and check the recorded test."""
    document, recordings = recorded.document, {recorded.recording.key: recorded.recording}
    with rare_collections():
        if with_trace:
            stage_process.start()  # it loads Django meanwhile
            try:
                lane = play_lane(Scenario(Inputs(document, programs=recordings)))
                return Replayed(recorded, lane.summary, lane.told or [], lane)
            except DistvizError:
                pass
        playing = play.prepare(document, inputs=recordings)
        return Replayed(recorded, play.finish(playing), playing.told, None)
