"""A recording of a test: its setup, and everything that its programs wrote. Replaying it repeats the run without the programs.

The format is zlib-compressed JSON lines: a header, then one `[when, node, [output, ...]]` for each Entry.
"""

import zlib
from base64 import b64decode, b64encode
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from hashlib import sha256
from typing import Literal

from pydantic import BaseModel, ConfigDict, Field, JsonValue, ValidationError

from simulator.engine.clock import MAX_NS
from simulator.engine.words import N_
from simulator.maelstrom.config import Config
from simulator.maelstrom.entries import EntryReader, RecordingError
from simulator.maelstrom.messages import Message
from simulator.maelstrom.outputs import CoreWait, Entry, Lag, Output, Problem, Provenance
from simulator.maelstrom.problems import is_complete

FORMAT: Literal["distviz-program/1"] = "distviz-program/1"
MAGIC = f"{FORMAT}\n".encode()
MAX_BYTES = 300_000_000
"""Of the entries, uncompressed. A host stops a little earlier."""
MAX_LINE_BYTES = 40_000_000
CHUNK = 1 << 18
FIXED = N_(
    "This run replays a recording of a program, so its options, seed and faults cannot be changed. "
    "Run the program again with distviz maelstrom test."
)


class Header(BaseModel):
    """What the run depends on besides the programs' output, and what the host found out.

    program: only a name to show. start_ns: when the load began, or None if it did not. module: the SHA-256 of a WebAssembly program.
    """

    model_config = ConfigDict(extra="forbid", strict=True, allow_inf_nan=False, frozen=True)

    program: str = Field(max_length=100)
    config: Config
    seed: int = Field(ge=0)
    duration_ns: int = Field(gt=0, le=MAX_NS)
    actions: list[dict[str, JsonValue]]
    entries: int = Field(ge=0)
    start_ns: int | None = Field(default=None, ge=0, le=MAX_NS)
    lag: Lag | None = None
    repeatable: bool | None = None
    diagnosis: tuple[str, dict[str, str]] | None = None
    starved: CoreWait | None = None
    shared_directory: bool = False
    module: str | None = Field(default=None, pattern="^[0-9a-f]{64}$")
    hidden_files: tuple[str, ...] = ()
    changed_files: tuple[str, ...] = ()


@dataclass(frozen=True)
class ProgramRecording:
    """`packed` is the compressed entries."""

    header: Header
    packed: bytes

    @classmethod
    def from_bytes(cls, stored: bytes) -> "ProgramRecording":
        """The inverse of `to_bytes`. Only the header is validated; call `check` for data from elsewhere."""
        first, _newline, packed = stored.removeprefix(MAGIC).partition(b"\n")
        try:
            header = Header.model_validate_json(first)
        except ValidationError:
            raise RecordingError from None
        if not stored.startswith(MAGIC) or header.config.recording or (header.diagnosis and not is_complete(*header.diagnosis)):
            raise RecordingError
        return cls(header, packed)

    @classmethod
    def from_document(cls, document: Mapping[str, object]) -> "ProgramRecording":
        """The inverse of `document`, checked to the last entry. Raises RecordingError."""
        data = document.get("data")
        try:
            stored = b64decode(data if isinstance(data, str) else "", validate=True)
        except ValueError:
            raise RecordingError from None
        recording = cls.from_bytes(stored)
        recording.check()
        return recording

    @cached_property
    def digest(self) -> str:
        """A SHA-256 of the content."""
        return sha256(self.to_bytes()).hexdigest()

    @property
    def key(self) -> str:
        """What a scenario calls it."""
        return self.digest[:16]

    def to_bytes(self) -> bytes:
        """The recording for storage. It begins with MAGIC."""
        return MAGIC + self.header.model_dump_json(exclude_defaults=True).encode() + b"\n" + self.packed

    def document(self) -> dict[str, str]:
        """The recording as it appears in `recordings` of an exported run."""
        return {"format": FORMAT, "name": self.header.program, "data": b64encode(self.to_bytes()).decode()}

    def check(self) -> None:
        """Raise RecordingError unless every entry is valid."""
        if sum(1 for _entry in self.entries()) != self.header.entries:
            raise RecordingError

    def entries(self) -> Iterator[Entry]:
        """The entries in order."""
        return map(EntryReader(self.header.config).read, self._lines())

    def replay(self, config: Config, seed: int, duration_ns: int, actions: object) -> "Replay":
        """The programs for a run. Raises RecordingError unless it is the run that was recorded."""
        header = self.header
        if (config.model_copy(update={"recording": None}), seed, duration_ns, actions) != (
            header.config,
            header.seed,
            header.duration_ns,
            header.actions,
        ):
            raise RecordingError(FIXED)
        diagnosis = Problem(*header.diagnosis) if header.diagnosis else None
        provenance = Provenance(
            header.lag,
            header.repeatable,
            diagnosis,
            header.starved,
            header.shared_directory,
            header.module,
            header.hidden_files,
            header.changed_files,
        )
        return Replay(self.entries(), config.deterministic, provenance)

    def _lines(self) -> Iterator[bytes]:
        stream, rest, size = zlib.decompressobj(), bytearray(), 0
        for start in range(0, len(self.packed), CHUNK):
            pending = self.packed[start : start + CHUNK]
            while not stream.eof:
                try:
                    chunk = stream.decompress(pending, CHUNK)
                except zlib.error:
                    raise RecordingError from None
                size, pending = size + len(chunk), stream.unconsumed_tail
                rest += chunk
                if size > MAX_BYTES or len(rest) > MAX_LINE_BYTES:
                    raise RecordingError(N_("The program's recording is larger than a test may be."))
                if b"\n" in chunk:
                    *lines, last = bytes(rest).split(b"\n")
                    rest = bytearray(last)
                    yield from lines
                if not chunk:
                    break


class Replay:
    """Programs that repeat their recorded output. `entries` may yield None while a run is still being recorded."""

    def __init__(self, entries: Iterator[Entry | None], deterministic: bool, provenance: Provenance) -> None:
        self._entries, self._deterministic, self.provenance = entries, deterministic, provenance
        self._next: Entry | None = None
        self._inputs = 0

    def start(self, node: int) -> None:
        """See Programs."""

    def set_state(self, node: int, state: str) -> None:
        """See Programs."""

    def stop(self) -> None:
        """See Programs."""

    def deliver(self, node: int, message: Message, event: int, now_ns: int, clock_ns: int) -> Sequence[Output]:
        """See Programs."""
        self._inputs += 1
        entry = self._take(self._inputs) if self._deterministic else None
        return entry.outputs if entry else ()

    def next_entry(self, until_ns: int) -> Entry | None:
        """See Programs."""
        return None if self._deterministic else self._take(until_ns)

    def _take(self, until: int) -> Entry | None:
        entry = self._next = self._next or next(self._entries, None)
        if entry is None or entry.when > until:
            return None
        self._next = None
        return entry
