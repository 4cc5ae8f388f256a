"""A recorded test as a scenario and as an exported run."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from simulator.engine import ENGINE_VERSION
from simulator.engine.clock import S
from simulator.inputs import documents
from simulator.maelstrom.config import Config
from simulator.maelstrom.recording import ProgramRecording
from simulator.maelstrom.system import KEY
from simulator.scenarios.document import FORMAT, ScenarioDocument, parse


@dataclass(frozen=True)
class RecordedRun:
    """tails: each node's last log lines. difference: of a second run. problem: the kind that ended it early."""

    recording: ProgramRecording
    tails: dict[str, str] = field(default_factory=dict)
    difference: str = ""
    problem: str = ""

    @property
    def document(self) -> ScenarioDocument:
        """The scenario that replays it."""
        header = self.recording.header
        config = header.config.model_copy(update={"recording": self.recording.key})
        return scenario_of(header.program, config, header.seed, header.duration_ns, header.actions)

    def with_header(self, **changes: object) -> "RecordedRun":
        """A copy with other fields in the recording's header."""
        return replace(self, recording=replace(self.recording, header=self.recording.header.model_copy(update=changes)))

    def exported(self, summary: dict[str, object]) -> dict[str, object]:
        """The run as one document, which `distviz simulate` and a server's import read. `summary` is that of its replay."""
        return {
            "format": documents.FORMAT,
            "engine_version": ENGINE_VERSION,
            "scenario": self.document.document(),
            "seed": self.recording.header.seed,
            "journal": [],
            "recordings": {self.recording.key: self.recording.document()},
            "state": "done",
            "digest": summary["digest"],
            "summary": summary,
        }


def scenario_of(
    program: str, config: Config, seed: int, duration_ns: int, actions: Sequence[Mapping[str, object]] = ()
) -> ScenarioDocument:
    """The scenario of a test. Raises Mistake for an action that does not fit it."""
    return parse(
        {
            "format": FORMAT,
            "system": KEY,
            "title": f"{program}: {config.workload}",
            "config": config.model_dump(mode="json"),
            "seed": seed,
            "duration_s": duration_ns / S,
            "actions": [*actions],
        }
    )
