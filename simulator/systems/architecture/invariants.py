"""The invariants of an architecture, and the reports of the violations that the kernel finds."""

from typing import cast

from simulator.engine.properties import Property
from simulator.engine.words import N_
from simulator.systems.architecture.kernel.enums import Invariant, Opcode, ThreatKind
from simulator.systems.architecture.options.threats import is_active
from simulator.systems.architecture.results.result_types import ViolationReport
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.translation.outbox import ROW


def _checked_by_the_kernel(_world: object) -> None:
    """Nothing to do here: the kernel checks every event itself."""


def _invariant(key: str, sentence: str) -> Property:
    return Property(key, sentence, ("health",), _checked_by_the_kernel, True)


INVARIANTS = {
    Invariant.NO_LATE_WORK: _invariant("no_late_work", N_("Deadline propagation: no work starts on a request after its deadline.")),
    Invariant.AT_MOST_ONCE: _invariant(
        "once", N_("At-most-once execution: a side effect, such as a payment, happens at most once per request.")
    ),
    Invariant.ATOMICITY: _invariant(
        "all_or_nothing", N_("Saga atomicity: eventually every step commits, or all completed steps are compensated.")
    ),
    Invariant.READ_YOUR_WRITES: _invariant(
        "reads_own_writes", N_("Read-your-writes: a user never reads a value older than their own last write.")
    ),
    Invariant.SCALING_RATE: _invariant(
        "starts_in_bounds", N_("Scaling limit: a function never starts execution environments faster than its provider allows.")
    ),
    Invariant.ENVIRONMENT_CONCURRENCY: _invariant(
        "room", N_("Per-environment concurrency: no execution environment handles more concurrent invocations than its limit allows.")
    ),
    Invariant.ACCOUNT_LIMIT: _invariant(
        "account",
        N_("Account concurrency: the number of busy execution environments across all functions never exceeds the account limit."),
    ),
    Invariant.FUNCTION_TIMEOUT: _invariant(
        "time_out", N_("Function timeout: no invocation occupies an execution environment for longer than the timeout.")
    ),
    Invariant.NO_LOST_MESSAGES: _invariant(
        "done_or_put_aside", N_("No message loss: every message a queue accepts is eventually processed or dead-lettered.")
    ),
    Invariant.TENANT_ISOLATION: _invariant(
        "own_globals", N_("Function isolation: no function sees global state left behind by another function.")
    ),
    Invariant.INTEGRITY: _invariant(
        "nothing_false", N_("Integrity: no forged or invalid response, message, value, token or cookie is accepted.")
    ),
    Invariant.FAIR_RATE_LIMIT: _invariant(
        "fair_limits", N_("Fair rate limiting: a gateway never throttles a client that stays within its rate limit.")
    ),
    Invariant.CHEAP_REFUSALS: _invariant(
        "cheap_refusals", N_("Early rejection: a gateway applies its rate limit before doing any work on a request.")
    ),
    Invariant.PUBLISHED: _invariant(
        "published",
        N_(
            "Dual-write consistency: a message is eventually published for every row written, and every published message "
            "has a matching row."
        ),
    ),
}
VIOLATION_TEXTS = {
    Invariant.NO_LATE_WORK: N_("{node} started work on {about} for request {request} after the client had timed out."),
    Invariant.AT_MOST_ONCE: N_("The side effect {about} happened twice for request {request}."),
    Invariant.ATOMICITY: N_("For request {request}, the atomic group containing {about} was only partly applied."),
    Invariant.READ_YOUR_WRITES: N_("Request {request} read a stale value of key {about} after the same user had written to it."),
    Invariant.SCALING_RATE: N_("{about} started more execution environments than its scaling limit allows."),
    Invariant.FAIR_RATE_LIMIT: N_("{node} throttled request {request} although the client was within its rate limit."),
    Invariant.CHEAP_REFUSALS: N_("{node} throttled request {request} after already processing it."),
    Invariant.PUBLISHED: N_("{about} wrote a row for request {request}, but the message was never published."),
    Invariant.ENVIRONMENT_CONCURRENCY: N_(
        "An execution environment of {about} accepted request {request} although it was already at its concurrency limit."
    ),
    Invariant.ACCOUNT_LIMIT: N_(
        "{about} used an execution environment for request {request} although the account concurrency limit had been reached."
    ),
    Invariant.FUNCTION_TIMEOUT: N_("Request {request} occupied an execution environment of {about} for longer than the function timeout."),
    Invariant.TENANT_ISOLATION: N_("Request {request} saw another function's global state in an execution environment of {about}."),
    Invariant.NO_LOST_MESSAGES: N_("{about} lost the message for request {request} after accepting it."),
}
UNWRITTEN_TEXT = N_("{about} published a message for request {request}, but the row was never written.")
INTEGRITY_TEXTS = {
    ThreatKind.FORGED_RESPONSE: N_("{node} accepted a spoofed response to request {request}."),
    ThreatKind.TAMPERED_CALL: N_("A call from {node} for request {request} was tampered with in transit and was still accepted."),
    ThreatKind.BYZANTINE_REPLICA: N_("Request {request} read a forged value from a Byzantine replica."),
    ThreatKind.STOLEN_TOKEN: N_("Request {request} from {node} was served although its stolen token was no longer valid."),
    ThreatKind.FORGED_COOKIE: N_("{node} accepted request {request} with a SYN cookie that was never issued."),
}
_ABOUT_POOLS = (
    Invariant.SCALING_RATE,
    Invariant.ENVIRONMENT_CONCURRENCY,
    Invariant.ACCOUNT_LIMIT,
    Invariant.FUNCTION_TIMEOUT,
    Invariant.TENANT_ISOLATION,
)


