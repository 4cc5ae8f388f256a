"""What decides which of two edge deployments is better."""

from simulator.engine.client_measure import FAILED_OPERATIONS, ClientMeasure, defects
from simulator.engine.words import N_

CLIENT_MEASURES = (
    defects("ever_broken", N_("{count} device broken by an update"), N_("{count} devices broken by an update")),
    defects("dropped", N_("{count} dropped reading"), N_("{count} dropped readings")),
    defects("changes_lost", N_("{count} lost write"), N_("{count} lost writes")),
    defects("lost", N_("{count} reading lost in transit"), N_("{count} readings lost in transit")),
    defects("twice", N_("{count} duplicate reading"), N_("{count} duplicate readings")),
    defects("false_wills", N_("{count} will message for a live device"), N_("{count} will messages for live devices")),
    ClientMeasure("metrics.task_ms", N_("a mean task latency of {value}")),
    FAILED_OPERATIONS,
    ClientMeasure("metrics.delivered_share", N_("{value} of readings delivered"), better=1, smallest=0.05),  # some are always in transit
    ClientMeasure("metrics.age_s", N_("a mean data age of {value}"), tier=2),
)
