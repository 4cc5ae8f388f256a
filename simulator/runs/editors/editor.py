"""Lends an open editor a job process, and takes it back when the page has been idle for long or another page needs it."""

import logging
import math
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pkgutil import resolve_name
from threading import Condition, Thread
from typing import cast

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Budget
from simulator.runs.editors.orders import Ask, Order
from simulator.runs.jobs import child, limits
from simulator.runs.jobs.pool import Busy, Claim, ProcessPool
from simulator.runs.jobs.process import Died, JobProcess, OutOfMemory, OutOfTime

PROCESSES, PROCESSES_PER_CLIENT = 8, 4

IDLE_S = 600.0
"""An editor that has had no request for this long gives up its process."""

WAIT_S = 30.0
"""How long a request waits for a process while none can be taken."""

GRACE_S = 1.0
"""A process that has not noticed its dismissal by then is killed."""

log = logging.getLogger(__name__)

pool = ProcessPool(PROCESSES, per_client=PROCESSES_PER_CLIENT)
_holders: set["Editor"] = set()


class Abandoned(Exception):
    """The editor no longer needs a process."""


class Crash(Mistake):
    """The process was killed. Another one may succeed, unless the input was the cause."""


class Editor:
    """One conversation with a process, in a thread that makes all callbacks. Its base and its unfinished requests end with it.

    client: an account or an address. deliver: gets each message for the page. on_end: is called once, with the reason if it failed.
    """

    def __init__(
        self, client: str, budget: Budget, language: str, deliver: Callable[[str], None], on_end: Callable[[Mistake | None], None]
    ) -> None:
        self._client, self._budget, self._language = client, budget, language
        self._deliver, self._on_end = deliver, on_end
        self._changed = Condition()
        self._orders: list[Order] = []
        self._urgent_ids: set[int] = set()
        self._claim = Claim(client, download=False)
        self._asked_at = 0.0
        self._idle_since = self._dismissed_at = math.inf
        self._thread = Thread(target=self._run, name="editor", daemon=True)

    @property
    def queued_bytes(self) -> int:
        """Of the requests that the process has not fetched yet."""
        with self._changed:
            return sum(len(part) for order in self._orders if isinstance(order, Ask) for part in order.parts)

    def start(self) -> None:
        """Get a process, which warms up. Without an order, it takes only one that is free."""
        self._thread.start()

    def submit(self, order: Order) -> None:
        """Pass on an order, without waiting."""
        with self._changed:
            self._orders.append(order)
            self._idle_since, self._asked_at = math.inf, time.monotonic()
            if isinstance(order, Ask) and order.is_urgent:
                self._urgent_ids.add(order.id)
            self._claim.can_wait = not self._urgent_ids
            self._changed.notify()

    def dismiss(self) -> None:
        """End the conversation, without waiting."""
        with self._changed:
            self._dismissed_at = min(self._dismissed_at, time.monotonic())
            self._orders.clear()
            self._changed.notify()

    @property
    def _is_dismissed(self) -> bool:
        return self._dismissed_at < math.inf

    def _run(self) -> None:
        allowed, error = limits.configured(), None
        try:
            with pool.process(self._claim, self._make_room, WAIT_S) as process:
                _holders.add(self)
                self._converse(process, child.Job(_start_conversation, (self._budget,), allowed, self._language, streamed=True))
        except Abandoned:
            pass
        except Busy:
            error = Mistake("", N_("The server is busy with other configurations. Try again in a minute."), status=503)
        except (OutOfMemory, OutOfTime) as stop:
            error = Mistake("", limits.out_of_memory() if isinstance(stop, OutOfMemory) else limits.out_of_time(allowed), status=413)
        except Died as death:
            log.warning("an editor lost its process: %s", death)
            error = Crash("", N_("The server's process for this page crashed twice. Try again, or use a smaller input."), status=500)
        except Exception as failure:
            log.error("an editor's process failed with %s", type(failure).__name__)  # its text may quote the user's files
            error = Mistake("", N_("An internal error occurred. It has been logged."), status=500)
        _holders.discard(self)
        self._on_end(error)

    def _converse(self, process: JobProcess, job: child.Job) -> None:
        with closing(process.messages(job, self._watch)) as messages:
            for kind, value in messages:
                if kind == child.REQUEST:
                    process.reply(self._take_orders(cast(list[int], value)))
                elif kind == child.ITEM and value is None:
                    self._wait_for_order()
                elif kind == child.ITEM:
                    self._deliver(cast(str, value))

    def _take_orders(self, unfinished_ids: list[int]) -> list[Order] | None:
        with self._changed:
            orders, self._orders = self._orders, []
            self._urgent_ids &= {*unfinished_ids, *(order.id for order in orders)}
            return None if self._is_dismissed else orders

    def _wait_for_order(self) -> None:
        with self._changed:
            if not self._orders:
                self._idle_since = time.monotonic()
                self._urgent_ids.clear()
            if not self._changed.wait_for(lambda: self._orders or self._is_dismissed, IDLE_S):
                self.dismiss()

    def _watch(self) -> None:
        if time.monotonic() > self._dismissed_at + GRACE_S:
            raise Abandoned

    def _make_room(self) -> None:
        """Dismiss one of the editors that are in the way: the one that has been idle longest, or else the latest to begin a search.

        Only an urgent request displaces a search, so two searches never take a process from each other.
        """
        if self._is_dismissed or not self._orders:
            raise Abandoned
        holders = list(_holders)
        own = [editor for editor in holders if editor._client == self._client]
        rivals = own if len(own) >= PROCESSES_PER_CLIENT else holders
        spare = [editor for editor in rivals if editor._idle_since < math.inf or (self._urgent_ids and not editor._urgent_ids)]
        if spare and not any(editor._is_dismissed for editor in rivals):
            min(spare, key=lambda editor: (editor._idle_since, -editor._asked_at)).dismiss()


def _start_conversation(budget: Budget) -> Iterator[str | None]:
    """Runs in the job process, so that the web server does not import the simulation."""
    return cast(Iterator[str | None], resolve_name("simulator.runs.editors.conversation:converse")(budget))
