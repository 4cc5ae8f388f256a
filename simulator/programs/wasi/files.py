"""A node's file system, in memory. As with the page cache under a killed process, every completed write survives a kill."""

from dataclasses import dataclass, field
from enum import IntEnum

from simulator.programs.wasi.abi import STDERR, STDOUT, CallError, Errno

MAX_MB = 256
INODE_BYTES = 1024
"""What an empty file or directory counts against MAX_MB."""
MAX_NAME = 255
HOME = "/node"


class Kind(IntEnum):
    """WASI's file types."""

    DEVICE = 2
    DIRECTORY = 3
    FILE = 4


@dataclass(eq=False)
class Inode:
    """`references` counts its name and its open descriptors. A device writes to `stream`, or nowhere."""

    number: int
    kind: Kind
    modified_ns: int
    references: int = 1
    stream: int | None = None
    data: bytearray = field(default_factory=bytearray)
    children: dict[bytes, "Inode"] = field(default_factory=dict)
    parent: "Inode | None" = None


class FileSystem:
    """Its methods raise CallError. `now_ns` is the time of changes. `was_full` stays set once a change has not fitted."""

    def __init__(self, now_ns: int) -> None:
        self.now_ns, self.used_bytes, self.was_full, self._last_number = now_ns, 0, False, 1
        self.root = Inode(1, Kind.DIRECTORY, now_ns)
        for path in (HOME, "/tmp", "/var", "/var/tmp", "/var/log", "/dev"):
            self.create(self.root, path.encode(), Kind.DIRECTORY)
        self.devices = [self.create(self.root, b"/dev/" + name, Kind.DEVICE) for name in (b"null", b"stdout", b"stderr")]
        for stream in (STDOUT, STDERR):
            self.devices[stream].stream = stream

    def find(self, start: Inode, path: bytes) -> Inode:
        """The inode at `path`. The parent of the root is the root."""
        inode = start
        for name in path.split(b"/"):
            if inode.kind != Kind.DIRECTORY:
                raise CallError(Errno.NOTDIR)
            if name == b"..":
                inode = inode.parent or inode
            elif name in inode.children:
                inode = inode.children[name]
            elif name not in (b"", b"."):
                raise CallError(Errno.NOENT)
        return inode

    def create(self, start: Inode, path: bytes, kind: Kind) -> Inode:
        """A new, empty inode at `path`."""
        parent, name = self._entry(start, path, Errno.EXIST)
        if name in parent.children:
            raise CallError(Errno.EXIST)
        self._reserve(INODE_BYTES)
        self._last_number += 1
        self._attach(parent, name, inode := Inode(self._last_number, kind, self.now_ns))
        return inode

    def remove(self, start: Inode, path: bytes, is_directory: bool) -> None:
        """Remove a file or an empty directory. An open file keeps its data until it is closed."""
        inode = self.find(start, path)
        if is_directory != (inode.kind == Kind.DIRECTORY):
            raise CallError(Errno.NOTDIR if is_directory else Errno.ISDIR)
        if inode.children:
            raise CallError(Errno.NOTEMPTY)
        self._detach(*self._entry(start, path))
        self.release(inode)

    def rename(self, start: Inode, path: bytes, new_start: Inode, new_path: bytes) -> None:
        """Move an inode, replacing what has the new name."""
        inode, old, (parent, name) = self.find(start, path), self._entry(start, path), self._entry(new_start, new_path)
        ancestor: Inode | None = parent
        while ancestor:
            if ancestor is inode:
                raise CallError(Errno.INVAL)
            ancestor = ancestor.parent
        if parent.children.get(name, inode) is not inode:
            self.remove(parent, name, inode.kind == Kind.DIRECTORY)
        self._detach(*old)
        self._attach(parent, name, inode)

    def write(self, inode: Inode, offset: int, data: bytes) -> None:
        """Write all of `data` or nothing. A gap is filled with zeros."""
        if data:
            self.resize(inode, max(len(inode.data), offset + len(data)))
            inode.data[offset : offset + len(data)] = data

    def resize(self, inode: Inode, size: int) -> None:
        """Truncate or extend a file."""
        if size < 0 or inode.kind != Kind.FILE:
            raise CallError(Errno.INVAL)
        self._reserve(size - len(inode.data))
        inode.data[size:] = bytes(max(0, size - len(inode.data)))
        inode.modified_ns = self.now_ns

    def release(self, inode: Inode) -> None:
        """Drop a reference."""
        inode.references -= 1
        if not inode.references:
            self.used_bytes -= INODE_BYTES + len(inode.data)

    def close(self) -> None:
        """Free the files without the garbage collector, which is off during a test."""
        inodes = [self.root]
        for inode in inodes:
            inodes += inode.children.values()
            inode.children.clear()

    def _entry(self, start: Inode, path: bytes, if_unnamed: Errno = Errno.INVAL) -> tuple[Inode, bytes]:
        folder, _slash, name = path.rstrip(b"/").rpartition(b"/")
        parent = self.find(start, folder + b"/")
        if name in (b"", b".", b".."):
            raise CallError(if_unnamed)
        if len(name) > MAX_NAME:
            raise CallError(Errno.NAMETOOLONG)
        if parent.parent is None and parent is not self.root:  # it was removed
            raise CallError(Errno.NOENT)
        return parent, name

    def _attach(self, parent: Inode, name: bytes, inode: Inode) -> None:
        parent.children[name], parent.modified_ns, inode.parent = inode, self.now_ns, parent

    def _detach(self, parent: Inode, name: bytes) -> None:
        parent.children.pop(name).parent, parent.modified_ns = None, self.now_ns

    def _reserve(self, size: int) -> None:
        if self.used_bytes + size > MAX_MB * 2**20:
            self.was_full = True
            raise CallError(Errno.NOSPC)
        self.used_bytes += size
