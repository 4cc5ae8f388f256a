"""The detailed tables of a run. A run keeps only its summary, so each of these simulates it again."""

from collections.abc import Callable, Iterator, Sequence
from math import isnan

from simulator.engine.chronicle import Chronicle
from simulator.engine.system import System
from simulator.python_api.errors import DistvizError
from simulator.python_api.tables import Table
from simulator.rendering.told import told
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.play import Playing
from simulator.scenarios.server_names import name_requests

Reader = Callable[[Playing], Table]
OPERATION_COLUMNS = ("id", "client", "f", "key", "value", "result", "outcome", "invoked_ns", "completed_ns")
MAX_EXPLAINED_EVENTS = 1_000_000


def readers(document: ScenarioDocument) -> dict[str, Reader]:
    """The tables that a run of this scenario has, by name."""
    facts = document.facts
    if facts.kernel == "traffic":
        return {
            "series": _series,
            "requests": lambda playing: Table.from_blocks(name_requests(_add_latency(playing, "requests"), document)),
        }
    if facts.compiled:
        return {"series": _series, "requests": lambda playing: Table.from_blocks(_add_latency(playing, "calls"))}
    return {"series": _series, "messages": lambda playing: _messages(playing, facts), "operations": _operations}


def explanation(playing: Playing, facts: System, invariant: str) -> Table:
    """The events that led to the first violation of `invariant`, oldest first."""

    def check_length(story: Chronicle) -> bool:
        if len(story) > MAX_EXPLAINED_EVENTS:
            raise DistvizError(f"The violation is too late in the run: only the first {MAX_EXPLAINED_EVENTS:,} events can be explained.")
        return False

    from simulator.stage.program_causality import causality_of

    story = playing.story(check_length)
    breach = next(row for row in story.breaches if row["property"] == invariant)
    watched = next(prop.watch for prop in facts.actors.properties if prop.key == invariant)
    reasons = causality_of(story, facts, playing.summary() if facts.replays_program else None).why_broken(breach, watched)
    return Table.from_rows(
        {
            "at_s": reason.at_ns / 1e9,
            "node": reason.node,
            "event": " ".join(told({"template": template, "values": values}) for template, values in reason.said),
        }
        for reason in reasons
    )


def _series(playing: Playing) -> Table:
    def blocks() -> Iterator[dict[str, Sequence[object]]]:
        for segment in playing.segments():
            samples = {name: column.tolist() for name, column in segment.tables["samples"].items()}
            known = {name: [None if isnan(value) else value for value in column] for name, column in samples.items() if name != "t_ns"}
            yield {"at_ns": [int(at_ns) for at_ns in samples["t_ns"]], **known}

    return Table.from_blocks(blocks())


def _add_latency(playing: Playing, table: str) -> Iterator[dict[str, Sequence[object]]]:
    for block in playing.columns(table):
        times = zip(block["sent_ns"], block["done_ns"], strict=True)
        yield {**block, "latency_ms": [None if sent is None or done is None else (done - sent) / 1e6 for sent, done in times]}


def _messages(playing: Playing, facts: System) -> Table:
    if facts.replays_program:
        return Table.from_blocks(playing.messages())
    fields = {kind.__name__: getattr(kind, "_fields", ()) for kind in facts.actors.messages}

    def blocks() -> Iterator[dict[str, Sequence[object]]]:
        for block in playing.messages():
            bodies = zip(block["kind"], block["values"], strict=True)
            yield {
                **block,
                "values": [dict(zip(fields[kind], values, strict=True)) if fields[kind] else values or {} for kind, values in bodies],
            }

    return Table.from_blocks(blocks())


def _operations(playing: Playing) -> Table:
    return Table.from_rows(({name: row[name] for name in OPERATION_COLUMNS} for row in playing.operations()), OPERATION_COLUMNS)
