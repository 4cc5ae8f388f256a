"""Derives retries from `retries`, `retry-on`, `option redispatch` and `disable-l7-retry`."""

from collections.abc import Sequence

from simulator.importers.proxies.derivation import MAX_RETRIES, RETRY_CONDITIONS, Range, Reader, counts, either, failures, statuses
from simulator.importers.proxies.haproxy.values import TIMES, enabled, signed
from simulator.importers.proxies.haproxy.vocabulary import NO_L7_RETRY, guards_writes, key, select_methods
from simulator.importers.proxies.redaction import UNREADABLE
from simulator.scenarios.proxy_origin import Directive

TURN_AROUND_MS = 1000
ALL_ERRORS = "all-retryable-errors"
MEANINGS = {
    "conn-failure": ("refused",),
    "empty-response": ("crashed",),
    "response-timeout": ("timeout",),
    "500": ("500",),
    "501": ("501",),
    "502": ("502",),
    "503": ("503", "rejected"),
    "504": ("504",),
    ALL_ERRORS: ("refused", "crashed", "timeout", "rejected", "500", "502", "503", "504"),
}


def derive_retries(reader: Reader, connect_ms: float | None, is_http: bool) -> None:
    """`connect_ms` is `timeout connect`, which also limits the wait before a retry."""
    retries = reader.setting("retries", counts(0, MAX_RETRIES), "retries.retries")
    if retries is None:
        reader.assume("retries 3")
    _conditions(reader, is_http)
    redispatch = enabled(reader, "option redispatch", "retries.target")
    every: float | None = -1
    if redispatch and redispatch.words[2:]:
        every = reader.value(redispatch, redispatch.words[2], Range(signed, -MAX_RETRIES, MAX_RETRIES))
    if not reader.all("option redispatch"):
        reader.assume("no option redispatch")
    reader.set(
        {
            "retries.retries": int(either(retries, 3)),
            "retries.backoff_ms": 0,
            "retries.target": "redispatch" if redispatch and every != 0 else "same",
            "retries.redispatch_every": int(every or -1),
            "retries.wait_ms": min(connect_ms or TURN_AROUND_MS, TURN_AROUND_MS),
            "retries.try_timeout_ms": reader.setting("timeout server", TIMES, "retries.try_timeout_ms") or None,
        }
    )


def list_spared_methods(directives: Sequence[Directive]) -> set[str]:
    """The methods that a `disable-l7-retry` rule names."""
    return {method for directive in directives if key(directive.words) == NO_L7_RETRY for method in select_methods(directive.words[2:])}


def _conditions(reader: Reader, is_http: bool) -> None:
    """HAProxy repeats any method, unless a rule says otherwise."""
    retry_on = reader.last("retry-on") if is_http else None
    conditions = retry_on.words[1:] if retry_on and UNREADABLE not in retry_on.words else ["conn-failure"]
    if retry_on is None:
        reader.assume("retry-on conn-failure")
    elif UNREADABLE in retry_on.words:
        reader.note(retry_on, "unreadable")
    else:
        reader.note(retry_on, "sets" if set(conditions) <= {*MEANINGS, "none"} else "other_conditions", option=RETRY_CONDITIONS)
    rules = reader.all(NO_L7_RETRY) if is_http else []
    is_complete = any(guards_writes(rule.words) for rule in rules)
    for rule in rules:
        reader.note(
            rule, "sets" if is_complete else "posts_only", option="retries.idempotent_only" if rule.words[2:] else "retries.retry_on"
        )
    if any(not rule.words[2:] for rule in rules):
        conditions = ["conn-failure"] if "refused" in failures(conditions, MEANINGS) else []
    reader.set(
        {
            "retries.retry_on": failures(conditions, MEANINGS),
            "retries.statuses": statuses(conditions, MEANINGS),
            "retries.idempotent_only": bool(rules),  # each of them covers POST
        }
    )
