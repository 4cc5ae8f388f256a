"""Kills the nodes' processes once the command that started them has gone, even if it was killed itself.

This file runs as a script without site packages. It reads "+GROUP" and "-GROUP" lines until "end" or the end of its input.
On Linux it also finds processes that have left their group, by a random value in the environment that they inherited.
"""

import os
import signal
import sys
from contextlib import suppress

MAX_SWEEPS = 20


def main(marker: bytes) -> None:
    """Wait for the end of the input, then kill."""
    groups: set[int] = set()
    for line in sys.stdin.buffer:
        if line == b"end\n":
            break
        (groups.add if line.startswith(b"+") else groups.discard)(int(line[1:]))
    for group in groups:
        with suppress(OSError):
            os.killpg(group, signal.SIGKILL)
    for _ in range(MAX_SWEEPS):  # one may fork meanwhile
        if not _kill_marked(marker):
            break


def _kill_marked(marker: bytes) -> bool:
    found = False
    for name in filter(str.isdecimal, os.listdir("/proc") if os.path.isdir("/proc") else ()):
        with suppress(OSError), open(f"/proc/{name}/environ", "rb") as file:
            if marker in file.read().split(b"\0"):
                os.kill(int(name), signal.SIGKILL)
                found = True
    return found


if __name__ == "__main__":
    main(sys.argv[1].encode())
