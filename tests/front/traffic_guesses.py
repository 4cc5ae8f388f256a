"""The guessed traffic of a stress test, as its page gets it."""

from simulator.studies.stress.verdict.model import Input, MissingFact

RATE = Input("rate_per_s", "--rate", 30, 30, 30, False, "30 requests/s")
WORKERS = Input("workers", "--workers", 4, 2, 200, True, "4 workers")
GUESSES = {
    "inputs": (RATE, WORKERS),
    "missing_fact": MissingFact("workers", "--workers", ("slow",), "State it with --workers."),
    "caveat": "It is close. State it with --workers.",
}
