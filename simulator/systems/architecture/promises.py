"""What an architecture promises whatever happens to it, and how a breach that the kernel has found is told."""

from typing import Any

from simulator.engine.properties import Property
from simulator.engine.words import N_
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.outbox import ROW
from simulator.systems.architecture.run import Run


def _told_by_the_kernel(_world: Any) -> None:
    """The kernel looks at every event itself."""


PROMISES = {
    at.LATE_WORK: Property("no_late_work", N_("Deadline propagation: no work starts on a request after its deadline."),
                           ("health",), _told_by_the_kernel, True),
    at.TWICE: Property("once", N_("At-most-once execution: a side effect, such as a payment, happens at most once per request."),
                       ("health",),
                       _told_by_the_kernel, True),
    at.HALF_DONE: Property("all_or_nothing", N_("Saga atomicity: eventually every step commits, or all completed steps are compensated."),
                           ("health",),
                           _told_by_the_kernel, True),
    at.OLD_READ: Property("reads_own_writes", N_("Read-your-writes: a user never reads a value older than their own last write."),
                          ("health",),
                          _told_by_the_kernel, True),
    at.TOO_MANY: Property("starts_in_bounds", N_("Scaling limit: a function starts no more environments than its provider allows."),
                          ("health",),
                          _told_by_the_kernel, True),
    at.CROWDED: Property("room", N_("Per-environment concurrency: no environment handles more concurrent calls than its limit."),
                         ("health",),
                         _told_by_the_kernel, True),
    at.OVERDRAWN: Property("account", N_("Account concurrency: busy environments across all functions never exceed the account limit."),
                           ("health",), _told_by_the_kernel, True),
    at.TOO_LONG: Property("time_out", N_("Function timeout: no call occupies an environment for longer than the timeout."), ("health",),
                          _told_by_the_kernel, True),
    at.FORGOTTEN: Property("done_or_put_aside", N_("No message loss: every message a queue accepts is eventually processed or "
                                                   "dead-lettered."), ("health",),
                           _told_by_the_kernel, True),
    at.LEAKED: Property("own_globals", N_("Function isolation: no function sees global state left behind by another function."),
                        ("health",),
                        _told_by_the_kernel, True),
    at.FALSE_WORD: Property("nothing_false", N_("Integrity: no forged or invalid response, message, value, token or cookie is accepted."),
                            ("health",), _told_by_the_kernel, True),
    at.UNFAIR: Property("fair_limits", N_("Fair rate limiting: a gateway never throttles a client that stays within its rate limit."),
                        ("health",), _told_by_the_kernel, True),
    at.COSTLY: Property("cheap_refusals", N_("Early rejection: a gateway throttles a request before doing any work on it."), ("health",),
                        _told_by_the_kernel, True),
}
UNPUBLISHED = -1
"""The kernel tells it as HALF_DONE."""
PROMISES[UNPUBLISHED] = Property("published", N_("Dual-write consistency: every written row is eventually published, and every "
                                                 "published message has its row."),
                                 ("health",), _told_by_the_kernel, True)
