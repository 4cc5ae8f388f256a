"""Gives each node a working directory: a fresh copy of the user's, which survives the node's kills but not the run."""

import os
import shutil
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from simulator.programs.command import Command, ProgramError
from simulator.programs.local_files import Version, is_output_link, read_originals
from simulator.programs.node_copy import NodeCopy
from simulator.programs.process_groups import scratch_directory
from simulator.programs.relocation import relocate_command, relocate_search_paths
from simulator.programs.writable_paths import list_writable

VARIABLE = "DISTVIZ_NODE_DIR"
NODE_PACKAGES = "node_modules"
NOT_COPIED = (
    "The nodes' copies of the current directory could not be made in {folder}: {reason}. "
    "Pass --empty-dir if the nodes need none of your files, run from a smaller folder, or set TMPDIR."
)


class Launch(NamedTuple):
    """How to start a node's process. `environment` has only what changes. Without `writable`, it may write anywhere."""

    argv: tuple[str, ...]
    cwd: str | None
    environment: dict[str, str]
    writable: tuple[str, ...] | None = None


class NodeDirectories:
    """The directories of one run. Once they are removed, `changed` has the user's files whose copies a node changed."""

    def __init__(self, command: Command, nodes: Sequence[str]) -> None:
        """Copies at once, so that it takes none of a test's real time. Raises ProgramError."""
        self._command = command
        self._root: Path | None = None
        self._copies: dict[str, NodeCopy] = {}
        self.changed: set[str] = set()
        if command.files.copied:
            self._copy_for(nodes)

    def launch(self, node: str) -> Launch:
        """The command for the node's directory."""
        if node not in self._copies:
            self._copies[node] = NodeCopy(self._make_directory(node), {})
        directory, files = self._copies[node].directory, self._command.files
        if self._command.shares_directory:
            _detach_output_links()
            return Launch(self._command.argv, None, {VARIABLE: str(directory)})
        temporary = directory.with_name(f"{node}.tmp")
        temporary.mkdir(exist_ok=True)
        argv = relocate_command(self._command.argv, files, directory)
        variables = relocate_search_paths(argv, files) | dict.fromkeys((VARIABLE, "PWD"), str(directory))
        variables["TMPDIR"] = str(temporary)
        return Launch(argv, str(directory), variables, (str(directory), str(temporary), *list_writable(self._command)))

    def remove(self, kept: Path | None = None) -> None:
        """End the run. What the nodes wrote is saved in `kept`."""
        while self._copies:
            node, copy = self._copies.popitem()
            with suppress(FileNotFoundError):  # the node has deleted its directory
                self.changed |= copy.withdraw(kept and kept / node)
                if self._command.files.copied:
                    copy.directory.replace(tempfile.mkdtemp(dir=_spare_folder()))
        if self._root:
            shutil.rmtree(self._root, ignore_errors=True)
            self._root = None

    def _copy_for(self, nodes: Sequence[str]) -> None:
        originals = read_originals(self._command.files.copied)
        try:
            directories = [self._make_directory(node) for node in nodes]
            new_count = sum(not _take_spare(directory) for directory in directories)
            _check_space(originals, new_count)
            self._copies = {directory.name: NodeCopy(directory, originals) for directory in directories}
        except OSError as error:
            raise ProgramError(NOT_COPIED.format(folder=tempfile.gettempdir(), reason=error.strerror)) from None

    def _make_directory(self, node: str) -> Path:
        if self._root is None:
            self._root = Path(tempfile.mkdtemp(dir=scratch_directory())).resolve()
            if NODE_PACKAGES in self._command.files.too_large:  # Node.js also looks for installed packages above a script's folder
                (self._root / NODE_PACKAGES).symlink_to(os.path.abspath(NODE_PACKAGES))
        (self._root / node).mkdir()
        return self._root / node


def _spare_folder() -> Path:
    """Holds the copies of finished runs, without what their nodes wrote. Copying again for each seed would dominate a hunt."""
    folder = Path(scratch_directory(), "spare")
    folder.mkdir(exist_ok=True)
    return folder


def _take_spare(directory: Path) -> bool:
    """Replace the empty `directory` by a spare copy, if there is one."""
    for spare in _spare_folder().iterdir():
        with suppress(FileNotFoundError):  # another worker was faster
            spare.replace(directory)
            return True
    return False


def _check_space(originals: Mapping[str, Version], count: int) -> None:
    needed = count * sum(version.size for version in originals.values())
    if needed > shutil.disk_usage(scratch_directory()).free / 2:
        reason = f"they need {needed / 1e6:,.0f} MB, which is more than half of the free space"
        raise ProgramError(NOT_COPIED.format(folder=tempfile.gettempdir(), reason=reason))


def _detach_output_links() -> None:
    """Replace them by copies. Nodes in the user's directory would otherwise overwrite what an earlier test has saved."""
    for link in Path().glob("*"):
        if is_output_link(link.name):
            saved = link.resolve()
            link.unlink()
            if saved.is_dir():
                shutil.copytree(saved, link)
            elif saved.exists():
                shutil.copy2(saved, link)
