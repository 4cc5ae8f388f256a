"""Random changes to bytes and to JSON-like trees."""

import copy
import random
from collections.abc import Sequence


def mutated_bytes(data: bytes, rng: random.Random, tokens: Sequence[bytes], corpus: Sequence[bytes]) -> bytes:
    """`data` with a slice deleted, repeated, or replaced by a random byte, a token or a piece of another input."""
    start = rng.randint(0, len(data))
    end = min(len(data), start + rng.choice((0, 0, 1, 1, 2, 8, 40, 200)))
    token, other = rng.choice(tokens or [b""]), rng.choice(corpus)
    at = rng.randint(0, len(other))
    piece = rng.choice(
        (
            b"",
            rng.randbytes(1),
            token,
            token,
            token * rng.choice((2, 30, 5000)),
            data[start:end] * rng.choice((2, 10, 300)),
            other[at : at + rng.randint(1, 200)],
        )
    )
    return data[:start] + piece + data[end:]


def mutate_tree(tree: object, rng: random.Random, keys: Sequence[str], values: Sequence[object]) -> None:
    """Change one entry of a mapping or list in `tree`: delete, replace, shift or repeat it, or add one of `keys`."""
    slots = _slots(tree)
    if not slots:
        return
    owner, key = rng.choice(slots)
    related = [container[name] for container, name in slots if name == key]
    value = copy.deepcopy(rng.choice(rng.choice((values, values, related, [container[name] for container, name in slots]))))
    change = rng.randrange(6)
    if change == 0:
        del owner[key]
    elif change == 1 and isinstance(owner, dict):
        owner[rng.choice(keys)] = value
    elif change == 2 and isinstance(owner, dict):
        owner[f"{key}{rng.randrange(100)}"] = copy.deepcopy(owner[key])
    elif change in (1, 2):
        owner.extend(copy.deepcopy(owner[key]) for _copy in range(rng.choice((1, 1, 3))))
    elif change == 3 and str(owner[key]).isdecimal() and len(str(owner[key])) < 30:
        owner[key] = type(owner[key])(int(owner[key]) + rng.choice((-1, 1)) * 10 ** rng.randrange(17))
    else:
        owner[key] = value


def _slots(tree: object) -> list[tuple]:
    slots, pending = [], [tree]
    while pending and len(slots) < 5000:
        owner = pending.pop()
        for key in owner if isinstance(owner, dict) else range(len(owner)) if isinstance(owner, list) else ():
            slots.append((owner, key))
            pending.append(owner[key])
    return slots