SAID = {
    at.LATE_WORK: N_("{node} started work on {about} for request {request} after the client had timed out."),
    at.TWICE: N_("The side effect {about} happened twice for request {request}."),
    at.HALF_DONE: N_("For request {request}, the atomic group containing {about} was only partly applied."),
    at.OLD_READ: N_("Request {request} read a stale value of key {about} after the same user had written to it."),
    at.TOO_MANY: N_("{about} started more environments than its scaling limit allows."),
    at.UNFAIR: N_("{node} throttled request {request} although the client was within its rate limit."),
    at.COSTLY: N_("{node} throttled request {request} after it had already done the work."),
    UNPUBLISHED: N_("{about} wrote a row for request {request}, but the message was never published."),
    at.CROWDED: N_("An environment of {about} accepted request {request} in excess of its concurrency limit."),
    at.OVERDRAWN: N_("{about} used an environment for request {request} although the account concurrency limit had been reached."),
    at.TOO_LONG: N_("Request {request} occupied an environment of {about} for longer than the timeout."),
    at.LEAKED: N_("Request {request} saw another function's global state in an environment of {about}."),
    at.FORGOTTEN: N_("{about} lost the message for request {request} after accepting it."),
}
UNWRITTEN = N_("{about} published a message for request {request}, but the row was never written.")
FALSE = {
    at.FORGED: N_("{node} accepted a spoofed response to request {request}."),
    at.CHANGED: N_("A call from {node} for request {request} was tampered with in transit and was still accepted."),
    at.LYING: N_("Request {request} read a forged value from a Byzantine replica."),
    at.STOLEN: N_("Request {request} from {node} was served with a stolen token that was no longer valid."),
    at.COOKIE: N_("{node} accepted request {request} with a SYN cookie that was never issued."),
}


def at_stake(run: Run) -> list[str]:
    """The keys of the promises that are about something in this drawing."""
    config, codes = run.config, {op["code"] for op in run.program.ops}
    kinds, functions = {part.kind for part in config.parts}, [part for part in config.parts if part.kind == "function"]
    about = {
        at.LATE_WORK: any(part.patience_ms for part in config.parts if part.kind == "clients"),
        at.TWICE: at.DO in codes, at.HALF_DONE: config.agreements, at.OLD_READ: "store" in kinds,
        at.TOO_MANY: functions, at.CROWDED: functions, at.OVERDRAWN: functions and config.functions_at_work,
        at.TOO_LONG: any(part.timeout_s for part in functions), at.LEAKED: any(part.each_thing for part in functions),
        at.FORGOTTEN: "queue" in kinds, at.FALSE_WORD: max(codes) >= at.TOSS, at.UNFAIR: at.LIMIT in codes, at.COSTLY: at.LIMIT in codes,
        UNPUBLISHED: run.program.publications,
    }
    return [promise.key for number, promise in PROMISES.items() if about[number]]


def tell(run: Run) -> None:
    """Write down the breaches that the kernel has found since the last time; the first of each promise."""
    troubles = run.state.troubles[:int(run.cells["troubles"])].copy()
    for row in troubles:
        promise, template, about = _told(run, int(row["promise"]), int(row["about"]))
        one = PROMISES[promise]
        if one.key in run.cluster.telling.breaches:
            continue
        node = run.cluster.ordered[int(row["node"])].id
        said = {"at_ns": int(row["at"]), "property": one.key, "template": template,
                "values": {"node": node, "request": int(row["request"]), "about": about}, "node": node, "event": int(row["event"])}
        run.cluster.telling.breaches[one.key] = said
        if run.keep:
            run.trace.row("breaches", said)
    run.cells["troubles"] = 0


def _told(run: Run, promise: int, about: int) -> tuple[int, str, int | str]:
    """(the promise, how its breach is told, what it is about)."""
    if promise == at.HALF_DONE:
        deed = list(run.program.deeds)[about]
        for one in run.program.publications:
            if one.endpoint(ROW) == deed:
                return UNPUBLISHED, UNWRITTEN if one.step.way == "publish_first" else SAID[UNPUBLISHED], one.about
    if promise == at.FALSE_WORD:
        return promise, FALSE[about], about
    return promise, SAID[promise], _about(run, promise, about)


def _about(run: Run, promise: int, about: int) -> int | str:
    if promise == at.LATE_WORK:
        return ".".join(list(run.program.endpoints)[about])
    if promise == at.FORGOTTEN:
        return str(run.config.parts[about].name)
    if promise in (at.TOO_MANY, at.CROWDED, at.OVERDRAWN, at.TOO_LONG, at.LEAKED):
        return [part.name for part in run.config.parts if part.kind == "function"][about]
    return about if promise in (at.OLD_READ, at.UNFAIR, at.COSTLY) else list(run.program.deeds)[about]
