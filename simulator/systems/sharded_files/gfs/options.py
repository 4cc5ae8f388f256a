"""The options of the GFS design; defaults are the paper's where it names them."""

from typing import Literal

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity

PAPER = "Ghemawat, Gobioff, Leung, The Google File System, SOSP 2003"

TWINS = {
    "lease_is_not_waited_out": N_("The master grants a new lease while the previous lease is still valid."),
    "version_is_not_raised": N_("The master grants a lease without incrementing the chunk version, so a replica that was down is not "
                                "detected as stale."),
    "counts_without_an_answer": N_("A new chunk version takes effect before every replica has acknowledged it. A replica may then have "
                                   "the current version number but miss later mutations."),
    "acknowledges_before_it_stores": N_("A replica acknowledges a mutation before writing it to disk."),
}


class Gfs(Option, title=N_("GFS: leases and record append")):
    __doc__ = N_("A master maps files to chunks. For each chunk it grants a lease to one replica, the primary, which orders mutations.")

    name: Literal["gfs"] = "gfs"
    replication: int = quantity(3, N_("Replicas per chunk"), ge=1, le=10, source=PAPER + ", 2.3")
    chunk_mb: float = quantity(64.0, N_("Chunk size"), "MB", ge=0.01, le=100_000, source=PAPER + ", 2.5")
    lease_s: float = quantity(60.0, N_("Lease duration"), "s", ge=0.001, le=86_400, source=PAPER + ", 3.1")
    heartbeat_s: float = quantity(3.0, N_("Heartbeat interval"), "s", ge=0.001, le=3600, about=N_(
        "The GFS paper gives no value; it says only that heartbeats are sent regularly."))
    dead_after_s: float = quantity(60.0, N_("Declared dead after"), "s", ge=0.001, le=86_400,
                                   about=N_("After this long without a heartbeat, a chunkserver's replicas are considered lost."))
    upkeep_s: float = quantity(3.0, N_("Master scan interval"), "s", ge=0.001, le=3600,
                               about=N_("How often the master scans for dead chunkservers, under-replicated chunks and deleted files "
                                        "whose retention period has expired."))
    keep_deleted_s: float = quantity(259_200.0, N_("Deleted file retention"), "s", ge=0, le=7_776_000, source=PAPER + ", 4.4.1: three days")
    report_at_most: int = quantity(100, N_("Maximum chunks per heartbeat"), ge=1, le=100_000,
                                   about=N_("Each heartbeat reports the next batch of the chunkserver's chunks. Reported chunks that "
                                            "belong to no file are garbage-collected."))
    clones_at_most: int = quantity(4, N_("Concurrent clones"), ge=1, le=1000, about=N_(
        "A cluster-wide limit. Each chunkserver is the source of at most one clone at a time."))
    clone_mb_s: float = quantity(6.25, N_("Clone bandwidth per chunkserver"), "MB/s", ge=0.001, le=100_000,
                                 source=PAPER + ", 6.2.5: each clone at most 6.25 MB/s")
    checkpoint_after: int = quantity(50, N_("Checkpoint after"), ge=1, le=10_000,
                                     about=N_("After this many operation log entries, the master writes a checkpoint and starts a new "
                                              "log."))
    apply_ms: float = quantity(1000.0, N_("Primary's timeout for secondaries"), "ms", ge=1, le=3_600_000)
    retry_ms: float = quantity(500.0, N_("Retry interval"), "ms", ge=1, le=3_600_000)
    tries: int = quantity(3, N_("Attempts before querying the master again"), ge=1, le=100, source=PAPER + ", 3.1: a few attempts")
