"""Messages between the server and its clients. `began_ns`, the start time of an attempt at a round, identifies that attempt."""

from hashlib import sha256
from typing import Generic, NamedTuple, TypeVar

import numpy as np
from numpy.typing import NDArray

from simulator.systems.federated_learning.arithmetic import Floats
from simulator.systems.federated_learning.masking import Keys, Pair, Words

Content = TypeVar("Content")
Scalar = TypeVar("Scalar", bound=np.generic)


class _Traced(NamedTuple):
    bytes: int
    fingerprint: str


class Payload(_Traced, Generic[Content]):
    """Bulk data. The trace records only its size and fingerprint, so the run's digest still depends on every bit of it."""

    content: Content


def vector(values: NDArray[Scalar]) -> Payload[NDArray[Scalar]]:
    """Wrap an array and make it read-only."""
    values.flags.writeable = False
    return _payload(values, values.nbytes, values.astype(values.dtype.newbyteorder("<")).tobytes())


def numbers(content: Content, count: int) -> Payload[Content]:
    """Wrap keys or shares, which count as `count` integers of 8 bytes."""
    return _payload(content, 8 * count, repr(content).encode())


def size(message: tuple[object, ...]) -> int:
    """The total size of a message's payloads, in bytes."""
    return sum(part.bytes for part in message if isinstance(part, Payload))


def number(client: str) -> int:
    """A client's number in secure aggregation, from 1."""
    return int(client.rpartition("-")[2]) + 1


def _payload(content: Content, length: int, encoded: bytes) -> Payload[Content]:
    payload: Payload[Content] = Payload(length, sha256(encoded).hexdigest()[:12])
    payload.content = content
    return payload


class Train(NamedTuple):
    """The global model weights from which the client starts training. With SCAFFOLD, the message also carries the server's control
    variate and identifies the last round attempt in which this client's update was aggregated."""

    round: int
    began_ns: int
    weights: Payload[Floats]
    control: Payload[Floats] | None
    counted_ns: int


class Update(NamedTuple):
    """The locally trained weights and the number of examples. With SCAFFOLD, also the change in the client's control variate."""

    round: int
    began_ns: int
    weights: Payload[Floats]
    examples: int
    control: Payload[Floats] | None


class PublicKeys(NamedTuple):
    """A client's two public keys for secure aggregation in this attempt at the round."""

    round: int
    began_ns: int
    keys: Payload[Keys]


class KeyList(NamedTuple):
    """The public keys of all participants."""

    round: int
    began_ns: int
    keys: Payload[dict[int, Keys]]


class Shares(NamedTuple):
    """Shares of a client's secrets, encrypted for each of the other clients."""

    round: int
    began_ns: int
    letters: Payload[dict[int, Pair]]


class SharesOfOthers(NamedTuple):
    """The shares that the other clients have encrypted for this client."""

    round: int
    began_ns: int
    letters: Payload[dict[int, Pair]]


class MaskedUpdate(NamedTuple):
    """A client's weighted update and its aggregation weight, both masked so that they look like noise."""

    round: int
    began_ns: int
    masked: Payload[Words]


class Survivors(NamedTuple):
    """The clients whose masked updates have arrived."""

    round: int
    began_ns: int
    clients: Payload[tuple[int, ...]]


class Reveal(NamedTuple):
    """The secret shares needed for unmasking, one per client: a share of the self-mask if that client is still online, or a share of
    its pairwise mask key if it dropped out."""

    round: int
    began_ns: int
    shares: Payload[dict[int, int]]


MESSAGES = (Train, Update, PublicKeys, KeyList, Shares, SharesOfOthers, MaskedUpdate, Survivors, Reveal)
