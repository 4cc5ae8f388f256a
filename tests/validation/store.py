"""The stored measurements: one line of JSON for each case, and the access logs that predictions start from."""

import json
import lzma
from pathlib import Path
from typing import NotRequired, TypedDict

from tests.validation.rig.proxy import Figures

FOLDER = Path(__file__).parent / "recorded"
ETCD, MOSQUITTO = "c-etcd", "c-mosquitto"


class Measurement(TypedDict):
    version: str
    cores: int
    fingerprint: NotRequired[str]
    port: NotRequired[int]  # the servers' addresses appear in the log, and consistent hashing depends on them
    runs: NotRequired[list[Figures]]
    repeated: NotRequired[int]  # runs that were discarded because the client was late
    failover_ms: NotRequired[list[int]]
    delivered: NotRequired[dict[str, int]]


def load(folder: Path = FOLDER) -> dict[str, Measurement]:
    file = folder / "measurements.json"
    return json.loads(file.read_text()) if file.exists() else {}


def save(name: str, measurement: Measurement, log: bytes | None, folder: Path = FOLDER) -> None:
    measurements = load(folder) | {name: measurement}
    lines = (f"{json.dumps(key)}:{json.dumps(value, separators=(',', ':'))}" for key, value in sorted(measurements.items()))
    if log is not None:
        (folder / f"{name}.log.xz").write_bytes(lzma.compress(log))
    draft = folder / "measurements.json.new"
    draft.write_text("{\n" + ",\n".join(lines) + "\n}\n")
    draft.replace(folder / "measurements.json")


def access_log(name: str, folder: Path = FOLDER) -> bytes:
    return lzma.decompress((folder / f"{name}.log.xz").read_bytes())
