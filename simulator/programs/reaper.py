"""Kills the nodes' processes once the command that started them has gone, even if it was killed itself.

This file runs as a script without site packages. It reads lines until "end" or the end of its input: "+GROUP" and "-GROUP" for process
groups, and "|INODE" for a node's output pipes. On Linux it also finds processes that have left their group, by those pipes or by a random
value in the environment that they inherited. Last, it deletes the nodes' directories, unless the command was killed before it
could save their files.
"""

import os
import shutil
import signal
import sys
from contextlib import suppress
from pathlib import Path

MAX_SWEEPS = 20


def main(marker: bytes) -> bool:
    """Wait for the end of the input, then kill. Returns whether the command ended in an orderly way."""
    groups: set[int] = set()
    pipes: set[str] = set()
    parent = str(os.getppid())
    line = ""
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
    return line == "end\n"


def _clean_up(scratch: Path, created_ns: int, is_orderly: bool) -> None:
    """A copy keeps the time of its original, so a file that is newer than `scratch` was written by a node."""
    files = (path for path in scratch.rglob("*") if path.is_file() and not path.is_symlink() and path.suffix != ".pyc")
    if is_orderly or all(path.stat().st_mtime_ns < created_ns for path in files):
        shutil.rmtree(scratch, ignore_errors=True)
    else:
        print(f"The files that the nodes wrote are in {scratch}.", file=sys.stderr)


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
    _clean_up(Path(sys.argv[2]), int(sys.argv[3]), is_orderly=main(sys.argv[1].encode()))
