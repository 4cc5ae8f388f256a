"""Simulates the lanes of a stage in this process: from a scenario, a seed and a journal to segments, verdicts and the HTML file."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from simulator.engine.causality import Causality
from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.system import system_named
from simulator.engine.words import N_
from simulator.histories.verdicts import verdicts_of
from simulator.inputs.simulation_inputs import Inputs
from simulator.scenarios import play
from simulator.scenarios.kernels import compile_on_demand
from simulator.scenarios.mistake import Mistake, Phrase, kept
from simulator.stage import codec, explanation, html_file
from simulator.stage.bundle import bundle_payloads
from simulator.stage.data import ComparisonData, JsonObject, RunData, fixed_id, prepare
from simulator.stage.json_types import StageSummary
from simulator.stage.page_data import beat_times_ns, read_only_data
from simulator.stage.summary import has_history, stage_summary

MAX_TRACE_BYTES = 200_000_000
"""The limit for the traces before they are sampled. It bounds memory and time for a run that would not fit into a file anyway."""
ZLIB_LEVEL = 4
"""The server's level takes twice as long for a slightly smaller file."""
MAX_EXPLAINED_EVENTS = 50_000
"""Explanations need another simulation, so the file of a longer run has them only if it has a violation."""
MAX_PROGRAM_EVENTS = {False: 20_000, True: 60_000}
"""The same for a recorded program, by whether it has a violation. Every test writes this file, wanted or not."""


@dataclass(frozen=True, slots=True)
class Lane:
    """A finished run with its segments (codec.py).

    summary: the engine's, without the additions in `run.summary`. history: the clients' operations, or None if no checker applies.
    recordings: the logs or the program that it replays, by key.
    """

    run: RunData
    payloads: list[bytes]
    summary: JsonObject
    history: list[JsonObject] | None
    recordings: Mapping[str, object]

    @property
    def events(self) -> int:
        """The number of events in the run."""
        return (self.run.summary or {})["events"]

    def verdicts(self) -> JsonObject | None:
        """What the checkers say about the history, or None if none applies."""
        return None if self.history is None else verdicts_of(self.run, self.history.copy)

    def causality(self) -> Causality:
        """Simulate the run again, to explain its events. Raises Mistake if it is too long."""
        if self.events > explanation.STORY_EVENTS_AT_MOST:
            sentence = N_("Only runs of at most {most:,} events can be explained here.")
            raise Mistake("run", Phrase(sentence, most=explanation.STORY_EVENTS_AT_MOST), status=413)
        with compile_on_demand():
            return explanation.replayed_causality(self.run, prepare(self.run, self.recordings))

    def explanations(self, moments_ns: Iterable[int]) -> list[JsonObject]:
        """Those of the events that matter most. Empty if its events cannot be explained."""
        if system_named(self.run.document["system"]).kernel != "actors" or self.events > explanation.STORY_EVENTS_AT_MOST:
            return []
        return explanation.explanations(self.run, self.causality(), moments_ns)


@rare_collections()
def play_lane(inputs: Inputs, label: str = "", max_bytes: int = MAX_TRACE_BYTES) -> Lane:
    """Simulate `inputs` to the end. Raises Mistake if the trace is larger than `max_bytes`."""
    document, payloads, size = inputs.document, [], 0
    with compile_on_demand():
        playing = play.prepare(document, inputs.seed, inputs.journal, inputs.replayed)
        for segment in playing.segments():
            payloads.append(codec.pack(segment))
            size += len(payloads[-1])
            if size > max_bytes:
                raise Mistake("duration_s", N_("This run is too long for the stage. Reduce duration_s."), status=413)
        summary = playing.summary()
        run = RunData.of(document, inputs.seed, inputs.journal)
        run.summary = stage_summary(inputs, playing, summary) | _provenance(inputs)
    run.id, run.digest, run.lane_title = fixed_id(summary["digest"], 0), summary["digest"], label
    return Lane(run, payloads, summary, playing.told if has_history(document) else None, inputs.replayed)


def on_one_stage(lanes: Sequence[Lane]) -> tuple[list[RunData], ComparisonData | None]:
    """The runs of `lanes`, and their comparison if there are several."""
    runs = [lane.run for lane in lanes]
    if len(runs) == 1:
        return runs, None
    document = next((run.document for run in runs if run.document.get("beats")), runs[0].document)
    comparison = ComparisonData(fixed_id(*(run.digest for run in runs)), document["title"], document)
    numbered = [replace(run, id=fixed_id(run.digest, lane), lane=lane, comparison_id=comparison.id) for lane, run in enumerate(runs)]
    return numbered, comparison


def stage_file(lanes: Sequence[Lane], at_ns: int = 0) -> str:
    """The self-contained HTML file. It plays from the start, or opens paused at `at_ns`. Raises Mistake if a run is far too long."""
    runs, comparison = on_one_stage(lanes)
    blocks, analyses = pack_lanes(lanes)
    return html_file.assemble(lambda: read_only_data(runs, comparison), blocks, analyses, at_ns)


@rare_collections()
def pack_lanes(lanes: Sequence[Lane]) -> tuple[list[bytes], html_file.Analyses]:
    """The block of each lane's segments for an HTML file, and their explanations and verdicts."""
    blocks = [bundle_payloads(lane.payloads.copy, html_file.MAX_BLOCKS // len(lanes), ZLIB_LEVEL).block for lane in lanes]
    beats_ns = beat_times_ns(*on_one_stage(lanes))
    explanations = [lane.explanations(beats_ns) if _is_worth_explaining(lane) else [] for lane in lanes]
    return blocks, (explanations, [lane.verdicts() for lane in lanes])


def _is_worth_explaining(lane: Lane) -> bool:
    is_violated = bool(lane.summary.get("breaches"))
    if system_named(lane.run.document["system"]).replays_program:
        return lane.events <= MAX_PROGRAM_EVENTS[is_violated]
    return is_violated or lane.events <= MAX_EXPLAINED_EVENTS


def _provenance(inputs: Inputs) -> StageSummary:
    """How the replayed log was read, without the fields that quote its lines: the file may be shared."""
    for key in () if inputs.document.facts.replays_program else inputs.document.recordings():
        from simulator.importers import logs

        reading = logs.provenance(inputs.recordings[key], kept)
        return {"recording": {name: value for name, value in reading.items() if name not in logs.OF_LINES}}
    return {}
