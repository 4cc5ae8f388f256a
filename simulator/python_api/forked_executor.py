"""The standard library's process pool with workers that are copies of this process. They start in milliseconds with everything loaded."""

import gc
import io
import os
import signal
import sys
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context

from simulator.custom_systems import folder
from simulator.engine.runtime import compiled


class ForkedExecutor(ProcessPoolExecutor):
    """It forks all workers at once, or raises OSError. Each calls `follow` with the id of this process."""

    def __init__(self, workers: int, follow: Callable[[int], None]) -> None:
        super().__init__(workers, get_context("fork"), _prepare_worker, (follow, os.getpid()))
        mask = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])  # workers inherit this: Ctrl-C is for the caller to handle
        try:
            self.submit(int)
        except OSError:
            self.kill()
            raise
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)
        # With the workers' ends of the pipes open here, a task or result that was half sent at `kill` would be awaited for ever.
        self._call_queue._reader.close()  # type: ignore[attr-defined]
        self._result_queue._writer.close()  # type: ignore[attr-defined]

    def kill(self) -> None:
        """End all workers at once. Python has a public way only from 3.14 on."""
        for process in list(self._processes.values()):
            process.kill()
        self.shutdown()


def _prepare_worker(follow: Callable[[int], None], parent: int) -> None:
    follow(parent)
    gc.freeze()  # collecting the inherited objects would copy their memory
    compiled.mute_notice()  # the caller's is enough
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(line_buffering=True)  # a custom system may print, and a worker ends by being killed
    if folder.current():
        from simulator.custom_systems import stalls

        stalls.watch(stalls.watched())  # a fork does not inherit timers
