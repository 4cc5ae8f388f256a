"""Derives passive health checks from `observe`, `error-limit` and `on-error`. Source: __health_adjust in check.c."""

from simulator.importers.proxies.derivation import DAY_MS, MAX_COUNT, Json, Reader, accepted, counts
from simulator.importers.proxies.haproxy.values import Member, shared
from simulator.importers.proxies.haproxy.vocabulary import KEYWORDS
from simulator.systems.load_balancer.config.resilience import HealthChecks

PARAMETERS = ("observe", "error-limit", "on-error")
_STATUSES = {"layer4": (), "layer7": (500, 502, 503, 504)}


def derive_observation(reader: Reader, members: list[Member]) -> None:
    """Call it once the retries and health checks are set: observation needs the checks, and only they return a server to rotation."""
    observed = [member for member in members if member.is_checked and member.parameters.get("observe") in _STATUSES]
    for member in members:
        if not member.is_checked or member.parameters.get("observe") not in _STATUSES:
            _report_unobserved(reader, member)
    if not observed:
        return
    directive = observed[0].directive
    mode = reader.common([member.parameters["observe"] for member in observed], directive, "observe")
    action = reader.common([member.parameters.get("on-error", "fail-check") for member in observed], directive, "on-error")
    if len(observed) < len([member for member in members if member.is_checked]):
        reader.note(directive, "most_common", "observe")
    options = reader.derived.options
    health = HealthChecks.model_validate({path.removeprefix("health."): options[path] for path in options if path.startswith("health.")})
    rounds = {"mark-down": 1, "sudden-death": min(health.fall, 2), "fail-check": health.fall}.get(action)
    if rounds is None:
        reader.note(directive, "not_modelled", f"server … on-error {action}")
        return
    errors = min(rounds * int(shared(reader, observed, "error-limit", accepted(counts())) or 1), MAX_COUNT)
    reader.note(directive, "observed" if rounds == 1 else "observed_checks", f"server … observe {mode} on-error {action}", count=errors)
    reader.set(ejection(health) | {"outliers.consecutive": errors, "outliers.statuses": [*_STATUSES[mode]]})
    if mode == "layer7" and _retries_responses(options):
        reader.note(reader.all("retry-on")[-1], "observed_retries")


def _retries_responses(options: Json) -> bool:
    """Before the fix of HAProxy's issue 2679, only a request's last attempt was observed at layer 7."""
    failures = options["retries.retry_on"]
    retries_timeouts = isinstance(failures, list) and "timeout" in failures
    return bool(options["retries.retries"] and (options["retries.statuses"] or retries_timeouts))


def ejection(health: HealthChecks) -> Json:
    """A server returns with its `rise`-th check. Expired ejections are looked for at the checks' interval, which gives the same timing."""
    interval_ms = health.fast_interval_ms or health.interval_ms
    duration_ms = min(max((health.rise - 1) * interval_ms, 1), DAY_MS)
    return {
        "outliers.on": True,
        "outliers.interval_ms": interval_ms,
        "outliers.base_ejection_ms": duration_ms,
        "outliers.max_ejection_ms": duration_ms,
        "outliers.max_ejection_share": 1,
        "outliers.success_rate": False,
        "outliers.check_unejects": False,
    }


def _report_unobserved(reader: Reader, member: Member) -> None:
    is_readable = member.parameters.get("observe", "none") in KEYWORDS["observe"]
    for name in PARAMETERS:
        if name in member.parameters:
            reader.note(member.directive, "no_effect" if is_readable else "unreadable", f"server … {name} {member.parameters[name]}")
