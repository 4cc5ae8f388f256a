"""The report of one run."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from simulator.engine.metrics.timeline import Timeline
from simulator.engine.words import N_
from simulator.reports import assumptions, quantities
from simulator.reports.client_facts import client_facts, has_client_fault, units
from simulator.reports.columns import P99, VIOLATED, value_at
from simulator.reports.declared import declared_warnings, unchecked_invariants
from simulator.reports.facts import Fact
from simulator.reports.headline import headline
from simulator.reports.latency_claims import with_late_share, with_percentiles
from simulator.reports.limit_claims import name_limit
from simulator.reports.load_facts import failed_during, load_facts, name_extra_attempts
from simulator.reports.member_facts import member_facts
from simulator.reports.model import Report, Severity
from simulator.reports.repeated_charts import without_repeated_charts
from simulator.reports.replayed_log import logged_failures, with_log_verdict, with_logged_failures
from simulator.reports.result import Result
from simulator.reports.sentences import Statement, capitalised, clauses, counted, invariant_name, joined, quoted, sentence
from simulator.reports.server_names import rename_servers
from simulator.reports.service_facts import MIN_UNSETTLED, service_facts
from simulator.reports.system_facts import system_facts
from simulator.reports.tables import invariants, run_tables
from simulator.reports.units import duration, number, time
from simulator.scenarios.mistake import Phrase, restored

QUEUE_PROBLEMS = ("growing", "backlog", "overload")
LESS_THAN_AN_OUTAGE = (*QUEUE_PROBLEMS, "lag", "stale_data", "no_metadata")
REDUNDANCY = ("final_state", "passed_state")
"""As warnings, these are about lost redundancy, which matters less than anything that clients noticed."""
KEEPS_UP = N_("A system keeps up when none of its queues keeps growing.")
IN_WARM_UP = N_("A fault began during the warm-up. Requests sent before {time} are not counted, even if they failed.")
NO_TIMELINE = N_("An earlier version stored only this run's totals, so episodes such as an overload that passed are not reported.")


def run_report(result: Result) -> Report:
    """The verdict on a run. A recorded test of a program has its own; see program.py."""
    if result.document.facts.replays_program:
        from simulator.reports.program import program_report  # loads the Maelstrom package

        return program_report(result)
    facts, faults, general = facts_of(result), assumptions.faults_of(result), assumptions.conditions(result)
    findings = tuple(fact.finding([result]) for fact in facts)
    claims = _list_claims(result, facts)
    report = Report(
        "run",
        facts[0].severity,
        headline(general, claims),
        basis([result], facts),
        tuple(assumptions.all_assumptions(general, faults)),
        without_repeated_charts(findings),
        tuple(run_tables(result)),
        warnings_of(result),
        f"{_outcome(result, facts)} {'holds' if facts[0].severity is Severity.OK else 'fails'}",
        marks=assumptions.marks(faults),
    )
    return rename_servers(with_log_verdict(report, [result], claims), result.document)


def facts_of(result: Result) -> list[Fact]:
    """Everything worth saying about a run, worst first. There is at least one fact."""
    facts = [*_violations(result), *(load_facts(result) if result.is_load else ()), *system_facts(result), *client_facts(result)]
    facts += (*member_facts(result), *service_facts(result)) if result.is_load else ()
    facts = _with_explanations_first(facts)
    passed = [*(_keeps_up(result, facts) if result.is_load else _no_violation(result, facts))]
    is_said = not any(fact.severity.is_problem for fact in facts)  # the pass then includes what was achieved
    facts = [fact for fact in facts if not (is_said and passed and fact.quantity is passed[-1].quantity and fact.severity is Severity.OK)]
    is_down = any(fact.kind == "outage" and not fact.evidence["ended"] for fact in facts)
    acted_ns = min((action.at_ns for action in result.journal), default=0)

    def order(fact: Fact) -> tuple[int, bool, bool]:
        """The headline names the user's faults, so what was over before them must not pass for their effect."""
        is_earlier = fact.severity is Severity.WARNING and fact.window is not None and (fact.at_ns or fact.window[1]) < acted_ns
        is_minor = fact.severity is Severity.WARNING and fact.kind in REDUNDANCY
        return fact.severity.rank, is_earlier, is_minor or (is_down and fact.kind in LESS_THAN_AN_OUTAGE)

    return sorted([*passed, *facts], key=order)


