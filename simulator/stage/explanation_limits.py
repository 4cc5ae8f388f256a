"""How much of a run is replayed to explain an event, on a server and in a browser."""

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase

KEPT_EVENTS_AT_MOST = 200_000
"""A run with fewer events is replayed to its end and cached, because whoever asks once asks again. A longer one stops at the event."""

MAX_EVENTS_IN_BROWSER = 300_000
"""Bounds the memory of a replay. An installed distviz has more, and explains up to `explanation.STORY_EVENTS_AT_MOST` events."""


def refuse_late_event(most: int) -> Mistake:
    """The error for an event that comes after the first `most`."""
    sentence = N_("This event is too late in the run: only the first {most:,} events can be explained.")
    return Mistake("event", Phrase(sentence, most=most), status=413)
