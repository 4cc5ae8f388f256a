"""Reads a setup: a folder with a proxy's files, their access log and setup.json. README.md explains the fields."""

import hashlib
import json
from pathlib import Path
from typing import Literal, NamedTuple

from pydantic import BaseModel, ConfigDict, Field, NonNegativeFloat, PositiveFloat, PositiveInt, ValidationError

from tests.validation.rig.programs import RigError

FOLDER = Path(__file__).resolve().parent
ROOT = FOLDER.parents[2]
SETTINGS, LOG = "setup.json", "access.log.gz"
PLACEHOLDERS = range(21000, 21030)
"""The ports in a setup's files. The proxy listens on the first."""
RIG_VERSION = 1
"""Raise it when a change to the cases, the client or the servers makes the recorded runs obsolete."""


class Endpoint(NamedTuple):
    method: Literal["GET", "POST", "PUT", "PATCH", "DELETE"]
    path: str
    mean_work_s: NonNegativeFloat
    weight: PositiveFloat


class Setup(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True)

    name: str
    summary: str
    held_out: bool = True
    proxy: Literal["nginx", "haproxy", "caddy", "traefik"]
    file: str
    static_file: str = "traefik.yml"
    upstream: str | None = None
    files_in: str | None = None
    replace: dict[str, str] = {}
    host: str = "shop.example"
    servers: list[int] = Field(min_length=1)
    workers: PositiveInt
    rate_per_s: float = Field(gt=0, le=100)
    mix: list[Endpoint] = Field(min_length=1)
    late_s: PositiveFloat = 2
    stream: tuple[Literal["sse", "websocket"], str]
    upload: str
    export: str
    exports_s: list[PositiveFloat] = [20, 30, 45]
    post: str
    broken: str
    not_found: list[str] = []
    health_paths: list[str] = []
    needs_host: bool = False
    checks_queue: bool = False

    @property
    def folder(self) -> Path:
        """Where the proxy's files and the log are."""
        return ROOT / self.files_in if self.files_in else FOLDER / "setups" / self.name

    def read_files(self) -> dict[str, str]:
        """The proxy's files by their relative paths."""
        files = sorted(file for file in self.folder.rglob("*") if file.is_file() and file.name not in (SETTINGS, LOG))
        return {file.relative_to(self.folder).as_posix(): file.read_bytes().decode() for file in files}

    def take_fingerprint(self) -> str:
        """Of everything that a real run depends on, apart from the patch and the proxy's version."""
        settings = self.model_dump(exclude={"summary", "held_out", "upstream"}, exclude_defaults=True)
        return hashlib.sha256(json.dumps([RIG_VERSION, settings, self.read_files()], sort_keys=True).encode()).hexdigest()[:16]


def list_names() -> list[str]:
    return sorted(file.parent.name for file in FOLDER.glob(f"setups/*/{SETTINGS}"))


def read_setup(name: str, parent: Path = FOLDER / "setups", files_in: str | None = None) -> Setup:
    """Raises RigError if its setup.json is invalid."""
    file = parent / name / SETTINGS
    try:
        setup = Setup(**{"name": name, "files_in": files_in} | json.loads(file.read_text(encoding="utf-8")))
    except (json.JSONDecodeError, ValidationError) as error:
        raise RigError(f"{file}: {error}") from None
    if not set(setup.servers) <= set(PLACEHOLDERS[1:]):
        raise RigError(f"{file}: servers must be ports from {PLACEHOLDERS[1]} to {PLACEHOLDERS[-1]}.")
    if not (setup.folder / setup.file).is_file():
        raise RigError(f"{file}: there is no file {setup.file}.")
    return setup


def read_setups() -> list[Setup]:
    return [read_setup(name) for name in list_names()]
