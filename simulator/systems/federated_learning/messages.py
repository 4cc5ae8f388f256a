"""Messages between the server and its clients. `began_ns`, the start time of an attempt at a round, identifies that attempt."""

from hashlib import sha256
from typing import Any, NamedTuple

from numpy.typing import NDArray


class _Wrapping(NamedTuple):
    bytes: int
    fingerprint: str


class Parcel(_Wrapping):
    """Bulk data. The trace records only its size and fingerprint, so the run's digest still depends on every bit of it."""

    content: Any


def vector(values: NDArray[Any]) -> Parcel:
    """Wrap an array and make it read-only."""
    values.flags.writeable = False
    return _parcel(values, values.nbytes, values.astype(values.dtype.newbyteorder("<")).tobytes())


def numbers(content: Any, count: int) -> Parcel:
    """Wrap keys or shares, which count as `count` integers of 8 bytes."""
    return _parcel(content, 8 * count, repr(content).encode())


def size(message: tuple[Any, ...]) -> int:
    """The total size of a message's payloads, in bytes."""
    return sum(part.bytes for part in message if isinstance(part, Parcel))


def number(client: str) -> int:
    """A client's number in secure aggregation, from 1."""
    return int(client.rpartition("-")[2]) + 1


def _parcel(content: Any, length: int, spelled: bytes) -> Parcel:
    made = Parcel(length, sha256(spelled).hexdigest()[:12])
    made.content = content
    return made


class Train(NamedTuple):
    """The global weights to train from. With SCAFFOLD, also the server's control variate and the last attempt that included this
    client's update."""

    round: int
    began_ns: int
    weights: Parcel
    control: Parcel | None
    counted_ns: int


class Update(NamedTuple):
    """The locally trained weights and the number of examples. With SCAFFOLD, also the change in the client's control variate."""

    round: int
    began_ns: int
    weights: Parcel
    examples: int
    control: Parcel | None


class PublicKeys(NamedTuple):
    """A client's two public keys for this attempt."""

    round: int
    began_ns: int
    keys: Parcel


class KeyList(NamedTuple):
    """The public keys of all participants."""

    round: int
    began_ns: int
    keys: Parcel


class Shares(NamedTuple):
    """Shares of a client's secrets, encrypted for each of the other clients."""

    round: int
    began_ns: int
    letters: Parcel


class SharesOfOthers(NamedTuple):
    """The shares that the other clients have encrypted for this client."""

    round: int
    began_ns: int
    letters: Parcel


class MaskedUpdate(NamedTuple):
    """A client's weighted update and its aggregation weight, both masked so that they look like noise."""

    round: int
    began_ns: int
    masked: Parcel


class Survivors(NamedTuple):
    """The clients whose masked updates have arrived."""

    round: int
    began_ns: int
    clients: Parcel


class Reveal(NamedTuple):
    """One share per client: of its self-mask if it survived, or of its pairwise mask key if it dropped out."""

    round: int
    began_ns: int
    shares: Parcel


MESSAGES = (Train, Update, PublicKeys, KeyList, Shares, SharesOfOthers, MaskedUpdate, Survivors, Reveal)
