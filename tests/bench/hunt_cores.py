"""`distviz hunt` on one core and on all cores, as a whole process, with the same output."""

import time

from loky import cpu_count

from tests.bench._release import CURRENT, run

HUNTS = (("raft-first-election",), ("paxos-duel",), ("commit-deadlocks", "--seeds", "150", "--set", "faulty=decides_when_in_doubt"))
PLAIN_LOOP = "sum(number * number for number in range(40_000_000))"


def timed(*arguments: str) -> tuple[float, str]:
    began = time.perf_counter()
    output = run(CURRENT, *arguments)
    return time.perf_counter() - began, output


def ceiling(cores: int) -> float:
    """The speedup of independent processes that share nothing. Virtual cores often give less than their number."""
    together = (
        "import subprocess, sys\n"
        f"for process in [subprocess.Popen([sys.executable, '-c', {PLAIN_LOOP!r}]) for _ in range({cores})]: process.wait()"
    )
    return cores * timed("-c", PLAIN_LOOP)[0] / timed("-c", together)[0]


def main() -> None:
    cores = cpu_count()
    print(f"{cores} cores; independent Python loops run {ceiling(cores):.2f} times as fast on all of them (target for two: 1.8)")
    run(CURRENT, "-m", "distviz", "hunt", "paxos-duel", "--seeds", "50")  # writes the .pyc files
    for arguments in HUNTS:
        (one_s, alone), (all_s, together) = (timed("-m", "distviz", "hunt", *arguments, *jobs) for jobs in (("--jobs", "1"), ()))
        assert alone == together
        print(f"{' '.join(arguments):<70} one core {one_s:5.1f} s, all {all_s:5.1f} s: {one_s / all_s:.2f} times as fast", flush=True)
