"""Checks that queued messages were processed. A client gets its response once the queue has the message, whatever happens next."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.judges import service
from simulator.judges.objective import SloResult, unless
from simulator.judges.service import LoadVerdict, percent_ceil, percent_floor

SERVED = N_(
    "Load sustained: {share} % of {count} finished requests succeeded, {processed} of {messages} queued messages were "
    "processed, and all queues are stable."
)
DEAD = N_("Load not sustained: {failed} of {messages} messages in {queue} ({share} %) were dead-lettered or lost; the limit is {most} %.")
BACKLOG = N_("Load not sustained: {pending} of {messages} messages in {queue} have not been processed, and the backlog keeps growing.")
OVERDUE = N_(
    "Load not sustained: {missed} of {messages} messages in {queue} ({share} %) are overdue, dead-lettered or lost; the limit is {most} %."
)

Queues = Mapping[str, Sequence[int]]
"""The fields of Messages by queue name. Each queue is checked separately, or a busy queue would hide one that loses everything."""


class Messages(NamedTuple):
    """Message counts. failed: dead-lettered or lost. overdue: pending and hanging. growing: the number of runs whose backlog keeps
    growing.
    """

    processed: int
    failed: int
    pending: int
    overdue: int
    growing: int

    @property
    def accepted(self) -> int:
        """The total number of messages."""
        return self.processed + self.failed + self.pending


def total(runs: Iterable[Queues]) -> dict[str, list[int]]:
    """Sum the message counts of several runs."""
    sums: dict[str, list[int]] = {}
    for queues in runs:
        for name, counts in queues.items():
            sums[name] = [before + count for before, count in zip(sums.get(name, [0] * len(counts)), counts, strict=True)]
    return sums


def missed_share(queues: Queues) -> float:
    """The largest share of a queue's messages that failed or are overdue."""
    return max(((messages.failed + messages.overdue) / messages.accepted for messages in _used(queues).values()), default=0.0)


def with_messages(requests: LoadVerdict, queues: Queues, most: float, stable: bool) -> LoadVerdict:
    """Combine the verdict on the requests with the outcome of the messages. `most` is the fraction of messages that may fail."""
    used = _used(queues).values()
    if not used or requests.template in (service.NONE_SUCCEEDED, service.FAILED, service.FAILED_OR_HANGING):
        return requests
    if failure := _worst(queues, most, stable):
        return failure
    if not requests.served or requests.template in (service.NOTHING, service.TOO_SHORT, service.TOO_SHORT_IN_FLIGHT):
        return requests
    processed, accepted = sum(messages.processed for messages in used), sum(messages.accepted for messages in used)
    return LoadVerdict(
        True, SERVED, {"share": percent_floor(1.0), **requests.params, "processed": f"{processed:,}", "messages": f"{accepted:,}"}
    )


def slo_with_messages(requests: SloResult, queues: Queues, most: float) -> SloResult:
    """The SLO result, which is missed if messages exceed the allowed error rate."""
    return unless(requests, _worst(queues, most, True))


def _used(queues: Queues) -> dict[str, Messages]:
    return {name: messages for name, counts in queues.items() if (messages := Messages(*counts)).accepted}


def _worst(queues: Queues, most: float, stable: bool) -> LoadVerdict | None:
    failures = [failure for name, messages in _used(queues).items() for failure in _failures(name, messages, most, stable)]
    return max(failures, key=lambda failure: failure[0])[1] if failures else None


def _failures(name: str, messages: Messages, most: float, stable: bool) -> Iterator[tuple[float, LoadVerdict]]:
    """The failures of a queue, each with the fraction of its messages affected."""
    count, missed = messages.accepted, messages.failed + messages.overdue
    values = {"queue": name, "messages": f"{count:,}", "most": f"{100 * most:.6g}"}
    if messages.failed > most * count:
        share = messages.failed / count
        yield share, LoadVerdict(False, DEAD, values | {"failed": f"{messages.failed:,}", "share": percent_ceil(share)})
    if messages.growing and not stable:
        yield messages.pending / count, LoadVerdict(False, BACKLOG, values | {"pending": f"{messages.failed + messages.pending:,}"})
    elif missed > most * count and (messages.overdue > messages.failed or messages.failed <= most * count):
        yield missed / count, LoadVerdict(False, OVERDUE, values | {"missed": f"{missed:,}", "share": percent_ceil(missed / count)})
