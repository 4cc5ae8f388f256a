"""The explanations that only the report on a log has."""

from simulator.engine.words import N_
from simulator.importers.report.reason import Reason

WEBSOCKETS = N_("WebSockets that were left out, because an open connection is not work: {count}.")
EVENT_STREAMS = N_("Event streams that were left out, because an open connection is not work: {count}.")
CACHE_HITS = N_("Cache hits that were left out, because they reached no server: {count}.")

LOG_REASONS: dict[str, Reason] = {
    "log_time": Reason("used", N_("The timestamp.")),
    "log_started": Reason("used", N_("The start of requests that have no duration.")),
    "log_duration": Reason("used", N_("The request duration.")),
    "log_upstream": Reason("used", N_("The upstream response time.")),
    "log_demand": Reason("used", N_("The service time.")),
    "log_status": Reason("used", N_("The status code. 5xx and codes that mean no response, such as 0 and 499, count as failed.")),
    "log_method": Reason("used", N_("The method of the endpoint.")),
    "log_path": Reason("used", N_("The endpoint.")),
    "log_query": Reason("used", N_("Part of the cache key.")),
    "log_key": Reason("used", N_("The cache key.")),
    "log_server": Reason("used", N_("The upstream server.")),
    "log_backend": Reason("used", N_("Shows whether the log mixes several backends.")),
    "log_queued": Reason("used", N_("The time in the proxy's queue.")),
    "log_client": Reason("used", N_("The input of the proxy's hash function.")),
    "log_selection": Reason("used", N_("Selects the lines that are requests.")),
    "log_failed": Reason("used", N_("Marks failed requests: {count}.")),
    "log_non_idempotent": Reason(
        "used",
        N_("Non-idempotent requests (POST, PATCH, LOCK or unknown): {count} of {total}. Their fraction sets non_idempotent_share."),
    ),
    "log_attempts": Reason("approximated", N_("The retry count. A retried request is replayed once.")),
    "log_rare": Reason("approximated", N_("Used as mapping.{role}, but only {count} of {total} requests have it."), True),
    "log_unclear": Reason("approximated", N_("Requests with an unknown value, which count as successful: {count}."), True),
    "log_only_transactions": Reason(
        "approximated", N_("JMeter saved only transaction controller samples. Each is replayed as one request."), True
    ),
    "log_status_0": Reason(
        "approximated", N_("Requests with status 0, which count as successful although they may have been aborted: {count}."), True
    ),
    "log_websockets": Reason("approximated", WEBSOCKETS),
    "log_event_streams": Reason("approximated", EVENT_STREAMS),
    "log_cache_hits": Reason("used", CACHE_HITS),
    "log_upgrades": Reason(  # only in recordings of earlier versions
        "approximated",
        N_("WebSocket connections (status 101), whose lifetime counts as a duration: {count}. A row condition excludes them."),
        True,
    ),
    "log_traefik_0": Reason(
        "approximated",
        N_("Requests with status 0, which count as failed although Traefik also logs it for WebSocket connections: {count}."),
        True,
    ),
    "log_summed": Reason("approximated", N_("Retried requests, whose attempts are added up, including the failed ones: {count}."), True),
    "log_repeated": Reason(
        "approximated",
        N_("Samples that repeat the previous one of their thread, as if two listeners wrote the file: {count}. All are replayed."),
        True,
    ),
    "log_hosts": Reason("approximated", N_("Has several hosts, whose requests all go to one pool. A row condition selects one."), True),
    "log_backends": Reason("approximated", N_("Shows several backends, whose requests all go to one pool. A row condition selects one.")),
    "log_unused": Reason("ignored", N_("Not read.")),
    "log_flag": Reason("ignored", N_("Not read, but it may mark failed requests. If it does, name it in mapping.failed."), True),
    "log_other_duration": Reason("ignored", N_("Not read, but it may be the request duration. If so, name it in mapping.duration."), True),
    "log_weight": Reason("ignored", N_("Looks like a sample count or sampling rate, but each line is replayed as one request."), True),
    "log_cache": Reason(
        "ignored", N_("Looks like a cache status. Hits are replayed like other requests; mapping.only can leave them out."), True
    ),
    "log_retries": Reason("ignored", N_("Looks like a retry count, but each line is replayed as one attempt."), True),
    "log_closed_loop": Reason(
        "ignored", N_("Each of JMeter's threads waits for its response (a closed loop), but a replay sends at the logged times."), True
    ),
    "log_no_url": Reason(
        "ignored", N_("Some samples have no URL and may be scripts, but all are replayed. The row condition URL!=null excludes them."), True
    ),
    "log_rest": Reason("ignored", N_("Text after the format's last variable is not read. {count} of the first {total} lines have some.")),
    "log_other_lines": Reason("ignored", N_("Lines of other kinds than requests: {count}.")),
    "log_incomplete": Reason("ignored", N_("Lines without the duration, status or path of a completed request: {count}.")),
    "log_transactions": Reason("ignored", N_("Transaction controller samples, which repeat their requests: {count}.")),
    "log_parents": Reason("ignored", N_("Samples that are replaced by their sub-results: {count}.")),
    "log_excluded": Reason("ignored", N_("Requests that do not meet the row conditions or are for another upstream: {count}.")),
    "log_rejected": Reason("ignored", N_("Rows that could not be parsed: {count}.")),
    "log_many_keys": Reason("ignored", N_("Only the first {count} keys of the log were examined.")),
    "log_nested_keys": Reason(
        "ignored", N_("Nested keys were collected from the first {count} requests and then from one in {step}; other keys from all.")
    ),
}
