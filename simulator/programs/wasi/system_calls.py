"""Dispatches the WASI calls that reach Python, and implements those about the process."""

import os
from collections.abc import Callable, Mapping, Sequence

from simulator.programs.wasi.abi import CALLS, PARAMETERS, STDIN, CallError, Errno
from simulator.programs.wasi.file_calls import NONBLOCK, FileCalls
from simulator.programs.wasi.files import FileSystem
from simulator.programs.wasi.guest_memory import GuestMemory
from simulator.programs.wasi.mailbox import TICK_NS, Mailbox


class SystemCalls(FileCalls):
    """`status` is set when the program exits. Calls without a method, such as those for sockets and links, fail with ENOSYS."""

    def __init__(
        self, files: FileSystem, memory: GuestMemory, emit: Callable[[int, bytes], None], argv: Sequence[str], variables: Mapping[str, str]
    ) -> None:
        super().__init__(files, memory, emit)
        self._argv = [os.fsencode(f"{word}\0") for word in argv]
        self._environment = [f"{name}={value}\0".encode() for name, value in variables.items()]
        self._stdin = self._get(STDIN)
        self.status: int | None = None

    def serve(self, box: Mailbox) -> None:
        """Perform the call in `box`."""
        name = CALLS[box.call]
        self._files.now_ns = box.now_ns + box.wall_offset_ns
        try:
            getattr(self, f"_{name}", _unsupported)(*box.arguments[: len(PARAMETERS[name])])
            box.result = 0
        except CallError as error:
            box.result = error.errno
        box.nonblocking = self._stdin.flags & NONBLOCK

    def _args_sizes_get(self, count: int, size: int) -> None:
        self._sizes(self._argv, count, size)

    def _args_get(self, pointers: int, at: int) -> None:
        self._strings(self._argv, pointers, at)

    def _environ_sizes_get(self, count: int, size: int) -> None:
        self._sizes(self._environment, count, size)

    def _environ_get(self, pointers: int, at: int) -> None:
        self._strings(self._environment, pointers, at)

    def _clock_res_get(self, _clock: int, result: int) -> None:
        self._memory.pack(result, "Q", TICK_NS)

    def _proc_exit(self, status: int) -> None:
        self.status = status & 0xFF

    def _sizes(self, strings: list[bytes], count: int, size: int) -> None:
        self._memory.pack(count, "I", len(strings))
        self._memory.pack(size, "I", sum(map(len, strings)))

    def _strings(self, strings: list[bytes], pointers: int, at: int) -> None:
        for index, string in enumerate(strings):
            self._memory.write(at, string)
            self._memory.pack(pointers + 4 * index, "I", at)
            at += len(string)


def _unsupported(*_arguments: int) -> None:
    raise CallError(Errno.NOSYS)
