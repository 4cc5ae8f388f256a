"""Packs the stored segments of a run into one block, in a job."""

from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run
from simulator.runs.runs.presentation import stored_payloads
from simulator.stage.bundle import Bundle, bundle_payloads


def bundle_of(run: Run, bytes_at_most: int) -> Bundle:
    """Pack `run`, sampling its requests or messages to fit `bytes_at_most` if possible. Raises Mistake above the hard limit."""
    return web_jobs.call(_bundle_of, run, bytes_at_most)


def _bundle_of(run: Run, bytes_at_most: int) -> Bundle:
    return bundle_payloads(lambda: stored_payloads(run), bytes_at_most)
