"""The job that answers one editor. It fetches its orders from the web server, also in the middle of a run."""

import json
import time
from collections.abc import Iterator
from contextlib import suppress
from typing import cast

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Budget
from simulator.runs.editors.orders import Ask, Order
from simulator.runs.jobs import child
from simulator.studies.edit.editor.scheduler import Message, Scheduler, describe_error
from simulator.studies.edit.editor.session import Allowance, Body

FETCH_S = 0.02
"""Stale work goes on for about this long. Each fetch is a round trip to the web server."""

WARM_UP_ID = -1
"""No page has it. The page's `open` cancels the warm-up."""


class Dismissed(BaseException):
    """The web server has ended the conversation. The process can serve another."""


class Conversation:
    """One page's scheduler, with its way to the web server."""

    def __init__(self, budget: Budget) -> None:
        allowance = Allowance(budget.upload_bytes, budget.experiment_replications, budget.experiment_requests)
        self._scheduler = Scheduler(self._listen, allowance)
        self._scheduler.ask(WARM_UP_ID, "warm", {})
        self._fetched_at = 0.0
        self._outbox: list[Message] = []

    def work(self) -> Iterator[str]:
        """The messages for the page, until all requests have finished."""
        self._fetch()
        while self._scheduler.is_busy or self._outbox:
            if self._scheduler.is_busy and (message := self._scheduler.step()) and message["id"] != WARM_UP_ID:
                self._outbox.append(message)
            while self._outbox:
                yield json.dumps(self._outbox.pop(0), separators=(",", ":"))
            self._listen()

    def _listen(self) -> None:
        if time.monotonic() - self._fetched_at >= FETCH_S:
            self._fetch()

    def _fetch(self) -> None:
        orders = cast(list[Order] | None, child.wait_for_input(self._scheduler.list_unfinished()))
        self._fetched_at = time.monotonic()
        if orders is None:
            raise Dismissed
        for order in orders:
            if isinstance(order, Ask):
                self._ask(order)
            else:
                self._scheduler.cancel(order.id)

    def _ask(self, order: Ask) -> None:
        try:
            self._scheduler.ask(order.id, order.kind, _parse_body(b"".join(order.parts)))
        except Mistake as error:
            self._outbox.append({"id": order.id, "error": describe_error(error)})


def converse(budget: Budget) -> Iterator[str | None]:
    """Yields the messages for the page, and None whenever there is nothing to do."""
    conversation = Conversation(budget)
    with suppress(Dismissed):
        while True:
            yield from conversation.work()
            yield None


def _parse_body(raw: bytes) -> Body:
    with suppress(ValueError, RecursionError):
        if isinstance(body := json.loads(raw), dict):
            return body
    raise Mistake("body", N_("The document must be a JSON object."))
