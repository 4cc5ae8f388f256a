"""WASI's calls on descriptors and paths. The method for a call has its name after an underscore, and its parameters."""

import struct
from collections.abc import Callable
from dataclasses import dataclass, field

from simulator.programs.wasi.abi import CallError, Errno
from simulator.programs.wasi.files import FileSystem, Inode, Kind
from simulator.programs.wasi.guest_memory import GuestMemory

ROOT = 3
MAX_OPEN, MAX_PATH, MAX_WRITE = 65_536, 4096, 1 << 24
CREATE, DIRECTORY, EXCLUSIVE, TRUNCATE = 1, 2, 4, 8
APPEND, NONBLOCK = 1, 4
READ, WRITE, ALL_RIGHTS = 1 << 1, 1 << 6, (1 << 30) - 1
SET_MODIFIED, SET_MODIFIED_NOW = 4, 8


@dataclass
class Descriptor:
    """`listing` is a directory as it was when reading began, so that removing entries meanwhile skips none."""

    inode: Inode
    rights: int
    flags: int
    offset: int = 0
    listing: list[bytes] = field(default_factory=list)


class FileCalls:
    """The open files of one instance. `emit` gets what is written to standard output or standard error."""

    def __init__(self, files: FileSystem, memory: GuestMemory, emit: Callable[[int, bytes], None]) -> None:
        self._files, self._memory, self._emit = files, memory, emit
        self._open: dict[int, Descriptor] = {}
        self._next_fd = 0
        for inode in (*files.devices, files.root):
            self._add(inode, ALL_RIGHTS, 0)

    def close(self) -> None:
        """Close all descriptors."""
        for fd in [*self._open]:
            self._fd_close(fd)

    def _add(self, inode: Inode, rights: int, flags: int) -> int:
        """Numbers are not reused, because hot_calls.wat takes the first three for the standard streams."""
        inode.references += 1
        self._open[self._next_fd] = Descriptor(inode, rights & ALL_RIGHTS, flags & 0xFFFF)
        self._next_fd += 1
        return self._next_fd - 1

    def _get(self, fd: int, right: int = 0) -> Descriptor:
        found = self._open.get(fd)
        if found and right and found.inode.kind == Kind.DIRECTORY:
            raise CallError(Errno.ISDIR)
        if not found or right & ~found.rights:
            raise CallError(Errno.BADF)
        return found

    def _path(self, fd: int, at: int, size: int) -> tuple[Inode, bytes]:
        if not 0 < size <= MAX_PATH:
            raise CallError(Errno.NAMETOOLONG if size else Errno.NOENT)
        return self._get(fd).inode, bytes(self._memory.span(at, size))

    def _stat(self, inode: Inode, result: int) -> None:
        self._memory.pack(result, "5Q3q", 1, inode.number, inode.kind, 1, len(inode.data), *[inode.modified_ns] * 3)

    def _touch(self, inode: Inode, modified_ns: int, flags: int) -> None:
        if flags & (SET_MODIFIED | SET_MODIFIED_NOW):
            inode.modified_ns = modified_ns if flags & SET_MODIFIED else self._files.now_ns

    def _fd_close(self, fd: int) -> None:
        self._files.release(self._get(fd).inode)
        del self._open[fd]

    def _fd_sync(self, fd: int, *_advice: int) -> None:
        self._get(fd)

    _fd_datasync = _fd_advise = _fd_sync

    def _fd_fdstat_get(self, fd: int, result: int) -> None:
        found = self._get(fd)
        self._memory.pack(result, "BxH4xQQ", found.inode.kind, found.flags, found.rights, ALL_RIGHTS)

    def _fd_fdstat_set_flags(self, fd: int, flags: int) -> None:
        self._get(fd).flags = flags & 0xFFFF

    def _fd_filestat_get(self, fd: int, result: int) -> None:
        self._stat(self._get(fd).inode, result)

    def _fd_filestat_set_size(self, fd: int, size: int) -> None:
        self._files.resize(self._get(fd).inode, size)

    def _fd_filestat_set_times(self, fd: int, _accessed_ns: int, modified_ns: int, flags: int) -> None:
        self._touch(self._get(fd).inode, modified_ns, flags)

    def _fd_prestat_get(self, fd: int, result: int) -> None:
        if fd != ROOT:
            raise CallError(Errno.BADF)
        self._memory.pack(result, "II", 0, len("/"))

    def _fd_prestat_dir_name(self, _fd: int, at: int, size: int) -> None:
        self._memory.write(at, b"/"[:size])

    def _fd_pread(self, fd: int, vectors: int, count: int, offset: int, result: int) -> int:
        data, end = self._get(fd, READ).inode.data, _position(offset)
        for buffer in self._memory.vectors(vectors, count):
            part = data[end : end + len(buffer)]
            buffer[: len(part)] = part
            end += len(part)
        self._memory.pack(result, "I", end - offset)
        return end

    def _fd_read(self, fd: int, vectors: int, count: int, result: int) -> None:
        found = self._get(fd)
        found.offset = self._fd_pread(fd, vectors, count, found.offset, result)

    def _fd_pwrite(self, fd: int, vectors: int, count: int, offset: int, result: int) -> int:
        inode, data = self._get(fd, WRITE).inode, b""
        for buffer in self._memory.vectors(vectors, count):
            data += buffer[: MAX_WRITE - len(data)]
        if inode.kind == Kind.FILE:
            self._files.write(inode, _position(offset), data)
        elif inode.stream:
            self._emit(inode.stream, data)
        self._memory.pack(result, "I", len(data))
        return offset + len(data)

    def _fd_write(self, fd: int, vectors: int, count: int, result: int) -> None:
        found = self._get(fd)
        found.offset = self._fd_pwrite(fd, vectors, count, len(found.inode.data) if found.flags & APPEND else found.offset, result)

    def _fd_seek(self, fd: int, offset: int, whence: int, result: int) -> None:
        found = self._get(fd)
        origins = (0, found.offset, len(found.inode.data))
        if found.inode.kind == Kind.DEVICE:
            raise CallError(Errno.SPIPE)
        if whence >= len(origins):
            raise CallError(Errno.INVAL)
        found.offset = _position(origins[whence] + offset)
        self._memory.pack(result, "Q", found.offset)

    def _fd_tell(self, fd: int, result: int) -> None:
        self._fd_seek(fd, 0, 1, result)

    def _fd_readdir(self, fd: int, at: int, size: int, cookie: int, result: int) -> None:
        found, data = self._get(fd), bytearray()
        if not cookie:
            entries = [(name, self._files.find(found.inode, name)) for name in (b".", b"..", *sorted(found.inode.children))]
            found.listing = [
                struct.pack("<QQII", following, inode.number, len(name), inode.kind) + name
                for following, (name, inode) in enumerate(entries, 1)
            ]
        for index in range(_position(cookie), len(found.listing)):
            if len(data) >= size:
                break
            data += found.listing[index]
        self._memory.write(at, bytes(data[:size]))
        self._memory.pack(result, "I", min(size, len(data)))

    def _path_open(self, fd: int, _lookup: int, at: int, size: int, how: int, rights: int, _passed: int, flags: int, result: int) -> None:
        if len(self._open) >= MAX_OPEN:
            raise CallError(Errno.MFILE)
        path = self._path(fd, at, size)
        if how & CREATE:
            try:
                self._files.create(*path, Kind.FILE)
            except CallError as error:
                if error.errno != Errno.EXIST or how & EXCLUSIVE:
                    raise
        inode = self._files.find(*path)
        if how & DIRECTORY and inode.kind != Kind.DIRECTORY:
            raise CallError(Errno.NOTDIR)
        if inode.kind == Kind.DIRECTORY and not how & DIRECTORY and (how or rights & WRITE):
            raise CallError(Errno.ISDIR)
        if how & TRUNCATE and inode.kind == Kind.FILE:
            self._files.resize(inode, 0)
        self._memory.pack(result, "I", self._add(inode, rights, flags))

    def _path_create_directory(self, fd: int, at: int, size: int) -> None:
        self._files.create(*self._path(fd, at, size), Kind.DIRECTORY)

    def _path_filestat_get(self, fd: int, _lookup: int, at: int, size: int, result: int) -> None:
        self._stat(self._files.find(*self._path(fd, at, size)), result)

    def _path_filestat_set_times(self, fd: int, _lookup: int, at: int, size: int, _accessed_ns: int, modified_ns: int, flags: int) -> None:
        self._touch(self._files.find(*self._path(fd, at, size)), modified_ns, flags)

    def _path_readlink(self, fd: int, at: int, size: int, *_buffer: int) -> None:
        self._files.find(*self._path(fd, at, size))
        raise CallError(Errno.INVAL)  # there are no links

    def _path_remove_directory(self, fd: int, at: int, size: int) -> None:
        self._files.remove(*self._path(fd, at, size), is_directory=True)

    def _path_unlink_file(self, fd: int, at: int, size: int) -> None:
        self._files.remove(*self._path(fd, at, size), is_directory=False)

    def _path_rename(self, fd: int, at: int, size: int, new_fd: int, new_at: int, new_size: int) -> None:
        self._files.rename(*self._path(fd, at, size), *self._path(new_fd, new_at, new_size))


def _position(offset: int) -> int:
    if not 0 <= offset < 2**63:
        raise CallError(Errno.INVAL)
    return offset
