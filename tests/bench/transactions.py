"""Transaction isolation checker: histories of 10,000 and 20,000 transactions from several stores, checked against all levels at once."""

from collections.abc import Callable
from time import process_time
from tracemalloc import get_traced_memory, start, stop

from simulator.judges.transactions.judging import judge
from tests.judges.transactions import stores

STORES = {
    "correct": stores.Store,
    "snapshot isolation": stores.Snapshots,
    "read committed": stores.ReadCommitted,
    "lost updates": stores.NoFirstCommitter,
    "stale reads": stores.Stale,
    "any version": stores.Wild,
}


def timed(function: Callable[[], object]) -> tuple[object, float]:
    """Call `function`; return its result and the CPU-seconds it took."""
    begin = process_time()
    found = function()
    return found, process_time() - begin


def main() -> None:
    """Print a line for each history."""
    print(f"{'store':18} {'kind':10} {'transactions':>12} {'all levels':>11} {'MB':>5}  weakest violated level")
    for count in (10_000, 20_000):
        for name, store in STORES.items():
            for lists in (True, False):
                history = stores.history(1, store, lists, transactions=count, processes=20, keys=10, lost=0.02, most=100)
                found, seconds = timed(lambda history=history: judge(history))
                start()
                judge(history)
                peak = get_traced_memory()[1]
                stop()
                violated = next((verdict.model for verdict in reversed(found.verdicts) if verdict.verdict != "yes"), "none")
                kind = "lists" if lists else "registers"
                print(f"{name:18} {kind:10} {count:12,} {seconds:9.2f} s {peak / 1e6:5.0f}  {violated}", flush=True)


if __name__ == "__main__":
    main()
