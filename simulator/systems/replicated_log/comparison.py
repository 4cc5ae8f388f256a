"""What decides which of two Kafka clusters is better."""

from simulator.engine.client_measure import FAILED_OPERATIONS, LONGEST_STALL, MEDIAN_LATENCY, ClientMeasure, defects
from simulator.engine.words import N_

CLIENT_MEASURES = (
    defects("lost", N_("{count} acknowledged record lost"), N_("{count} acknowledged records lost")),
    defects("deleted_unread", N_("{count} record deleted unread"), N_("{count} records deleted unread")),
    defects("passed_over", N_("{count} record skipped by consumers"), N_("{count} records skipped by consumers")),
    defects("skipped", N_("{count} record skipped by an offset reset"), N_("{count} records skipped by an offset reset")),
    defects("stored_twice", N_("{count} record stored twice"), N_("{count} records stored twice")),
    defects("read_again", N_("{count} record read more than once"), N_("{count} records read more than once")),
    FAILED_OPERATIONS,
    LONGEST_STALL,
    MEDIAN_LATENCY,
    ClientMeasure("metrics.stopped", N_("consumers stopped for {value}"), smallest=1),
    ClientMeasure("metrics.lag_age", N_("a consumer lag of {value} at the end"), smallest=5),
    ClientMeasure("metrics.lag_peak", N_("a peak consumer lag of {value} records"), tier=2, smallest=100),
)
