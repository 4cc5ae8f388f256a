"""What the server and its clients say. `began_ns` is when the server began an attempt at a round, and so the name of that attempt."""

from hashlib import sha256
from typing import Any, NamedTuple

from numpy.typing import NDArray


class _Wrapping(NamedTuple):
    bytes: int
    fingerprint: str


class Parcel(_Wrapping):
    """Many numbers, of which a trace holds only size and fingerprint. So the digest of a run still depends on every bit of them."""

    content: Any


def vector(values: NDArray[Any]) -> Parcel:
    """A Parcel of an array, which nobody may change from now on."""
    values.flags.writeable = False
    return _parcel(values, values.nbytes, values.astype(values.dtype.newbyteorder("<")).tobytes())


def numbers(content: Any, count: int) -> Parcel:
    """A Parcel of keys or shares: so many whole numbers of 8 bytes."""
    return _parcel(content, 8 * count, repr(content).encode())


def size(message: tuple[Any, ...]) -> int:
    """The bytes of all Parcels in a message."""
    return sum(part.bytes for part in message if isinstance(part, Parcel))


def number(client: str) -> int:
    """A client's number in secure aggregation, from 1."""
    return int(client.rpartition("-")[2]) + 1


def _parcel(content: Any, length: int, spelled: bytes) -> Parcel:
    made = Parcel(length, sha256(spelled).hexdigest()[:12])
    made.content = content
    return made


class Train(NamedTuple):
    """Train from these weights. With SCAFFOLD: the server's control variate, and the last attempt in which this client was counted."""

    round: int
    began_ns: int
    weights: Parcel
    control: Parcel | None
    counted_ns: int


class Update(NamedTuple):
    """The weights after training on so many examples. With SCAFFOLD: by how much the client's control variate changes."""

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
    """The public keys of all who take part."""

    round: int
    began_ns: int
    keys: Parcel


class Shares(NamedTuple):
    """Shares of a client's secrets, encrypted for each of the others."""

    round: int
    began_ns: int
    letters: Parcel


class SharesOfOthers(NamedTuple):
    """The shares that the others have encrypted for this client."""

    round: int
    began_ns: int
    letters: Parcel


class MaskedUpdate(NamedTuple):
    """A client's update times its weight, and that weight, under masks: it looks like noise."""

    round: int
    began_ns: int
    masked: Parcel


class Survivors(NamedTuple):
    """The clients whose masked updates have come."""

    round: int
    began_ns: int
    clients: Parcel


class Reveal(NamedTuple):
    """One share for each client: of its own mask if it has survived, else of the key of its pairwise masks."""

    round: int
    began_ns: int
    shares: Parcel


MESSAGES = (Train, Update, PublicKeys, KeyList, Shares, SharesOfOthers, MaskedUpdate, Survivors, Reveal)
