"""Reads, edits and runs the scenario documents of imported traces."""

from simulator.scenarios.document import parse
from simulator.scenarios.play import prepare


def numbers(document, seconds=5):
    """The summary of a short run."""
    playing = prepare(parse(document | {"duration_s": seconds}), keep=False)
    playing.rush()
    return playing.summary()


def parts(document):
    return {part["name"]: part for part in document["config"]["parts"]}


def edited(document, name, **options):
    changed = [part | options if part["name"] == name else part for part in document["config"]["parts"]]
    return document | {"config": document["config"] | {"parts": changed}}


def rate(document):
    return parts(document)["clients"]["arrivals"]["rate_per_s"]
