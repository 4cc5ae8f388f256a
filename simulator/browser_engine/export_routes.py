"""The export files of a run. The worker keeps no trace, so each computes the run again, and answers nothing meanwhile."""

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from io import BytesIO
from itertools import islice

from simulator.browser_engine.calls import Call, Download
from simulator.browser_engine.computation import LinkedRun
from simulator.challenges.hidden_bug import WOULD_REVEAL
from simulator.engine.words import N_
from simulator.exports import contents
from simulator.exports.run_document import document_text, parts_of
from simulator.exports.tables import MEDIA_TYPES, table
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.stage.data import JsonObject
from simulator.stage.explanation_limits import MAX_EVENTS_IN_BROWSER

MAX_BYTES = 50_000_000
"""A server streams a file, but here it is in memory several times over."""

JSON, TEXT = MEDIA_TYPES["json"], "text/plain; charset=utf-8"


def document(call: Call) -> Download:
    """The run for a server's import. It names a challenge's hidden bug, so the page has to say that the challenge is `solved`."""
    if call.laboratory.run(call.key).link.hides_bug() and "solved" not in call.query:
        raise Mistake("run", WOULD_REVEAL, status=409)
    run = call.laboratory.finished(call.key)
    recordings = {key: recording.document() for key, recording in run.inputs.programs.items()}
    return _download(JSON, document_text(parts_of(run.data, recordings, _series(run))))


def history_edn(call: Call) -> Download:
    """The clients' history for Jepsen."""
    run = call.laboratory.finished(call.key)
    return _download(TEXT, contents.history_edn(run.data, run.prepare().operations))


def _events(media_type: str, form: str, call: Call) -> Download:
    run = call.laboratory.finished(call.key)
    return _download(media_type, contents.events(run.data, run.prepare, form, MAX_EVENTS_IN_BROWSER))


def _table(suffix: str, rows: Callable[[LinkedRun], Iterable[JsonObject]], call: Call) -> Download:
    return _download(MEDIA_TYPES[suffix], table(rows(call.laboratory.finished(call.key)), suffix))


def _series(run: LinkedRun) -> Iterator[JsonObject]:
    for segment in islice(run.prepare().segments(), run.data.segment_count):
        yield from contents.series(segment.tables["samples"])


def _download(media_type: str, pieces: Iterable[str]) -> Download:
    file = BytesIO()
    for piece in pieces:
        file.write(piece.encode())
        if file.tell() > MAX_BYTES:
            sentence = N_("This file exceeds the browser's limit of {most} MB. Reduce the duration, or use an installed distviz.")
            raise Mistake("run", Phrase(sentence, most=MAX_BYTES // 1_000_000), status=413)
    return Download(media_type, file.getvalue())


requests_csv = partial(_table, "csv", lambda run: contents.requests(run.data, run.prepare))
requests_json = partial(_table, "json", lambda run: contents.requests(run.data, run.prepare))
messages_csv = partial(_table, "csv", lambda run: contents.flat_messages(contents.messages(run.data, run.prepare)))
messages_json = partial(_table, "json", lambda run: contents.messages(run.data, run.prepare))
series_csv = partial(_table, "csv", _series)
series_json = partial(_table, "json", _series)
history_json = partial(_table, "json", lambda run: contents.history(run.data, run.prepare().operations))
shiviz = partial(_events, TEXT, "shiviz")
chrome_trace = partial(_events, JSON, "chrome-trace")