def applicable_invariants(run: Run) -> list[str]:
    """The keys of the invariants that concern something in this diagram."""
    config, functions = run.config, run.config.functions
    codes, kinds = {op.code for op in run.program.ops}, {part.kind for part in config.parts}
    applies = {
        Invariant.NO_LATE_WORK: any(client.patience_ms and client.propagates_deadline for client in config.clients),
        Invariant.AT_MOST_ONCE: Opcode.APPLY_EFFECT in codes,
        Invariant.ATOMICITY: bool(config.agreements),
        Invariant.READ_YOUR_WRITES: "store" in kinds,
        Invariant.SCALING_RATE: bool(functions),
        Invariant.ENVIRONMENT_CONCURRENCY: bool(functions),
        Invariant.ACCOUNT_LIMIT: bool(functions and config.functions_at_work),
        Invariant.FUNCTION_TIMEOUT: any(function.timeout_s for function in functions),
        Invariant.NO_LOST_MESSAGES: "queue" in kinds,
        Invariant.TENANT_ISOLATION: any(function.each_thing for function in functions),
        Invariant.INTEGRITY: is_active(config.threats) and any(Opcode.RANDOM_BRANCH <= code <= Opcode.CHECK_TOKEN for code in codes),
        Invariant.FAIR_RATE_LIMIT: Opcode.RATE_LIMIT in codes,
        Invariant.CHEAP_REFUSALS: Opcode.RATE_LIMIT in codes,
        Invariant.PUBLISHED: bool(run.program.publications),
    }
    return [definition.key for invariant, definition in INVARIANTS.items() if applies[invariant]]


def violations(run: Run) -> dict[str, ViolationReport]:
    """The first violation of each invariant so far, by its key."""
    return cast(dict[str, ViolationReport], run.cluster.telling.breaches)


def collect_violations(run: Run) -> None:
    """Take the new violations out of the kernel, and report the first of each invariant."""
    reported, table = violations(run), run.state.violations[: int(run.cells.violations)]
    for row, (code, subject_id) in enumerate(zip(table["invariant"].tolist(), table["subject"].tolist(), strict=True)):
        invariant, template, subject = _describe(run, Invariant(code), subject_id)
        key = INVARIANTS[invariant].key
        if key in reported:
            continue
        violation = table[row]
        node = run.cluster.ordered[violation.node].id
        reported[key] = ViolationReport(
            at_ns=int(violation.time),
            property=key,
            template=template,
            values={"node": node, "request": int(violation.request), "about": subject},
            node=node,
            event=int(violation.event),
        )
        if run.keep:
            run.trace.row("breaches", reported[key])
    run.cells.violations = 0


def _describe(run: Run, invariant: Invariant, subject: int) -> tuple[Invariant, str, int | str]:
    """(the invariant to report, the template of its text, the name of its subject)."""
    if invariant == Invariant.ATOMICITY:
        effect = list(run.program.effects)[subject]
        for publication in run.program.publications:
            if publication.endpoint(ROW) == effect:
                template = UNWRITTEN_TEXT if publication.step.way == "publish_first" else VIOLATION_TEXTS[Invariant.PUBLISHED]
                return Invariant.PUBLISHED, template, publication.name
    if invariant == Invariant.INTEGRITY:
        return invariant, INTEGRITY_TEXTS[ThreatKind(subject)], subject
    return invariant, VIOLATION_TEXTS[invariant], _subject_name(run, invariant, subject)


def _subject_name(run: Run, invariant: Invariant, subject: int) -> int | str:
    if invariant == Invariant.NO_LATE_WORK:
        return ".".join(list(run.program.endpoints)[subject])
    if invariant == Invariant.NO_LOST_MESSAGES:
        return run.program.names[subject]
    if invariant in _ABOUT_POOLS:
        return run.config.functions[subject].name
    if invariant in (Invariant.AT_MOST_ONCE, Invariant.ATOMICITY):
        return list(run.program.effects)[subject]
    return subject
