"""Detects a loop that takes no simulated time, such as clients without think time or retries without back-off that are refused at once."""

from simulator.engine.words import N_

REQUESTS_PER_CLIENT, REQUESTS_BESIDES = 20, 200_000
MAX_RETRIES = 3_000_000
"""More requests of closed-loop clients or more retries than this at one instant are taken for an endless loop."""

SENTENCE = N_("Simulated time stalled at {at_s:g} s: requests or retries are looping with zero delay. Set think_ms or backoff_ms above 0.")


class StandstillError(Exception):
    """Simulated time no longer advances."""

    def __init__(self, now_ns: int) -> None:
        self.at_s = now_ns / 1e9
        super().__init__(SENTENCE.format(at_s=self.at_s))


class StandstillDetector:
    """A compiled kernel's driver calls `check` whenever the kernel pauses to hand over its rows."""

    def __init__(self, closed_clients: int) -> None:
        self._requests_at_most = closed_clients and REQUESTS_BESIDES + REQUESTS_PER_CLIENT * closed_clients
        self._now_ns, self._requests, self._retries = -1, 0, 0

    def check(self, now_ns: int, requests: int, retries: int = 0) -> None:
        """Both counts are totals so far; `requests` is that of closed-loop clients."""
        if now_ns != self._now_ns:
            self._now_ns, self._requests, self._retries = now_ns, requests, retries
        elif 0 < self._requests_at_most < requests - self._requests or retries - self._retries > MAX_RETRIES:
            raise StandstillError(now_ns)
