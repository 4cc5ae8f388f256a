"""What a site's engine lacks for writing an HTML file (browser_engine/file_routes.py). Only a reader who saves one downloads it."""

import json
import zlib
from base64 import b64encode
from collections.abc import Iterator

from simulator.browser_engine.runtime.licences import licence_files
from simulator.rendering import static_files
from simulator.reports.language import CATALOGUES, ENGLISH, get_language
from simulator.web.site.page import DataFile


def files() -> Iterator[DataFile]:
    """The languages share the file."""
    if get_language() != ENGLISH:
        return
    static = [path for path in sorted(static_files.FOLDER.rglob("*")) if path.suffix in (".js", ".css", ".svg")]
    catalogues = sorted(CATALOGUES.glob("*/*/djangojs.mo"))
    sources = {
        "static": {path.relative_to(static_files.FOLDER).as_posix(): path.read_text(encoding="utf-8") for path in static},
        "catalogues": {path.relative_to(CATALOGUES).as_posix(): b64encode(path.read_bytes()).decode() for path in catalogues},
        "licences": {name: b64encode(text).decode() for name, text in licence_files().items()},
    }
    yield DataFile("../static/file-sources.bin", zlib.compress(json.dumps(sources).encode()))
