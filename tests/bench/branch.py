"""CPU time of a branch in a warm worker: its segments, their storage in SQLite, its summary and the effect of its action.

Each branch crashes an instance after a tenth of the run. SimPy's documented pattern runs before and after it, and scales its time to the
reference machine. `python -m tests.bench.branch CHECKOUT` alternates with the code in another checkout, such as that of a release.
"""

import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import median
from subprocess import Popen

from tests.bench import _release

BRANCHES = 9
CASES = (("one-slow-server", "server-1", 0.3), ("architecture-shop-checkout", "orders-0", 0.8), ("raft-first-election", "server-1", 0.7))
"""The scenario, the instance that crashes, and the target in seconds."""


def main(*others: Path) -> None:
    with ExitStack() as stack:
        workers = [stack.enter_context(_worker(folder)) for folder in (*others, _release.CURRENT)]
        print(f"{'scaled CPU-seconds (range)':<28}" + "".join(f"{name:>22}" for name in (*(folder.name for folder in others), "now")))
        for key, node, target_s in CASES:
            rounds = [[_measure(worker, key, node, 0.1 + number / 10_000) for worker in workers] for number in range(BRANCHES + 1)]
            by_worker = list(zip(*rounds[1:], strict=True))  # the first round is the warm-up
            cells = "".join(f"{median(times):7.2f} ({min(times):.2f} to {max(times):.2f})" for times in by_worker)
            verdict = "met" if median(by_worker[-1]) <= target_s else "MISSED"
            print(f"{key:<28}{cells}  at most {target_s} s: {verdict}", flush=True)


@contextmanager
def _worker(folder: Path) -> Iterator[Popen[str]]:
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as data:
        variables = {"DJANGO_SETTINGS_MODULE": "distviz.settings", "DISTVIZ_VAR": data, "DISTVIZ_OPEN": "1"}
        with _release.start(folder, "-P", str(Path(__file__).with_name("_branch_worker.py")), extra=variables) as process:
            yield process


def _measure(worker: Popen[str], key: str, node: str, share: float) -> float:
    print(key, node, share, file=worker.stdin, flush=True)
    return float(worker.stdout.readline())


if __name__ == "__main__":
    main(*(Path(folder).resolve() for folder in sys.argv[1:]))
