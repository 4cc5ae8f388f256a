"""The words for a cell of a diagram's stress test: its fault, the cause of its result, and the evidence."""

from simulator.engine.words import N_
from simulator.reports.sentences import capitalised, invariant_name, joined
from simulator.reports.units import duration, number
from simulator.scenarios.mistake import Phrase
from simulator.studies.question.guesses import BETTER, WORSE
from simulator.studies.stress.diagram.suite import ALL_DOWN, ERRORS, FLUSH, ONE_DOWN, SLOW
from simulator.studies.stress.suite import NO_FAULT, OWN
from simulator.studies.stress.verdict.diagram.verdicts import NOTICEABLE, Judged, Loss
from simulator.studies.stress.verdict.measures import format_share

FAULTS = {
    ONE_DOWN: N_("a crash in {name}"),
    ALL_DOWN: N_("an outage of {name}"),
    SLOW: N_("a slowdown of {name}"),
    ERRORS: N_("errors in {name}"),
    FLUSH: N_("a flush of {name}"),
    OWN: N_("your faults"),
    NO_FAULT: N_("no fault"),
}
VARIANTS = {WORSE: N_("In the worse case: {result}."), BETTER: N_("In the better case: {result}.")}


def name_fault(cell: Judged) -> Phrase:
    """A noun phrase, such as "a slowdown of database"."""
    if cell.test["key"] not in FAULTS:
        return Phrase(N_("“{title}”"), title=cell.test["title"])
    return Phrase(FAULTS[cell.test["key"]], name=cell.row["name"])


def title_band(cell: Judged) -> str:
    """The fault, above its band in a chart."""
    if cell.test["key"] == ONE_DOWN:
        return Phrase(N_("{target} down"), target=cell.baseline["critical"][cell.row["name"]])
    return "" if cell.test["key"] == NO_FAULT else capitalised(name_fault(cell))


def state_cause(cell: Judged) -> str:
    """The title of a cell's explanation."""
    name, key, found = cell.row["name"], cell.test["key"], cell.run["bottleneck"]
    if cell.violated:
        return Phrase(N_("The invariant {name} is violated"), name=invariant_name(cell.violated[0]))
    if key == NO_FAULT:
        return Phrase(N_("The SLO is met without a fault") if cell.passes else N_("The SLO is missed even without a fault"))
    if cell.loss is Loss.SINGLE_POINT:
        return Phrase(N_("{name} is a single point of failure"), name=name)
    if cell.never_recovers and found and found["resource"] == "deadlock":
        return Phrase(N_("A thread pool deadlock outlasts the fault"))
    if cell.recovery and cell.never_recovers:
        return Phrase(N_("A retry storm outlasts the fault") if cell.recovery["retrying"] else N_("The outage outlasts the fault"))
    if cell.slo.met:
        template = N_("The SLO is met, but a backlog builds up") if cell.hides_backlog else N_("The SLO is met despite {fault}")
        return Phrase(template, fault=name_fault(cell))
    if not cell.is_healthy:
        return Phrase(N_("The SLO is missed even without a fault"))
    if cell.lost:
        return Phrase(N_("Messages are dead-lettered or lost"))
    if cell.overdue and cell.share < NOTICEABLE:
        return Phrase(N_("Messages pile up in {queue}"), queue=cell.overdue.queue)
    if cell.loss is Loss.BLIP:
        is_database = cell.row["kind"] == "store"
        return Phrase(N_("Requests suffer until a replica takes over") if is_database else N_("The crash causes a brief disruption"))
    if key == ALL_DOWN and cell.unserved > NOTICEABLE:
        return Phrase(N_("{share} of the requests need {name}"), share=format_share(cell.unserved), name=name)
    if cell.saturated:
        return Phrase(N_("{name} runs out of capacity"), name=cell.saturated)
    is_late = sum(run["total"] - run["timely"] - 2 * run["missed"] for run in cell.record["runs"]) > 0
    return Phrase(N_("Requests succeed, but too late") if is_late else N_("The failures reach the users"))


def explain(cell: Judged) -> str:
    """A few sentences on what was measured."""
    violation = cell.violated and describe_violation(cell)
    return joined(violation or "", _describe_effect(cell), _describe_messages(cell), _describe_recovery(cell), _describe_doubt(cell))


def summarise(cell: Judged) -> Phrase:
    """The verdict in a few words."""
    if not cell.is_healthy:
        return Phrase(N_("SLO missed even without a fault"))
    if cell.loss is Loss.SINGLE_POINT:
        return Phrase(N_("single point of failure, no recovery") if cell.never_recovers else N_("single point of failure"))
    if cell.never_recovers:
        return Phrase(N_("no recovery"))
    return Phrase(N_("passes") if cell.passes else N_("fails, with {share} failed or late"), share=format_share(cell.share))


