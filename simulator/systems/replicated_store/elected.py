"""The options of designs with an elected leader."""


from simulator.engine.words import N_
from simulator.parts.options import Option, not_below, quantity

RAFT = "Ongaro and Ousterhout, USENIX ATC 2014, 9.3"


class Elected(Option, title=N_("Leader election")):
    __doc__ = N_("How long replicas wait without hearing from the leader before electing a new one.")

    election_timeout_min_ms: float = quantity(150.0, N_("Minimum election timeout"), "ms", ge=1, le=3_600_000, source=RAFT)
    election_timeout_max_ms: float = quantity(300.0, N_("Maximum election timeout"), "ms", ge=1, le=3_600_000, source=RAFT)
    heartbeat_ms: float = quantity(75.0, N_("Heartbeat interval"), "ms", ge=0.1, le=3_600_000, source=RAFT)

    _longest_is_not_shorter = not_below(
        "election_timeout_max_ms", "election_timeout_min_ms", N_("The maximum election timeout must not be less than the minimum."))
