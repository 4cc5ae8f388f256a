"""Kills the nodes' processes once the command that started them has gone, even if it was killed itself.

This file runs as a script without site packages. It reads lines until "end" or the end of its input: "+GROUP" and "-GROUP" for process
groups, and "|INODE" for a node's output pipes. On Linux it also finds processes that have left their group, by those pipes or by a random
value in the environment that they inherited. Last, it deletes the nodes' directories.
"""

import os
import shutil
import signal
import sys
from contextlib import suppress

MAX_SWEEPS = 20


def main(marker: bytes) -> None:
    """Wait for the end of the input, then kill."""
    groups: set[int] = set()
    pipes: set[str] = set()
    parent = str(os.getppid())
    for line in sys.stdin:
        if line == "end\n":
            break
        if line.startswith("|"):
            pipes.add(f"pipe:[{int(line[1:])}]")
        else:
            (groups.add if line.startswith("+") else groups.discard)(int(line[1:]))
    for group in groups:
        with suppress(OSError):
            os.killpg(group, signal.SIGKILL)
    for _ in range(MAX_SWEEPS if os.path.isdir("/proc") else 0):  # one may fork meanwhile
        found = [pid for pid in os.listdir("/proc") if pid.isdecimal() and pid != parent and _descends_from_node(pid, marker, pipes)]
        if not found:
            break
        for pid in found:
            with suppress(OSError):
                os.kill(int(pid), signal.SIGKILL)


def _descends_from_node(pid: str, marker: bytes, pipes: set[str]) -> bool:
    with suppress(OSError), open(f"/proc/{pid}/environ", "rb") as file:
        if marker in file.read().split(b"\0"):
            return True
    for descriptor in (1, 2):
        with suppress(OSError):
            if os.readlink(f"/proc/{pid}/fd/{descriptor}") in pipes:
                return True
    return False


if __name__ == "__main__":
    main(sys.argv[1].encode())
    shutil.rmtree(sys.argv[2], ignore_errors=True)
