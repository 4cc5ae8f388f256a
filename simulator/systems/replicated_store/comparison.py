"""What decides which of two replicated stores is better."""

from simulator.engine.client_measure import OF_PROTOCOLS, defects
from simulator.engine.words import N_

CLIENT_MEASURES = (
    defects("lost", N_("{count} lost write"), N_("{count} lost writes")),
    defects("lost_updates", N_("{count} lost update"), N_("{count} lost updates")),
    defects("write_skews", N_("{count} write skew"), N_("{count} write skews")),
    defects("stale", N_("{count} stale read"), N_("{count} stale reads")),
    defects("missed", N_("{count} read that violates causality"), N_("{count} reads that violate causality")),
    *OF_PROTOCOLS,
)