def keeps_up(facts: Sequence[Fact]) -> bool:
    """Whether the facts of a run show that it keeps up with its load."""
    return any(fact.kind == "keeps_up" for fact in facts)


def warnings_of(result: Result) -> tuple[str, ...]:
    """The caveats of the run's inputs, and those in its summary."""
    own = [result.sentence("guess_note"), result.sentence("unused_link"), None if result.timeline else Phrase(NO_TIMELINE)]
    own += [Phrase(IN_WARM_UP, time=time(result.start_ns))] if _has_fault_in_warm_up(result) else []
    own += declared_warnings(result)
    return tuple(dict.fromkeys([*result.warnings, *filter(None, own)]))


def basis(results: Sequence[Result], facts: Sequence[Fact]) -> str:
    """How much was checked, in one run or in the lanes of a comparison, which have these facts."""
    first, counts = results[0], sorted({result.totals.sent for result in results})
    amount = (
        units(first, counts[0])
        if len(counts) == 1
        else Phrase(N_("{least} to {most}"), least=number(counts[0]), most=units(first, counts[-1]))
    )
    span = time(first.end_ns - first.start_ns)
    span = Phrase(N_("{time} after a warm-up of {warm_up}"), time=span, warm_up=time(first.start_ns)) if first.start_ns else span
    if first.is_load:
        same = N_("Each lane received the same {units} in {time}.") if len(counts) == 1 else N_("The lanes received {units} in {time}.")
        sent = Phrase(same if results[1:] else N_("Clients sent {units} in {time}."), units=amount, time=span)
        definition = Phrase(KEEPS_UP) if any(fact.kind in ("keeps_up", "growing", "undecided") for fact in facts) else ""
        return joined(sent, Phrase(N_("Attack traffic is not counted.")) if "users" in first.summary else "", definition)
    least, *more = sorted({len(invariants(result)) for result in results})
    checked = counted(least, (N_("{count} invariant was checked"), N_("{count} invariants were checked")))
    checked = Phrase(N_("At least {checked}"), checked=checked) if more else checked
    is_sent = counts[-1] and first.declared.has_clients
    events = counted(sum(result.summary["events"] for result in results), (N_("{count} event"), N_("{count} events")))
    ran = Phrase(N_("Clients sent {units} in each lane.") if results[1:] else N_("Clients sent {units}."), units=amount) if is_sent else ""
    return joined(Phrase(N_("{checked} over {events} in {time}."), checked=checked, events=events, time=span), ran)


def has_episode(summary: Mapping[str, object], timeline: Timeline | None) -> bool:
    """Whether a run whose queues are stable had a long one. Its summary's sentences, which are about averages, may then mislead."""
    queues = timeline.get("queues", ()) if timeline and summary.get("stable") else ()
    return any(queue["backlogs"] or queue["lengths"][-1] >= MIN_UNSETTLED for queue in queues)


def corrected_sentences(result: Result) -> dict[str, str]:
    """Replacements for those sentences of the summary that its report contradicts, by key."""
    corrected = _sentences_of_episode(result)
    if overload := name_extra_attempts(result):
        corrected["stability"] = overload
    service = corrected.get("service") or result.sentence("service")
    return corrected | {"service": with_logged_failures(result, service)} if service and logged_failures([result]) else corrected


def _sentences_of_episode(result: Result) -> dict[str, str]:
    if not has_episode(result.raw, result.timeline):
        return {}
    found = {fact.kind: sentence(fact.claim) for fact in facts_of(result)}
    open_end = found.get("backlog") or found.get("undecided")
    episode = None if "bottleneck" in found else found.get("overload") or found.get("backlog")
    replaced = {"bottleneck_sentence": episode, "stability": open_end, "service": open_end if result.raw.get("served") else None}
    return {key: text for key, text in replaced.items() if text and result.raw.get(key)}


