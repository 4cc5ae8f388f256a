"""Anomalies, named as in Elle (github.com/jepsen-io/elle), and the isolation levels that each violates.

G0 to G2 are from Adya, "Weak consistency: a generalized theory and optimistic implementations for distributed transactions" (1999). Read
skew, lost update, write skew and long fork are their common names.
"""

from dataclasses import dataclass, field

from simulator.engine.words import N_

WW = "ww"
WR = "wr"
RW = "rw"
RT = "rt"
"""Dependency types: write-write, write-read, read-write (anti-dependency) and real-time."""
PROCESS = "process"
"""The real-time order within one client's session. Its Link has the kind RT."""

READ_UNCOMMITTED, READ_COMMITTED, REPEATABLE_READ = "read-uncommitted", "read-committed", "repeatable-read"
SNAPSHOT_ISOLATION, SERIALIZABLE, STRICT_SERIALIZABLE = "snapshot-isolation", "serializable", "strict-serializable"
LEVELS = {
    STRICT_SERIALIZABLE: N_("Strict serializable"),
    SERIALIZABLE: N_("Serializable"),
    SNAPSHOT_ISOLATION: N_("Snapshot isolation"),
    REPEATABLE_READ: N_("Repeatable read"),
    READ_COMMITTED: N_("Read committed"),
    READ_UNCOMMITTED: N_("Read uncommitted"),
}
MODELS = tuple(LEVELS)
"""Strongest first. Snapshot isolation and repeatable read are incomparable."""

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
    "G1c-realtime": N_("Circular information flow with real-time order"),
    "G-single-item-realtime": N_("Stale read"),
    "G-nonadjacent-item-realtime": N_("Real-time long fork"),
    "G2-item-realtime": N_("Real-time write skew"),
}
VIOLATED_LEVELS: dict[str, tuple[str, ...]] = {
    "thin-air-read": MODELS,
    "G0": MODELS,
    **dict.fromkeys(("G1a", "G1b", "G1c", "duplicate-elements", "incompatible-order", "future-read"), ABOVE_UNCOMMITTED),
    "internal": (SNAPSHOT_ISOLATION, SERIALIZABLE, STRICT_SERIALIZABLE),
    **dict.fromkeys(("lost-update", "G-single-item", "G-nonadjacent-item"), ABOVE_UNCOMMITTED[1:]),
    "G2-item": (REPEATABLE_READ, SERIALIZABLE, STRICT_SERIALIZABLE),
    **{name: (STRICT_SERIALIZABLE,) for name in TITLES if name.endswith("-realtime")},
}
"""The levels that each anomaly violates. Anomalies that violate the weakest level come first."""


@dataclass(frozen=True, slots=True)
class Link:
    """A dependency of `target` on `source`, with its explanation.

    kind: WW, WR, RW or RT.
    key: None for RT.
    inferred: no read shows this order of two writes, but the opposite order is impossible.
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
    """An anomaly: its description, the transactions involved and the dependencies that prove it, which may form a cycle.

    smallest: no shorter cycle of this type exists; False if the search was incomplete.
    title: overrides the title in TITLES if not empty.
    """

    name: str
    template: str
    values: dict[str, object]
    concerned: tuple[int, ...]
    links: tuple[Link, ...] = ()
    smallest: bool = True
    title: str = ""
