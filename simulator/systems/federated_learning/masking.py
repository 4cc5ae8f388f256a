"""Secure aggregation: the server learns the sum of the clients' vectors but no single vector, even if some clients drop out.

K. Bonawitz et al., Practical secure aggregation for privacy-preserving machine learning, CCS 2017, figure 4, for an honest-but-curious
server. Each pair of clients agrees on a mask that one adds and the other subtracts, and each client adds a self-mask. Both secrets of a
client are secret-shared among all. For a client whose vector arrived, the others reveal the self-mask seed; for a dropout, the pairwise
key; never both. Clients are identified by number, from 1.

Keys have 61 bits, which keeps runs fast and is not secure.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from hashlib import shake_128
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.systems.federated_learning.arithmetic import Floats

PRIME = (1 << 61) - 1
GENERATOR = 37
_UNIT = float(1 << 30)
"""Vectors are added modulo 2^64, in fixed point."""
_LARGEST = float(1 << 55)
"""The sum of 128 values of this size does not overflow."""

Words = NDArray[np.uint64]
Pair = tuple[int, int]


class Secrets(NamedTuple):
    """A client's secrets for one round: the private keys for encrypting shares and for pairwise masks, and the self-mask seed."""

    encryption: int
    pairwise: int
    self_mask: int


class Keys(NamedTuple):
    """A client's public keys; `letters` is the one for encrypting shares. The names are part of the fingerprint in the trace."""

    letters: int
    pairwise: int


def public(secrets: Secrets) -> Keys:
    """The Diffie-Hellman public keys."""
    return Keys(pow(GENERATOR, secrets.encryption, PRIME), pow(GENERATOR, secrets.pairwise, PRIME))


def encrypted_shares(me: int, secrets: Secrets, keys: Mapping[int, Keys], threshold: int, draw: Callable[[], int]) -> dict[int, Pair]:
    """For each client, including this one, an encrypted pair of shares: of the pairwise key and of the self-mask seed."""
    pairwise, self_mask = (split(secret, threshold, keys, draw) for secret in (secrets.pairwise, secrets.self_mask))
    return {other: _crypt((pairwise[other], self_mask[other]), secrets, theirs, me) for other, theirs in keys.items()}


def masked(me: int, vector: Floats, secrets: Secrets, peers: Mapping[int, Keys]) -> Words:
    """Add the self-mask, and a pairwise mask for each of the `peers` whose shares have arrived."""
    words = np.clip(np.rint(vector * _UNIT), -_LARGEST, _LARGEST).astype(np.int64).view(np.uint64)
    return words + _mask(secrets.self_mask, len(words)) + _pairwise_masks(me, secrets.pairwise, peers, len(words))


def revealed(secrets: Secrets, keys: Mapping[int, Keys], inbox: Mapping[int, Pair], survivors: Collection[int]) -> dict[int, int]:
    """One share per client that sent shares: of its self-mask seed if it survived, otherwise of its pairwise key."""
    shares = {other: _crypt(encrypted, secrets, keys[other], other) for other, encrypted in inbox.items()}
    return {other: self_mask if other in survivors else pairwise for other, (pairwise, self_mask) in shares.items()}


def unmasked(
    vectors: Mapping[int, Words], dropped: Iterable[int], keys: Mapping[int, Keys], reveals: Mapping[int, Mapping[int, int]]
) -> Floats:
    """The sum of the survivors' vectors. dropped: clients that sent shares but no vector. reveals: from `threshold` clients."""
    factors = lagrange(reveals)

    def secret_of(client: int) -> int:
        return sum(factor * reveals[holder][client] for holder, factor in factors.items()) % PRIME

    words = np.add.reduce(list(vectors.values()))
    survivors = {client: keys[client] for client in vectors}
    for client in survivors:
        words -= _mask(secret_of(client), len(words))
    for client in dropped:
        words += _pairwise_masks(client, secret_of(client), survivors, len(words))  # its masks cancel those that the survivors added
    return words.view(np.int64) / _UNIT


def split(secret: int, threshold: int, holders: Iterable[int], draw: Callable[[], int]) -> dict[int, int]:
    """Shamir secret sharing: evaluate a random polynomial of degree `threshold` - 1, equal to `secret` at 0, for each holder."""
    coefficients = [*(draw() for _ in range(threshold - 1)), secret]
    shares = dict.fromkeys(holders, 0)
    for coefficient in coefficients:
        shares = {holder: (value * holder + coefficient) % PRIME for holder, value in shares.items()}
    return shares


def lagrange(holders: Collection[int]) -> dict[int, int]:
    """The Lagrange coefficients that reconstruct the secret from these holders' shares."""
    factors = {}
    for holder in holders:
        numerator = denominator = 1
        for other in holders:
            if other != holder:
                numerator, denominator = numerator * other % PRIME, denominator * (other - holder) % PRIME
        factors[holder] = numerator * pow(denominator, -1, PRIME) % PRIME
    return factors


def _pairwise_masks(me: int, key: int, peers: Mapping[int, Keys], size: int) -> Words:
    words = np.zeros(size, dtype=np.uint64)
    for other, theirs in peers.items():
        if other != me:
            mask = _mask(pow(theirs.pairwise, key, PRIME), size)
            words = words + mask if me < other else words - mask
    return words


def _mask(seed: int, size: int) -> Words:
    return np.frombuffer(shake_128(b"mask %d" % seed).digest(8 * size), dtype="<u8")


def _crypt(pair: Pair, mine: Secrets, theirs: Keys, sender: int) -> Pair:
    """Encrypt or decrypt a pair of shares."""
    pad = shake_128(b"letter %d %d" % (sender, pow(theirs.letters, mine.encryption, PRIME))).digest(16)
    return pair[0] ^ int.from_bytes(pad[:8]), pair[1] ^ int.from_bytes(pad[8:])
