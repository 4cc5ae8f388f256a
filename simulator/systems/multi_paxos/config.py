"""The options of multi-Paxos: servers and their timeouts, clients and what they ask for, and which rule is left out."""

from typing import Literal

from pydantic import model_validator

from simulator.engine.words import N_
from simulator.parts.options import ActorConfig, quantity
from simulator.parts.quorum import majority

RAFT = "D. Ongaro, J. Ousterhout, In search of an understandable consensus algorithm, USENIX ATC 2014, section 9.3"

TWINS = {
    "promise_is_not_persisted": N_("An acceptor sends its promise without persisting it first."),
    "ignores_accepted": N_("A new leader ignores the accepted values reported in the promises and reuses those slots."),
    "quorum_is_not_a_majority": N_("Quorums are not required to intersect."),
    "skips_gaps": N_("A replica executes commands as they are decided, even if an earlier slot is still undecided."),
    "duplicates_are_executed": N_("A replica executes a command again when it appears in a second slot."),
    "reads_without_asking": N_("A server that considers itself leader serves reads from its local state."),
}


class Config(ActorConfig, title=N_("Multi-Paxos")):
    __doc__ = N_("Cluster size, timeouts and client workload.")

    servers: int = quantity(3, N_("Servers"), ge=1, le=9, about=N_("Each server is an acceptor and a replica, and can be elected "
                                                                   "leader. 2f + 1 servers tolerate f crashes."))
    clients: int = quantity(2, N_("Clients"), ge=0, le=20, about=N_("Each client has one request in flight at a time."))
    think_ms: float = quantity(100.0, N_("Mean think time"), "ms", ge=0.1, le=3_600_000,
                               about=N_("Time from a response to the next request, exponentially distributed."))
    write_share: float = quantity(0.5, N_("Write ratio"), ge=0, le=1, about=N_(
        "The fraction of requests that are writes; the rest are reads."),
                                  source="B. Cooper et al., Benchmarking cloud serving systems with YCSB, SoCC 2010, workload A")
    keys: int = quantity(3, N_("Keys"), ge=1, le=26, about=N_("The number of registers (a, b and so on) that clients read and write. "
                                                              "Each request picks one uniformly at random."))
    client_timeout_ms: float = quantity(500.0, N_("Client timeout"), "ms", ge=1, le=3_600_000,
                                        about=N_("A client that gets no response within this time retries on the next server."))
    election_minimum_ms: float = quantity(150.0, N_("Minimum election timeout"), "ms", ge=1, le=60_000, source=RAFT,
                                          about=N_("A server that does not hear from a leader for this long starts an election."))
    election_maximum_ms: float = quantity(300.0, N_("Maximum election timeout"), "ms", ge=1, le=60_000, source=RAFT,
                                          about=N_("Each timeout is sampled uniformly between the minimum and the maximum."))
    heartbeat_ms: float = quantity(50.0, N_("Heartbeat interval"), "ms", ge=0.5, le=60_000,
                                   about=N_("How often the leader sends heartbeats and resends unacknowledged messages."))
    log_kept: int = quantity(10, N_("Slots retained"), ge=1, le=1000,
                             about=N_("How many recent slots a replica keeps. A server that needs older slots receives a snapshot "
                                      "instead."))
    faulty: Literal["none", "promise_is_not_persisted", "ignores_accepted", "quorum_is_not_a_majority", "skips_gaps",
                    "duplicates_are_executed", "reads_without_asking"] = quantity("none", N_("Planted bug"), about=N_("Disables one rule of the protocol."))

    @model_validator(mode="after")
    def _times_fit(self):
        if self.election_maximum_ms < self.election_minimum_ms:
            raise ValueError(N_("The maximum election timeout must not be less than the minimum."))
        return self


def quorum(config: Config) -> int:
    """How many servers must promise, and how many must accept."""
    return max(1, config.servers // 2) if config.faulty == "quorum_is_not_a_majority" else majority(config.servers)
