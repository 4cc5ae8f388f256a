"""Packs the stored segments of a run into one block, in a job."""

from collections.abc import Iterator

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run
from simulator.runs.runs.presentation import segment_payload
from simulator.stage.bundle import Bundle, bundle_payloads


def bundle_of(run: Run, bytes_at_most: int) -> Bundle:
    """Pack `run`, sampling its requests or messages to fit `bytes_at_most` if possible. Raises Mistake above the hard limit."""
    return web_jobs.call(_bundle_of, run, bytes_at_most)


def _bundle_of(run: Run, bytes_at_most: int) -> Bundle:
    return bundle_payloads(lambda: _stored(run), bytes_at_most)


def _stored(run: Run) -> Iterator[bytes]:
    for number in range(run.segment_count):
        payload = segment_payload(run, number)
        if payload is None:
            raise Mistake("", N_("This run was deleted while it was being read."), status=404)
        yield payload
