"""Refuses traces that are given as a request log. Commands and pages recognise a file beforehand, but cannot look into a pipe."""

from io import BytesIO
from typing import BinaryIO, cast

from simulator.engine.words import N_
from simulator.importers import otlp_wire, trace_signs
from simulator.importers.compression import peek
from simulator.importers.decoding import CHUNK, Limits, decode_head, resume
from simulator.scenarios.mistake import Mistake

_TRACES = N_("The file contains traces, not a request log. Turn it into a scenario with: distviz import FILE -o scenario.json")


def refuse_traces(file: BinaryIO, limits: Limits) -> BinaryIO:
    """Raise Mistake (415) for traces. Otherwise return a stream to read in place of `file`."""
    start = file.read(CHUNK)
    head = peek(BytesIO(start), CHUNK)
    text = decode_head(head)
    if otlp_wire.sniff(head)[1] or trace_signs.has_json_spans(text[: trace_signs.JSON_HEAD]) or trace_signs.count_console_spans(text):
        raise Mistake("file", _TRACES, status=415)
    if error := trace_signs.exporter_error(text, may_be_log=True):
        raise error
    return cast(BinaryIO, resume(file, start, limits))