def _with_explanations_first(facts: list[Fact]) -> list[Fact]:
    """A failover is as severe as the interruption that it ended, and says more, so it comes before it."""
    failover = next((fact for fact in facts if fact.kind == "failover"), None)
    if not (failover and failover.window):
        return facts
    from_ns, until_ns = failover.window
    outages = [fact for fact in facts if fact.kind == "outage" and fact.evidence["ended"] and from_ns <= (fact.at_ns or 0) <= until_ns]
    minor = [fact for fact in facts if fact.kind == "failures" and fact.severity is Severity.WARNING and fact.window]
    ended = outages or [fact for fact in minor if fact.window and fact.window[1] >= from_ns]
    return [replace(fact, severity=ended[0].severity) if fact is failover else fact for fact in facts] if ended else facts


def _has_fault_in_warm_up(result: Result) -> bool:
    return any(action.at_ns < result.start_ns for action in result.actions)


def _main_failures(result: Result, facts: Sequence[Fact]) -> Fact | None:
    """The failures that the headline names beside the worst fact: those of an overload, or those beyond an outage."""
    worst = facts[0]
    failed = next((fact for fact in facts if fact.subject == "failures" and fact.severity is Severity.FAILURE), None)
    is_mostly_then = failed and 2 * failed_during(result, *worst.window or (0, result.end_ns)) >= failed.amount
    return failed if (worst.kind in QUEUE_PROBLEMS if is_mostly_then else worst.kind == "outage" and result.is_load) else None


def _outcome(result: Result, facts: Sequence[Fact]) -> str:
    """Whether failures come with an overload can depend on the seed, where full queues are about as long as an overload."""
    return ((facts[0].kind == "overload" and _main_failures(result, facts)) or facts[0]).outcome


def _list_claims(result: Result, facts: Sequence[Fact]) -> list[str]:
    """What the headline can say, the fullest first."""
    worst = facts[0]
    is_mild = keeps_up(facts) and worst.severity.rank > Severity.FAILURE.rank
    fullest = worst.title or _claim(result, facts)
    is_only_queued = worst.kind == "backlog" and not _main_failures(result, facts)
    late = [*with_late_share(result, worst)] if is_mild or is_only_queued else []
    percentiles = [*with_percentiles(result, worst)] if is_mild else []
    briefs = () if _main_failures(result, facts) else worst.briefs  # a mechanism must not displace what clients got
    extended = _extend_claims(result, late or [worst.claim if is_mild else fullest, *briefs], facts)
    return [*extended, *late, *percentiles, fullest, worst.claim, *worst.briefs]


def _extend_claims(result: Result, claims: Sequence[str], facts: Sequence[Fact]) -> list[str]:
    """The worst fact's claims, each followed by the limit that was hit, or the first mechanism that the system wants in the headline."""
    more = name_limit(result, facts[0]) or next((fact.claim for fact in facts[1:] if fact.extends(facts[0])), None)
    if more is None or facts[0].severity is Severity.VIOLATION:  # which stands alone
        return []
    return [Phrase(N_("{first}; {second}"), first=claim, second=more) for claim in claims]


def _claim(result: Result, facts: Sequence[Fact]) -> str:
    """The worst fact, with its failures or the outages around it, or with the reassurance that a minor problem allows."""
    worst = facts[0]
    claim = Phrase(N_("the system does not keep up: {claim}"), claim=worst.claim) if worst.kind == "growing" else worst.claim
    if failed := _main_failures(result, facts):
        return clauses(claim, Phrase(N_("{units} failed"), units=units(result, int(failed.amount))))
    if worst.kind in ("blocked", "outage") and (down := _lasting_outage(facts)):
        return clauses(claim if worst.kind == "blocked" else "", down)
    has_more = worst.kind == "bottleneck" or any(fact.kind == "hanging" for fact in facts[1:])
    if worst.severity is Severity.WARNING and keeps_up(facts) and not has_more:
        return Phrase(N_("{claim}; otherwise the system keeps up"), claim=claim)
    return claim


def _lasting_outage(facts: Sequence[Fact]) -> str:
    """The claim of an outage that does not end. A few successes before it must not hide a longer one."""
    outages = {fact.evidence["ended"]: fact for fact in facts if fact.kind == "outage" and fact.severity is Severity.FAILURE}
    last, longest = outages.get(False), outages.get(True)
    if last and last.window and longest:
        return Phrase(N_("{claim} or after {start}"), claim=longest.claim, start=time(last.window[0]))
    return last.claim if last else ""


