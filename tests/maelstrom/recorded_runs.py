"""The committed runs of programs in recorded/, and forged variants of them.

lost_element        deterministic; a broadcast that does not retry after a partition
stale_transaction   deterministic; txn-list-append that reads from a stale cache
real_time           a correct broadcast with 100 ms latency, and so with stale reads
stale_read          real time; lin-kv without replication, which logs each request
"""

import json
import zlib
from collections.abc import Callable
from pathlib import Path

import distviz
from simulator.maelstrom.recording import ProgramRecording

FOLDER = Path(__file__).parent / "recorded"
VERDICTS = {"lost_element": "no", "stale_transaction": "no", "real_time": "yes", "stale_read": "no"}


def path_of(name: str) -> str:
    return str(FOLDER / f"{name}.json")


def exported(name: str) -> dict:
    return json.loads(Path(path_of(name)).read_bytes())


def digest_today(name: str) -> str:
    """The file has that of the engine that recorded it."""
    return distviz.simulate(path_of(name)).digest


def recording_in(document: dict) -> ProgramRecording:
    return ProgramRecording.from_document(*document["recordings"].values())


def with_recording(document: dict, recording: ProgramRecording) -> dict:
    """`document` with another recording under its right key."""
    scenario = document["scenario"] | {"config": document["scenario"]["config"] | {"recording": recording.key}}
    return document | {"scenario": scenario, "recordings": {recording.key: recording.document()}}


def forged(name: str, edit: Callable[[list], list] = list, **header) -> dict:
    """A run whose entries, each [when, node, outputs], are edited. Its summary and digest are the original's."""
    document = exported(name)
    recording = recording_in(document)
    entries = edit([*map(json.loads, zlib.decompress(recording.packed).splitlines())])
    packed = zlib.compress("".join(f"{json.dumps(entry)}\n" for entry in entries).encode())
    return with_recording(document, ProgramRecording(recording.header.model_copy(update={"entries": len(entries)} | header), packed))
