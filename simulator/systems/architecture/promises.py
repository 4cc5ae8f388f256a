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
    at.LATE_WORK: Property("no_late_work", N_("No work begins for a request after its deadline: nobody waits for it any more."),
                           ("health",), _told_by_the_kernel, True),
    at.TWICE: Property("once", N_("What must happen once for a request, such as a payment, happens once at most."), ("health",),
                       _told_by_the_kernel, True),
    at.HALF_DONE: Property("all_or_nothing", N_("Of what belongs together all has happened in the end, or nothing."), ("health",),
                           _told_by_the_kernel, True),
    at.OLD_READ: Property("reads_own_writes", N_("Whoever has written something does not read what was there before."), ("health",),
                          _told_by_the_kernel, True),
    at.TOO_MANY: Property("starts_in_bounds", N_("No more environments of a function start than its provider allows."), ("health",),
                          _told_by_the_kernel, True),
    at.CROWDED: Property("room", N_("An environment serves no more calls at once than it has room for."), ("health",),
                         _told_by_the_kernel, True),
    at.OVERDRAWN: Property("account", N_("All functions together have no more environments at work than their account allows."),
                           ("health",), _told_by_the_kernel, True),
    at.TOO_LONG: Property("time_out", N_("No call keeps an environment for longer than its time-out."), ("health",),
                          _told_by_the_kernel, True),
    at.FORGOTTEN: Property("done_or_put_aside", N_("What a queue has taken is done in the end, or put aside."), ("health",),
                           _told_by_the_kernel, True),
    at.LEAKED: Property("own_globals", N_("No function sees the globals that another one has left in an environment."), ("health",),
                        _told_by_the_kernel, True),
    at.FALSE_WORD: Property("nothing_false", N_("Nothing false is believed: no answer, no message, no value, no token, no cookie."),
                            ("health",), _told_by_the_kernel, True),
    at.UNFAIR: Property("fair_limits", N_("A gateway refuses nobody who keeps to its rate."), ("health",), _told_by_the_kernel, True),
    at.COSTLY: Property("cheap_refusals", N_("Who is refused has cost no work."), ("health",), _told_by_the_kernel, True),
}
UNPUBLISHED = -1
"""The kernel tells it as HALF_DONE."""
PROMISES[UNPUBLISHED] = Property("published", N_("What is written is published in the end, and nothing is published that was not written."),
                                 ("health",), _told_by_the_kernel, True)
SAID = {
    at.LATE_WORK: N_("{node} began to work on {about} for request {request}, whose client had given up."),
    at.TWICE: N_("{about} has happened twice for request {request}."),
    at.HALF_DONE: N_("For request {request}, a part of {about} has happened and a part has not."),
    at.OLD_READ: N_("Request {request} has read the old value of thing {about}, which the same person had written before."),
    at.TOO_MANY: N_("{about} has started more environments than it may."),
    at.UNFAIR: N_("{node} has refused request {request}, though its sender had kept to the rate."),
    at.COSTLY: N_("{node} has refused request {request} after it had worked for it."),
    UNPUBLISHED: N_("{about} wrote a row for request {request}, and its message was never published."),
    at.CROWDED: N_("An environment of {about} took request {request} without having room for it."),
    at.OVERDRAWN: N_("{about} took an environment for request {request} when all that the account allows were at work."),
    at.TOO_LONG: N_("Request {request} kept an environment of {about} for longer than its time-out."),
    at.LEAKED: N_("Request {request} has found the globals of another function in an environment of {about}."),
    at.FORGOTTEN: N_("{about} has forgotten request {request}, which it had taken."),
}
UNWRITTEN = N_("{about} published a message about request {request}, and its row was never written.")
FALSE = {
    at.FORGED: N_("{node} has believed a false answer to request {request}."),
    at.CHANGED: N_("{node} has sent a call for request {request} that was changed on its way, and nobody noticed."),
    at.LYING: N_("Request {request} has got a false value from a lying replica."),
    at.STOLEN: N_("{node} was served for request {request} with a stolen token that was no longer good."),
    at.COOKIE: N_("{node} has let in request {request} with a cookie that was never given to anybody."),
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
