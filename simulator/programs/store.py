"""The folder of results. As in Maelstrom, each test has `WORKLOAD/TIME/` in it, and `latest` links to the newest."""

import json
import os
from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from simulator.inputs.recorded_run import RecordedRun
from simulator.maelstrom.entries import RecordingError
from simulator.maelstrom.outputs import Log
from simulator.maelstrom.recording import FORMAT, ProgramRecording
from simulator.programs.command import ProgramError
from simulator.programs.jepsen_files.history import history_entries, text_line
from simulator.programs.jepsen_files.layout import flat
from simulator.programs.jepsen_files.results import CLOSING_LINES, results_edn
from simulator.programs.local_files import LOGS as LOGS
from simulator.programs.replay import Replayed
from simulator.reports.program import verdict_of

RUN, PAGE, RESULTS, HISTORY, LATEST = "run.json", "run.html", "results.json", "history.edn", "latest"
RESULTS_EDN, HISTORY_TEXT, JEPSEN_LOG, CURRENT = "results.edn", "history.txt", "jepsen.log", "current"


def new_folder(store: Path, workload: str) -> Path:
    """Create the folder for one test, with its folder of logs, and point `current` at it."""
    stamp = datetime.now().strftime("%Y%m%dT%H%M%S.%f")
    folder = store / workload / stamp
    try:
        (folder / LOGS).mkdir(parents=True)
    except OSError as error:
        raise ProgramError(f"{error.filename}: {error.strerror}. Choose another folder with --store, or pass --no-store.") from None
    _point(store / CURRENT, folder)
    return folder


def save(folder: Path, replayed: Replayed, results: Mapping[str, object]) -> None:
    """Write the run, its results and its history, and point `latest` at them."""
    (folder / RUN).write_text(json.dumps(replayed.recorded.exported(replayed.summary)) + "\n", encoding="utf-8")
    (folder / RESULTS).write_text(json.dumps(results, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
    entries, text = history_entries(replayed), results_edn(replayed)
    for name, lines in (
        (HISTORY, map(flat, entries)),
        (HISTORY_TEXT, map(text_line, entries)),
        (RESULTS_EDN, [text]),
        (JEPSEN_LOG, [text, "", "", " ".join(CLOSING_LINES[verdict_of(replayed.summary)])]),
    ):
        with (folder / name).open("w", encoding="utf-8", errors="backslashreplace") as file:
            file.writelines(f"{line}\n" for line in lines)
    for link in (folder.parents[1] / CURRENT, folder.parents[1] / LATEST, folder.parent / LATEST):
        _point(link, folder)


def write_recorded_logs(folder: Path, recording: ProgramRecording) -> None:
    """Write the nodes' logs of a test that ran without a folder. They have only the lines that were recorded."""
    logs: list[list[str]] = [[] for _node in recording.header.config.nodes]
    for entry in recording.entries():
        logs[entry.node] += [f"{output.text}\n" for output in entry.outputs if isinstance(output, Log)]
    for node, lines in zip(recording.header.config.nodes, logs, strict=True):
        (folder / LOGS / f"{node}.log").write_text("".join(lines), encoding="utf-8", errors="replace")


def load(path: Path) -> RecordedRun:
    """The test in a `run.json`, or in the folder that holds one."""
    file = path / RUN if path.is_dir() else path
    try:
        exported = json.loads(file.read_bytes())
    except OSError as error:
        raise ProgramError(f"{file}: {error.strerror}. Name the {RUN} of a test, or its folder.") from None
    except (ValueError, RecursionError):
        exported = None
    recordings = exported.get("recordings") if isinstance(exported, dict) else None
    found = next(iter(recordings.values()), None) if isinstance(recordings, dict) else None
    if not isinstance(found, dict) or found.get("format") != FORMAT:
        raise ProgramError(f"{file} is not the {RUN} of a test with distviz maelstrom.")
    try:
        return RecordedRun(ProgramRecording.from_document(found))
    except RecordingError as error:
        raise ProgramError(f"{file}: {error}") from None


def _point(link: Path, folder: Path) -> None:
    with suppress(OSError):  # something else has that name, or the file system has no links
        temporary = link.with_name(f".{link.name}-{os.getpid()}")
        if link.is_symlink() or not link.exists():
            temporary.symlink_to(folder.relative_to(link.parent))
            temporary.replace(link)
