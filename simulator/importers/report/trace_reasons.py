"""The explanations that only the report on a trace has."""

from simulator.engine.words import N_
from simulator.importers.report.reason import Reason

TRACE_REASONS: dict[str, Reason] = {
    "trace_structure": Reason("used", N_("Identifies the service or the kind of span.")),
    "trace_route": Reason("used", N_("Identifies the endpoint or the cache key.")),
    "trace_peer": Reason("used", N_("Identifies a callee that has no spans of its own.")),
    "trace_instance": Reason("used", N_("Identifies the instance.")),
    "trace_language": Reason("used", N_("Shows whether a process can compute on several cores.")),
    "trace_sampling": Reason("used", N_("Corrects the request rate for sampling.")),
    "trace_links": Reason("used", N_("Linked spans become asynchronous calls.")),
    "trace_status": Reason("approximated", N_("Only used to count the spans with an error.")),
    "trace_orphans": Reason("approximated", N_("Spans whose parent is missing, which count as separate requests: {count}."), True),
    "trace_lone_calls": Reason(
        "approximated", N_("Client spans without a parent or child, which count as requests that the caller serves itself: {count}."), True
    ),
    "trace_strays": Reason(
        "ignored",
        N_("Spans without a parent that are not requests: {count}. Their time counts as the service's own, at least in the worst case."),
        True,
    ),
    "trace_exceeded_limit": Reason(
        "approximated", N_("The traces show this number of requests at once, which exceeds the given limit."), True
    ),
    "trace_fewer_cores": Reason("approximated", N_("Its spans slow down as on this number of cores, which is less than was given."), True),
    "trace_rejected_limit": Reason("ignored", N_("This limit was inferred, but did not reproduce the traced latencies."), True),
    "trace_long_delay": Reason(
        "approximated", N_("The call outlasts the callee's span, so the link has a delay of {delay} ms. That is probably work."), True
    ),
    "trace_cache_link": Reason(
        "approximated", N_("No trace shows this link; it is a guess. The cache always hits, so the link is idle in normal operation.")
    ),
    "trace_unused": Reason("ignored", N_("Not read.")),
    "trace_few": Reason("ignored", N_("There are too few traces to measure a request rate.")),
    "trace_errors": Reason("ignored", N_("Spans with an error: {count}. They are replayed as successes, with their durations."), True),
    "trace_error_unread": Reason("ignored", N_("Reports errors, which are not simulated."), True),
    "trace_sampling_unread": Reason("ignored", N_("The traces may be a sample, but no sampling rate was applied. Enter it."), True),
    "trace_retries": Reason("ignored", N_("Retries are replayed as ordinary calls, and no retry policy is simulated."), True),
    "trace_dropped": Reason("ignored", N_("The tracer dropped data, so calls or their attributes may be missing."), True),
    "trace_links_unread": Reason("ignored", N_("Links from a span with a parent, or to a span that is not in the file: {count}."), True),
    "trace_unnamed": Reason(
        "approximated", N_("No span names its service. The export may be in another format, whose times have another unit."), True
    ),
    "trace_untimed": Reason("ignored", N_("Spans without a timestamp: {count}."), True),
    "trace_many_names": Reason("ignored", N_("Only the first {count} attribute names were examined.")),
}
