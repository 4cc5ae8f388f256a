"""Large JSON bodies go to a temporary file unparsed, for a job to read."""

import shutil
from dataclasses import dataclass
from tempfile import NamedTemporaryFile
from typing import IO

from rest_framework.parsers import BaseParser


@dataclass(frozen=True, slots=True)
class Spooled:
    """A request's body. The file is deleted when the `with` block ends."""

    file: IO[bytes]

    def __enter__(self) -> str:
        return self.file.name

    def __exit__(self, *_error: object) -> None:
        self.file.close()


class SpooledJSON(BaseParser):
    """Makes `request.data` a Spooled."""

    media_type = "application/json"

    def parse(self, stream: IO[bytes], media_type: str | None = None, parser_context: object = None) -> Spooled:
        """Copy the body."""
        file = NamedTemporaryFile(prefix="distviz-", suffix=".json")  # noqa: SIM115
        shutil.copyfileobj(stream, file)
        file.flush()
        return Spooled(file)
