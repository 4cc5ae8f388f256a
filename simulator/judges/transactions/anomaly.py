"""Anomalies by the names that Elle gives them (github.com/jepsen-io/elle), and the levels that each of them breaks.

Adya, "Weak consistency: a generalized theory and optimistic implementations for distributed transactions" (1999), has G0 to
G2; read skew, lost update, write skew and long fork are what people call them.
"""

from dataclasses import dataclass, field

from simulator.engine.words import N_

WW, WR, RW, RT = "ww", "wr", "rw", "rt"
"""What leads from one transaction to a later one: it overwrote, it read, its read was overwritten, it began after the end."""

READ_UNCOMMITTED, READ_COMMITTED, REPEATABLE_READ = "read-uncommitted", "read-committed", "repeatable-read"
SNAPSHOT_ISOLATION, SERIALIZABLE, STRICT_SERIALIZABLE = "snapshot-isolation", "serializable", "strict-serializable"
MODELS = (STRICT_SERIALIZABLE, SERIALIZABLE, SNAPSHOT_ISOLATION, REPEATABLE_READ, READ_COMMITTED, READ_UNCOMMITTED)
"""Strongest first; snapshot isolation and repeatable read imply nothing of each other."""

ABOVE_UNCOMMITTED = (READ_COMMITTED, REPEATABLE_READ, SNAPSHOT_ISOLATION, SERIALIZABLE, STRICT_SERIALIZABLE)
TITLES = {
    "thin-air-read": N_("Thin-air read"),
    "G0": N_("Dirty write"),
    "G1a": N_("Aborted read"),
    "G1b": N_("Intermediate read"),
    "G1c": N_("Circular information flow"),
    "duplicate-elements": N_("Duplicate elements"),
    "incompatible-order": N_("Incompatible order"),
    "future-read": N_("Future read"),
    "internal": N_("Internal inconsistency"),
    "lost-update": N_("Lost update"),
    "G-single-item": N_("Read skew"),
    "G-nonadjacent-item": N_("Long fork"),
    "G2-item": N_("Write skew"),
    "G0-realtime": N_("Real-time write cycle"),
    "G1c-realtime": N_("Real-time circular information flow"),
    "G-single-item-realtime": N_("Stale read"),
    "G-nonadjacent-item-realtime": N_("Real-time long fork"),
    "G2-item-realtime": N_("Real-time write skew"),
}
BROKEN: dict[str, tuple[str, ...]] = {
    "thin-air-read": MODELS, "G0": MODELS,
    **dict.fromkeys(("G1a", "G1b", "G1c", "duplicate-elements", "incompatible-order", "future-read"), ABOVE_UNCOMMITTED),
    "internal": (SNAPSHOT_ISOLATION, SERIALIZABLE, STRICT_SERIALIZABLE),
    **dict.fromkeys(("lost-update", "G-single-item", "G-nonadjacent-item"), ABOVE_UNCOMMITTED[1:]),
    "G2-item": (REPEATABLE_READ, SERIALIZABLE, STRICT_SERIALIZABLE),
    **{name: (STRICT_SERIALIZABLE,) for name in TITLES if name.endswith("-realtime")},
}
"""What each anomaly breaks. Its order is that of the names: what breaks the weakest level comes first."""


@dataclass(frozen=True, slots=True)
class Link:
    """source came before target, and the sentence says why. kind: WW, WR, RW or RT; key: None for RT.

    inferred: nobody saw this order of two writes, but the other one is impossible.
    """

    source: int
    target: int
    kind: str
    key: str | None
    template: str
    values: dict[str, object] = field(default_factory=dict)
    inferred: bool = False


@dataclass(frozen=True, slots=True)
class Anomaly:
    """One thing that went wrong: a sentence, the transactions that it is about, and the links that show it.

    The links are a cycle where one is the reason. smallest: whether no shorter cycle of this name is in the history; False
    where nobody looked at all of them. title: "" where that of its name in TITLES is true of it.
    """

    name: str
    template: str
    values: dict[str, object]
    concerned: tuple[int, ...]
    links: tuple[Link, ...] = ()
    smallest: bool = True
    title: str = ""
