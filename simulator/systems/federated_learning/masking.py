"""Secure aggregation: the server learns the sum of the clients' vectors and none of them, although some clients drop out.

K. Bonawitz et al., Practical secure aggregation for privacy-preserving machine learning, CCS 2017, figure 4, for a server that is honest
but curious. Every two clients agree on a mask, which one adds and the other subtracts; each adds a mask of its own, too. Both secrets
of a client are shared among all. Of a client whose vector has come, the others reveal the own mask; of one that dropped out, the key of
its pairwise masks; never both. Clients are known here by their numbers, from 1.

Keys have 61 bits, which keeps a run quick and protects nothing outside of it.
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
"""128 of these do not overflow."""

Words = NDArray[np.uint64]
Pair = tuple[int, int]


class Secrets(NamedTuple):
    """What a client draws for one round: private keys for its letters to others and for its pairwise masks, and its own mask's seed."""

    letters: int
    pairwise: int
    own: int


class Keys(NamedTuple):
    """The public halves of a client's two keys."""

    letters: int
    pairwise: int


def public(secrets: Secrets) -> Keys:
    """What it tells everybody, for Diffie-Hellman."""
    return Keys(pow(GENERATOR, secrets.letters, PRIME), pow(GENERATOR, secrets.pairwise, PRIME))


def letters(me: int, secrets: Secrets, keys: Mapping[int, Keys], threshold: int, draw: Callable[[], int]) -> dict[int, Pair]:
    """For each client, itself too, a share of the pairwise key and one of the own seed, which only that client can read."""
    pairwise, own = (split(secret, threshold, keys, draw) for secret in (secrets.pairwise, secrets.own))
    return {other: _ciphered((pairwise[other], own[other]), secrets, theirs, me) for other, theirs in keys.items()}


def masked(me: int, vector: Floats, secrets: Secrets, peers: Mapping[int, Keys]) -> Words:
    """The vector under its own mask and one for each of the `peers` whose letters have come."""
    words = np.clip(np.rint(vector * _UNIT), -_LARGEST, _LARGEST).astype(np.int64).view(np.uint64)
    return words + _mask(secrets.own, len(words)) + _pairwise_masks(me, secrets.pairwise, peers, len(words))


def revealed(secrets: Secrets, keys: Mapping[int, Keys], inbox: Mapping[int, Pair], survivors: Collection[int]) -> dict[int, int]:
    """One share for each client that wrote a letter: of its own seed if it has survived, else of its pairwise key."""
    shares = {other: _ciphered(letter, secrets, keys[other], other) for other, letter in inbox.items()}
    return {other: own if other in survivors else pairwise for other, (pairwise, own) in shares.items()}


def unmasked(vectors: Mapping[int, Words], dropped: Iterable[int], keys: Mapping[int, Keys],
             reveals: Mapping[int, Mapping[int, int]]) -> Floats:
    """The sum of the survivors' vectors. dropped: who wrote letters and sent no vector. reveals: of a threshold of clients."""
    factors = lagrange(reveals)

    def secret_of(client: int) -> int:
        return sum(factor * reveals[holder][client] for holder, factor in factors.items()) % PRIME

    words = np.add.reduce(list(vectors.values()))
    survivors = {client: keys[client] for client in vectors}
    for client in survivors:
        words -= _mask(secret_of(client), len(words))
    for client in dropped:
        words += _pairwise_masks(client, secret_of(client), survivors, len(words))  # what it would have added cancels what the others did
    return words.view(np.int64) / _UNIT


def split(secret: int, threshold: int, holders: Iterable[int], draw: Callable[[], int]) -> dict[int, int]:
    """Shamir's shares: for each holder its point of a random polynomial that is `secret` at 0, and that `threshold` points determine."""
    coefficients = [*(draw() for _ in range(threshold - 1)), secret]
    shares = dict.fromkeys(holders, 0)
    for coefficient in coefficients:
        shares = {holder: (value * holder + coefficient) % PRIME for holder, value in shares.items()}
    return shares


def lagrange(holders: Collection[int]) -> dict[int, int]:
    """By what each holder's share is multiplied, so that all add up to the secret."""
    factors = {}
    for holder in holders:
        above = below = 1
        for other in holders:
            if other != holder:
                above, below = above * other % PRIME, below * (other - holder) % PRIME
        factors[holder] = above * pow(below, -1, PRIME) % PRIME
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


def _ciphered(pair: Pair, mine: Secrets, theirs: Keys, writer: int) -> Pair:
    """Encrypts a letter, and decrypts it at the other end."""
    pad = shake_128(b"letter %d %d" % (writer, pow(theirs.letters, mine.letters, PRIME))).digest(16)
    return pair[0] ^ int.from_bytes(pad[:8]), pair[1] ^ int.from_bytes(pad[8:])
