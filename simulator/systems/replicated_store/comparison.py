"""What decides which of two replicated stores is better."""

from simulator.engine.client_measure import OF_PROTOCOLS, ClientMeasure, defects
from simulator.engine.words import N_
from simulator.systems.replicated_store.findings import COUNTS

CLIENT_MEASURES = (
    *defects(COUNTS, "lost"),
    # Their findings say "at least", which makes no sense of a lane with none.
    ClientMeasure("metrics.lost_updates", (N_("{count} lost update"), N_("{count} lost updates")), noise="defect"),
    ClientMeasure("metrics.write_skews", (N_("{count} write skew"), N_("{count} write skews")), noise="defect"),
    *defects(COUNTS, "stale", "missed"),
    *OF_PROTOCOLS,
)
