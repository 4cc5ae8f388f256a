"""Jobs of the web server. While a request is served, `call` and `stream` run their function in a job process.

Anywhere else (in a command, in a worker's job, in a script) they call it directly.
"""

import pickle
from collections.abc import Callable, Generator, Hashable, Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from threading import Lock
from typing import TypeVar, cast

from django.conf import settings
from django.utils import translation

from simulator.custom_systems import folder
from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.jobs import child, limits
from simulator.runs.jobs.child import Job
from simulator.runs.jobs.pool import Busy, Claim, ProcessPool
from simulator.runs.jobs.process import Died, JobProcess, OutOfMemory, OutOfTime
from simulator.studies.single_flight import SingleFlight

T = TypeVar("T")
K = TypeVar("K", bound=Hashable)

WAIT_S = 600
"""How long a request waits for a job process."""


class ClientGone(Mistake):
    """The client has disconnected, so its job was killed. The response is never read."""

    def __init__(self) -> None:
        super().__init__("", N_("The request was cancelled."), status=400)


@dataclass(slots=True)
class Client:
    """The sender of the current request; `name` is an account or an address. Its jobs run in `pool`, or else in the shared one."""

    name: str
    gone: bool = False
    streams: ExitStack = field(default_factory=ExitStack)
    _processes: list[JobProcess] = field(default_factory=list)
    _lock: Lock = field(default_factory=Lock)
    pool: ProcessPool | None = None

    @contextmanager
    def using(self, process: JobProcess) -> Iterator[None]:
        """During the block, `process` is killed if this client leaves."""
        self._processes.append(process)
        try:
            yield
        finally:
            with self._lock:  # the process is about to serve another client
                self._processes.remove(process)

    def leave(self) -> None:
        """End this client's jobs; from any thread."""
        self.gone = True
        with self._lock:
            for process in self._processes:
                process.kill()

    def check(self) -> None:
        """Raise ClientGone if it has left."""
        if self.gone:
            raise ClientGone


places = ProcessPool()
_client: ContextVar[Client | None] = ContextVar("client", default=None)


@contextmanager
def serving(client: Client) -> Iterator[Client]:
    """Make `client` the current one. Its jobs end with the block."""
    token = _client.set(client)
    try:
        yield client
    finally:
        _client.reset(token)
        client.leave()
        client.streams.close()


def current() -> Client | None:
    """The client of the request that is being served, if any."""
    return _client.get()


def call(function: Callable[..., T], *arguments: object, time_factor: int = 1, small: bool = False) -> T:
    """`function(*arguments)`, in the active language. Everything is pickled. Mistake (413) if it reaches a limit.

    time_factor: how many times the usual time limit it gets. small: the work is too little for a job, so it is done here.
    """
    client = current()
    if client is None or small:
        return function(*arguments)
    [result] = _values(client, function, arguments, limits.configured(time_factor), streamed=False)
    return cast(T, result)


def shared(results: SingleFlight[K, T], key: K, function: Callable[..., T], *arguments: object, small: bool = False) -> T:
    """Single-flight `call`. If the client that started the job disconnects, another waiting client restarts it."""
    while True:
        try:
            return results.do(key, lambda: call(function, *arguments, small=small))
        except ClientGone:
            client = current()
            if client is not None and client.gone:
                raise


def stream(function: Callable[..., Iterator[T]], *arguments: object) -> Iterator[T]:
    """Stream the items of `function(*arguments)` from a job. The job blocks until the next item is consumed."""
    client = current()
    if client is None:
        return function(*arguments)
    items = _values(client, function, arguments, limits.configured(), streamed=True)
    client.streams.callback(_abandon, items)
    return cast(Iterator[T], items)


def _abandon(items: Generator[object, None, None]) -> None:
    """Release the process of an unfinished download. If a thread is still reading it, that thread releases it."""
    with suppress(ValueError):
        items.close()


def _values(
    client: Client, function: Callable[..., object], arguments: tuple[object, ...], allowed: limits.Limits, streamed: bool
) -> Generator[object, None, None]:
    job = Job(_with_custom_systems, (pickle.dumps((function, arguments)),), allowed, translation.get_language(), streamed)
    try:
        with (
            (client.pool or places).process(Claim(client.name, streamed), client.check, WAIT_S) as process,
            client.using(process),
            closing(process.messages(job, client.check)) as messages,
        ):
            yield from (value for kind, value in messages if kind == (child.ITEM if streamed else child.RESULT))
    except Busy:
        raise Mistake("", N_("The server is busy with other uploads and exports. Try again in a few minutes."), status=503) from None
    except (OutOfMemory, OutOfTime, Died) as stop:
        client.check()
        if isinstance(stop, Died):
            raise
        sentence = limits.out_of_memory() if isinstance(stop, OutOfMemory) else limits.out_of_time(allowed)
        raise Mistake("", sentence, status=413) from None


def _with_custom_systems(pickled_call: bytes) -> object:
    folder.refresh(settings.DISTVIZ_SYSTEMS)  # first: the arguments may have classes of a custom system
    function, arguments = pickle.loads(pickled_call)
    with _blaming():
        result = function(*arguments)
    return _blamed_items(result) if isinstance(result, Generator) else result


def _blamed_items(items: Iterator[T]) -> Iterator[T]:
    with _blaming():
        yield from items


@contextmanager
def _blaming() -> Iterator[None]:
    """Report an error in a custom system's code as such: its traceback does not reach the web server."""
    try:
        yield
    except (Mistake, MemoryError):
        raise
    except Exception as error:
        sentence = folder.custom_error_message(error)
        if sentence is None:
            raise
        raise Mistake("", sentence, status=409) from None
