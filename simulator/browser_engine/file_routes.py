"""Saves a run as an interactive HTML file, with the code of a command. The worker has no network, so the page supplies the files."""

import json
import sys
import zlib
from base64 import b64decode
from dataclasses import replace
from pathlib import Path
from typing import cast

from simulator.browser_engine import interactive_file
from simulator.browser_engine.calls import Call, Download
from simulator.browser_engine.computation import LinkedRun
from simulator.engine.words import N_
from simulator.rendering import static_files
from simulator.reports.language import CATALOGUES
from simulator.stage.lanes import play_lane


def needed_files(call: Call) -> list[str]:
    """The names of the engine's files that `file` needs, from the body's "manifest"."""
    return interactive_file.needed_files(str(call.body["manifest"]), _checked_run(call).inputs.document)


def file(call: Call) -> Download:
    """The body has, in base64, the "engine" by file name and the "sources" of web/site/file_sources.py."""
    run = _checked_run(call)
    sources = json.loads(zlib.decompress(b64decode(str(call.body["sources"]))))
    if sys.platform == "emscripten":  # any other installation has them
        _install(static_files.FOLDER, {name: text.encode() for name, text in sources["static"].items()})
        _install(CATALOGUES, _decoded(sources["catalogues"]))
    lane = play_lane(run.inputs)
    if run.data.state == "done":  # its summary also has the effect of the last action
        lane = replace(lane, run=replace(lane.run, summary=run.data.summary))
    engine = _decoded(call.body["engine"]) | _decoded(sources["licences"])
    return Download("text/html", interactive_file.assemble_lane(lane, engine).encode())


def _checked_run(call: Call) -> LinkedRun:
    run = call.laboratory.run(call.key)
    if run.link.hides_bug():
        raise interactive_file.refusal(N_("An interactive file would reveal the challenge's planted bug."))
    if run.data.state == "budget":
        raise interactive_file.refusal(N_("An interactive file needs a run that was simulated to its end."))
    interactive_file.check(run.inputs)
    return run


def _decoded(files: object) -> dict[str, bytes]:
    return {name: b64decode(text) for name, text in cast(dict[str, str], files).items()}


def _install(folder: Path, files: dict[str, bytes]) -> None:
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
