"""Reads a Compose file or Kubernetes manifests from a single file or from an archive."""

import re
from collections.abc import Iterator
from dataclasses import replace
from io import BytesIO
from pathlib import PurePosixPath
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers import archives
from simulator.importers.compose import Composition, read_compose
from simulator.importers.detection import Kind, kind_of_member
from simulator.importers.diagram.common import name_list
from simulator.importers.kubernetes import read_manifests
from simulator.importers.kubernetes.manifests import LIMITS, text_of
from simulator.scenarios.mistake import Mistake, Phrase

_DEFAULT_NAME = re.compile(r"(?:docker-)?compose\.ya?ml", re.I)


def read_deployment(file: BinaryIO, kind: Kind, name: str) -> Composition:
    """The components and links in a file of this kind, called `name`. Raises Mistake for an invalid file."""
    if not archives.is_archive(file):
        return read_manifests([("", text_of(file))]) if kind == "kubernetes" else read_compose(file, name=name)
    files = dict(sorted(_members(file, kind)))
    if kind == "kubernetes":
        return read_manifests((path, text_of(BytesIO(content))) for path, content in files.items())
    main = PurePosixPath(min(files, key=lambda path: (path.count("/"), not _DEFAULT_NAME.fullmatch(PurePosixPath(path).name))))
    paths = [path for wanted in (main, main.with_suffix(f".override{main.suffix}")) for path in files if PurePosixPath(path) == wanted]
    composition = read_compose(joined([files[path] for path in paths]), name=main.name)
    remark = Phrase(N_("These Compose files were read: {names}."), names=name_list(paths))
    return replace(composition, remarks=(*composition.remarks, remark))


def joined(compose_files: list[bytes]) -> BinaryIO:
    """One Compose file in which each of these overrides the earlier ones."""
    return BytesIO("\n---\n".join(text_of(BytesIO(content)) for content in compose_files).encode())


def _members(file: BinaryIO, kind: Kind) -> Iterator[tuple[str, bytes]]:
    total = 0
    for path, content in archives.members(file, LIMITS.max_text_bytes + 1):
        if kind_of_member(content) == kind:
            total += len(content)
            if total > LIMITS.max_text_bytes:
                sentence = N_("The file's uncompressed text must not exceed {most:,} bytes.")
                raise Mistake("file", Phrase(sentence, most=LIMITS.max_text_bytes), status=413)
            yield path, content
