"""Opens the files, folder or standard input that `import` is given as one upload."""

import os
import re
import sys
import tarfile
from codecs import BOM_UTF8
from collections.abc import Iterator
from contextlib import contextmanager
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryFile
from typing import BinaryIO

from simulator.importers import archives
from simulator.importers.detection import kind_of_file
from simulator.importers.diagram.common import ImportedScenario
from simulator.inputs.architectures import read_architecture, with_remarks
from simulator.inputs.errors import InputError
from simulator.inputs.wrong_files import NOUNS, explain_failure, reject_other_kind
from simulator.scenarios.mistake import Mistake

_HEAD_BYTES = 4096
_JSON_START = re.compile(rb"(?:\xef\xbb\xbf)?[\s\[]*(?:[{\]]|\Z)")


def imported(
    names: list[str], cores: str | None, sampling_rate: str | None, rate: float | None, threads: str | None = None, pools: str | None = None
) -> ImportedScenario:
    """The scenario for the named files. Raises InputError, Mistake or OSError."""
    if len(names) == 1:
        reject_other_kind(names[0], "architecture")
    with _opened(names) as file, _explain_plain_text(file, names[0]), explain_failure(names[0], "architecture"):
        filename = "standard input" if names[0] == "-" else Path(os.path.abspath(names[0])).name
        if len(names) > 1:
            filename = Path(os.path.commonpath([os.path.abspath(name) for name in names])).name
        kind = kind_of_file(file, filename)
        if kind is None and Path(names[0]).is_dir():
            raise InputError(f"{names[0]} contains no traces, Compose file or Kubernetes manifests.")
        if kind and kind != "traces" and sampling_rate is not None:
            raise InputError(f"--sampling-rate applies only to traces, and this is {NOUNS[kind]}. Set the load with --rate.")
        if kind and kind != "traces" and (threads or pools):
            flag = "--threads" if threads else "--pools"
            raise InputError(f"{flag} applies only to traces, and this is {NOUNS[kind]}. Set the limit in the imported scenario.")
        if kind == "traces" and rate is not None:
            raise InputError(
                "--rate does not apply to traces, which have their own rate. If they are sampled, add --sampling-rate. To change the "
                f"rate of the first clients, give `ask` or `simulate` --set parts.0.arrivals.rate_per_s={rate:.10g}"
            )
        _kind, document, remarks = read_architecture(file, filename, cores, sampling_rate, rate, threads, pools)
    return with_remarks(document, remarks)


@contextmanager
def _explain_plain_text(file: BinaryIO, name: str) -> Iterator[None]:
    """An unrecognised file is read as traces, but an error about its JSON does not help if it is a server's log."""
    try:
        yield
    except Mistake as error:
        file.seek(0)
        if not file.read(_HEAD_BYTES).removeprefix(BOM_UTF8).strip() and not file.read(1):
            raise InputError("The file is empty.") from None
        if error.field != "file" or error.status == 415 or not _is_plain_text(file, name):
            raise
        raise InputError(
            f"{name} has no spans, and is not a scenario, a Compose file or a Kubernetes manifest. "
            'To record traces, see "Record a file" in docs/guides/import-traces.md.'
        ) from None


def _is_plain_text(file: BinaryIO, name: str) -> bool:
    file.seek(0)
    head = file.read(_HEAD_BYTES)
    file.seek(0)
    if b"\0" in head or _JSON_START.match(head) or archives.is_archive(file):
        return False
    return kind_of_file(file, os.path.basename(name)) is None


def _opened(names: list[str]) -> BinaryIO:
    if names == ["-"]:
        return BytesIO(sys.stdin.buffer.read())
    paths = [Path(name) for name in names]
    if len(paths) == 1 and not paths[0].is_dir():
        return paths[0].open("rb") if paths[0].is_file() else BytesIO(paths[0].read_bytes())  # a pipe cannot seek
    kinds = {path: _kind(path, "") for path in paths if not path.is_dir()}
    has_manifests = "kubernetes" in kinds.values()  # then an empty or malformed YAML file is one of them
    kinds = {
        path: kind or ("kubernetes" if has_manifests and path.suffix in (".yaml", ".yml") else _kind(path, path.name))
        for path, kind in kinds.items()
    }
    if len(set(kinds.values())) > 1 or None in kinds.values():
        listed = "; ".join(
            f"{path} is {NOUNS[kind] if kind else 'not recognised'}" for kind, path in {kind: path for path, kind in kinds.items()}.items()
        )
        raise InputError(f"The files must all be traces, all Compose files or all Kubernetes manifests: {listed}.")
    if "compose" in kinds.values():
        from simulator.importers.deployments import joined  # traces do not need its readers

        return joined([path.read_bytes() for path in paths])
    return _packed(paths)


def _kind(path: Path, filename: str) -> str | None:
    with path.open("rb") as file:
        if archives.is_archive(file):
            raise InputError(f"{path} is an archive. Import it on its own, or unpack it.")
        return kind_of_file(file, filename)


def _packed(paths: list[Path]) -> BinaryIO:
    """A tar archive of the files, and of the YAML, JSON and trace files in the folders."""
    packed = TemporaryFile()  # noqa: SIM115  the caller closes it
    with tarfile.open(fileobj=packed, mode="w", dereference=True) as archive:
        for name, path in _documents(paths):
            archive.add(path, name)
    packed.seek(0)
    return packed


def _documents(paths: list[Path]) -> Iterator[tuple[str, Path]]:
    """Each file with its name in the archive. Archives are read in name order, so several arguments are numbered."""
    for number, path in enumerate(paths, 1):
        prefix = f"{number:0{len(str(len(paths)))}}/" if len(paths) > 1 else ""
        if not path.is_dir():
            yield prefix + (path.name if archives.is_document(path.name) else f"{path.name.lstrip('.')}.json"), path
        for folder, inner, files in os.walk(path):
            inner[:] = sorted(name for name in inner if archives.is_document(f"{name}/any.yaml"))
            found = (Path(folder, name) for name in sorted(files) if archives.is_document(name) or archives.may_hold_traces(name))
            yield from ((prefix + file.relative_to(path).as_posix(), file) for file in found if _is_input(file))


def _is_input(path: Path) -> bool:
    """A folder's logs and binary files may be large, so they are packed only if they hold traces."""
    if not path.is_file():
        return False
    if archives.is_document(path.name):
        return True
    try:
        with path.open("rb") as file:
            return not archives.is_archive(file) and kind_of_file(file, "") == "traces"
    except PermissionError:  # a container's log, in a project that is imported for its Compose file
        return False