def _violations(result: Result) -> Iterator[Fact]:
    statements = {check.key: check.sentence for check in result.document.facts.actors.properties}

    def times_ns(lane: Result) -> list[int]:
        return sorted(row["at_ns"] for row in lane.summary.get("breaches", ()))

    for row in sorted(result.summary.get("breaches", ()), key=lambda row: row["at_ns"]):
        statement = statements.get(row["property"], row["property"])
        values = {"time": time(row["at_ns"]), "invariant": quoted(Statement(statement))}
        yield Fact(
            "violation",
            Severity.VIOLATION,
            Phrase(N_("an invariant was violated at {time}: {invariant}"), **values),
            quantities.moments(VIOLATED, times_ns, lambda lane: len(times_ns(lane))),
            Phrase(N_("a violation of {invariant}"), **values),
            detail=restored(dict(row)),
            evidence={"invariant": row["property"]},
            window=(row["at_ns"], row["at_ns"]),
            topic=f"invariant {row['property']}",
            title=Phrase(N_("Invariant violated at {time}: {invariant}"), **values),
            briefs=(
                Phrase(N_("an invariant was violated at {time}: {invariant}"), time=values["time"], invariant=invariant_name(statement)),
                Phrase(N_("an invariant was violated at {time}"), time=values["time"]),
            ),
        )


def _keeps_up(result: Result, facts: Sequence[Fact]) -> Iterator[Fact]:
    """Queues also stay short if requests fail or hang, so a run with such a failure gets no credit for them."""
    doubts = (Severity.FAILURE, Severity.UNDECIDED)
    if any(fact.kind == "backlog" or (fact.severity in doubts and fact.kind not in ("slo", "count")) for fact in facts):
        return
    p99 = value_at(result.raw, "users.p99" if "users" in result.summary else P99.key)
    claim = N_("the system keeps up and no request failed after the warm-up")
    claim = claim if _has_fault_in_warm_up(result) else N_("the system keeps up and no request failed")
    if result.document.recordings():  # a replay leaves out the failures in its log, so it must not deny them
        claim = N_("the system keeps up with the replayed requests")
    yield Fact(
        "keeps_up",
        Severity.OK,
        Phrase(N_("no queue keeps growing") if result.totals.failed else claim),
        quantities.successes(True),
        detail=Phrase(N_("The p99 latency is {time}."), time=duration(p99)) if isinstance(p99, int | float) else "",
        evidence={"failed": result.totals.failed, "p99_ms": p99},
    )


def _no_violation(result: Result, facts: Sequence[Fact]) -> Iterator[Fact]:
    if result.summary.get("breaches"):
        return
    checked, totals = invariants(result), result.totals
    achieved = next((fact for fact in facts if fact.severity is Severity.OK), None)
    quantity = achieved.quantity if achieved else quantities.successes(False)
    if not checked:
        yield Fact("unchecked", Severity.NOTE, Phrase(N_("the run finished, and has no invariants to check")), quantity)
        return
    has_clients = totals.sent or has_client_fault(result)
    more, is_idle = "", not (totals.ok or achieved) and has_clients
    if is_idle and all(fact.severity.rank > Severity.UNDECIDED.rank for fact in facts):
        yield Fact("undecided", Severity.UNDECIDED, Phrase(N_("no {unit} succeeded, so there is no verdict"), unit=units(result)), quantity)
    elif not any(fact.severity.is_problem for fact in facts):
        more = achieved.claim if achieved else Phrase(N_("no {unit} failed"), unit=units(result)) if totals.ok else ""
    held, reached = Phrase(N_("no invariant was violated")), result.summary.get("reached", {})
    missed = sum(at_ns is None for at_ns in reached.values())
    template = N_("This run missed {count} of {all} coverage checks, so some bugs would not have shown.")
    fact = Fact(
        "no_violation",
        Severity.OK,
        clauses(more, held) if achieved else clauses(held, more),
        quantity,
        detail=joined(
            achieved.detail if achieved and more else "",
            Phrase(N_("Guarantees that this design does not give were not checked."))
            if unchecked_invariants(result.document.facts, result.options, result.summary)
            else "",
            Phrase(template, count=number(missed), all=number(len(reached))) if missed else "",
        ),
        evidence={"invariants": len(checked), "events": result.summary["events"]},
    )
    title = capitalised(clauses(Phrase(N_("No invariant violated in {time}"), time=time(result.end_ns)), more))
    yield fact if achieved and more else replace(fact, title=title)