def describe_violation(cell: Judged) -> Phrase:
    """The first invariant that it violates, and how often."""
    runs = cell.record["runs"]
    count = sum(cell.violated[0] in run["violated"] for run in runs)
    return Phrase(N_("Violated in {count} of {all} runs: {invariant}"), count=count, all=len(runs), invariant=Phrase(cell.violated[0]))


def _describe_effect(cell: Judged) -> str:
    found, key = cell.run["bottleneck"], cell.test["key"]
    is_news = found is not None and (found["saturated"] or key == NO_FAULT) and found["resource"] != "down"
    bottleneck = Phrase(found["template"], **found["values"]) if found and is_news else ""
    verdict = Phrase(cell.slo.template, **cell.slo.params)
    if (cell.lost or cell.overdue) and cell.share < NOTICEABLE:
        return joined(Phrase(N_("The requests succeed.")) if not cell.share else "", bottleneck)
    if key == NO_FAULT or cell.test["actions"]:
        return joined(verdict, bottleneck)
    if cell.unserved > NOTICEABLE:
        return joined(_describe_unserved(cell), bottleneck)
    settled = Phrase(N_("Requests succeed again before the instance is back.")) if cell.loss is Loss.BLIP else ""
    return joined(verdict, settled, bottleneck)


def _describe_unserved(cell: Judged) -> str:
    if cell.test["key"] == FLUSH:
        template = N_("Just after the flush, {share} of the requests fail or pile up.")
    elif cell.loss is Loss.SINGLE_POINT and cell.baseline["instances"][cell.row["name"]] == 1:
        template = N_("It has one instance. While that is down, {share} of the requests fail or pile up.")
    else:
        template = N_("In the last quarter of the fault, {share} of the requests fail or pile up.")
    return joined(Phrase(template, share=format_share(cell.unserved)), Phrase(N_("This does not count late responses.")))


def _describe_messages(cell: Judged) -> str:
    kinds = (
        (cell.lost, N_("{share} of the messages in {queue} are dead-lettered or lost.")),
        (cell.overdue, N_("{share} of the messages in {queue} are still unprocessed at the end of the run.")),
    )
    shares = [Phrase(template, share=format_share(found.share), queue=found.queue) for found, template in kinds if found]
    peak = Phrase(N_("The backlog peaks at {count} calls and messages."), count=number(cell.backlog)) if cell.hides_backlog else ""
    return joined(*shares, peak)


def _describe_recovery(cell: Judged) -> str:
    recovery = cell.recovery
    if recovery is None:
        return Phrase(N_("The fault does not end, so no recovery is measured.")) if cell.test["is_lasting"] else ""
    if recovery["state"] == "unstable":
        return Phrase(N_("The load is not sustained even without a fault, so no recovery is measured."))
    followed = [run["recovery"] for run in cell.record["runs"] if run["recovery"]]
    never = sum(other["state"] == "never" for other in followed)
    some = Phrase(N_("{count} of {all} runs never recover."), count=never, all=len(followed)) if 0 < never < len(followed) else ""
    if recovery["time_s"] == 0 and cell.loss is Loss.BLIP:
        return some
    if recovery["time_s"] is not None:
        template = (
            N_("Service is normal {time} after the fault ends.") if recovery["time_s"] else N_("Service is normal when the fault ends.")
        )
        rule = Phrase(N_("Recovering is enough to pass this test.")) if cell.passes and not cell.slo.met else ""
        return joined(Phrase(template, time=duration(1000 * recovery["time_s"], 2)), rule, some)
    template = (
        N_("{time} after the fault ends, service is still not normal and the backlog is not shrinking.")
        if cell.never_recovers
        else N_("{time} after the fault ends, the backlog is still draining.")
    )
    storm = Phrase(N_("Retries sustain the overload: a metastable failure.")) if cell.never_recovers and recovery["retrying"] else ""
    return joined(Phrase(template, time=f"{number(round(recovery['observed_s']))} s"), storm, some)


def _describe_doubt(cell: Judged) -> str:
    if not cell.is_uncertain:
        return ""
    if cell.row.get("assumed") == "calls":
        return Phrase(N_("This verdict depends on calls or routes that the import guessed."))
    results = [Phrase(VARIANTS[variant], result=summarise(other)) for variant, other in cell.variants.items()]
    return joined(Phrase(N_("This verdict depends on guessed values or unknown limits.")), *results)
