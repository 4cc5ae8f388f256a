"""The rows or lines of each export. Raises Mistake (409) for a run that is not done, or whose system has no such data."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Protocol

from simulator.engine.system import system_named
from simulator.engine.words import N_
from simulator.exports.tables import compact_json
from simulator.judges.telling import chrome_trace, jepsen, shiviz
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.play import Playing
from simulator.scenarios.server_names import name_requests
from simulator.stage.data import JsonObject, RunData
from simulator.stage.run_names import read_named

Prepare = Callable[[], Playing]
"""Gives a new execution of the run, because its segments may hold only a sample."""
Operations = Callable[[], list[JsonObject]]


class Column(Protocol):
    """An array of NumPy or of the standard library."""

    def tolist(self) -> list[float]:
        """Its numbers."""


def requests(run: RunData, prepare: Prepare) -> Iterator[JsonObject]:
    """Every request to a load balancer."""
    _require(run, "traffic", N_("Individual requests can be exported after the run has finished."))
    blocks, named = prepare().columns("requests"), read_named(run.document)
    yield from _rows(name_requests(blocks, named) if named else blocks)


def messages(run: RunData, prepare: Prepare) -> Iterator[JsonObject]:
    """Every message of a protocol."""
    _require(run, "actors", N_("Individual messages can be exported after the run has finished."))
    yield from _rows(prepare().messages())


def flat_messages(rows: Iterable[JsonObject]) -> Iterator[JsonObject]:
    """The rows of `messages` for CSV, with each message's fields as JSON text."""
    return ({**row, "values": compact_json(row["values"])} for row in rows)


def history(run: RunData, operations: Operations) -> Iterator[JsonObject]:
    """The clients' history in Jepsen's format."""
    _require(run, "actors", N_("The history can be exported after the run has finished."))
    yield from jepsen.entries(operations())


def history_edn(run: RunData, operations: Operations) -> Iterator[str]:
    """The same as lines of EDN."""
    _require(run, "actors")
    return jepsen.edn_lines(operations())


def events(run: RunData, prepare: Prepare, form: str, most: int) -> Iterator[str]:
    """Every event, in the `form` "shiviz" or "chrome-trace". All are held in memory, so more than `most` are refused."""
    _require(run, "actors")
    count = (run.summary or {}).get("events")
    if isinstance(count, int) and count > most:
        sentence = N_("This run has {count:,} events, but this export is limited to {most:,}. Reduce duration_s.")
        raise Mistake("run", Phrase(sentence, count=count, most=most), status=413)
    return {"shiviz": shiviz.lines, "chrome-trace": chrome_trace.trace}[form](prepare().story())


def series(samples: Mapping[str, Column]) -> Iterator[JsonObject]:
    """The rows of one segment's samples, whatever the run's state. `at_ns` comes first, and NaN becomes None."""
    gauges = {name: [None if value != value else value for value in column.tolist()] for name, column in samples.items() if name != "t_ns"}
    return _rows([{"at_ns": [int(at_ns) for at_ns in samples["t_ns"].tolist()], **gauges}])


def _require(run: RunData, kernel: str, unfinished: str = N_("This export is available after the run has finished.")) -> None:
    if system_named(str(run.document["system"])).kernel != kernel:
        if kernel == "traffic":
            raise Mistake("run", N_("This run has no individual requests. Export its messages instead."), status=409)
        raise Mistake("run", N_("This run has no messages or history. Export its requests instead."), status=409)
    if run.state in ("queued", "running"):
        raise Mistake("run", unfinished, status=409)
    if run.state != "done":
        sentence = N_("This run stopped early, so it can only be exported as a time series, a run document or an HTML file.")
        raise Mistake("run", sentence, status=409)


def _rows(blocks: Iterable[Mapping[str, Sequence[object]]]) -> Iterator[JsonObject]:
    for columns in blocks:
        for values in zip(*columns.values(), strict=True):
            yield dict(zip(columns, values, strict=True))
